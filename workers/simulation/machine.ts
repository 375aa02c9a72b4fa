// A machine: power, disk, addresses, executables, and systemd, which keeps its units running.

import type { Disk } from '../os/fs/disk.ts'
import { mount, tmpfs } from '../os/fs/mounts.ts'
import { devices } from '../os/fs/skeleton.ts'
import { readAddress } from './address.ts'
import type { Choices } from './choices.ts'
import type {
  ConnectionFilter,
  JournalEntry,
  KernelState,
  MachineFacts,
  Program,
  ServiceRules,
  StartOptions,
  UnitView,
} from './host.ts'
import type { Network } from './network.ts'
import { Process } from './process.ts'
import type { Random } from './random.ts'
import type { Trace } from './trace.ts'

/** How big a machine is and where it stands in the network. */
export type MachineSpec = {
  readonly name: string
  readonly address: string
  readonly cpuMillis: number
  readonly memoryBytes: number
  readonly diskBytes: number
}

/** A systemd unit with Restart=always. */
export type Unit = {
  readonly name: string
  readonly executable: string
  readonly args: readonly string[]
  /** RestartSec, in ms. */
  readonly restartMs: number
  /** For a program that came first and has its number for good; the others' dice hang on theirs. */
  readonly pid?: number
}

type UnitState = UnitView & {
  readonly unit: Unit
  wanted: boolean
  process: Process | undefined
  /** How often it has been started again since somebody started it. */
  restarts: number
}

/** So much of the journal is kept: there may be thousands of machines. */
const maxJournal = 100

export class Machine {
  readonly spec: MachineSpec
  readonly disk: Disk
  readonly network: Network
  readonly trace: Trace
  readonly seed: number
  readonly choices: Choices
  readonly #executables: ReadonlyMap<string, Program>
  readonly units = new Map<string, UnitState>()
  readonly #processes = new Set<Process>()
  readonly #addresses = new Set<string>()
  journal: readonly JournalEntry[] = []
  serviceRules: ServiceRules = new Map()
  readonly #mappedPorts = new Map<string, string>()
  #nextPid = 100
  #facts: MachineFacts
  on = false
  kernel: KernelState
  /** What may pass; undefined: everything. */
  filter: ConnectionFilter | undefined
  /** How far its clock is ahead of the true time, or (less than 0) behind. Whole ms. */
  clockOffsetMs = 0

  constructor(
    spec: MachineSpec,
    disk: Disk,
    network: Network,
    trace: Trace,
    seed: number,
    executables: ReadonlyMap<string, Program>,
    choices: Choices,
  ) {
    this.spec = spec
    this.#facts = { ...spec, bootedAtMs: 0 }
    this.disk = disk
    this.kernel = { hostname: spec.name, modules: [], sysctl: {}, swaps: [], selinux: 'disabled' }
    this.network = network
    this.trace = trace
    this.seed = seed
    this.choices = choices
    this.#executables = executables
    network.addAddress(spec.address, this)
  }

  get name(): string {
    return this.spec.name
  }

  get facts(): MachineFacts {
    return this.#facts
  }

  get processes(): ReadonlySet<Process> {
    return this.#processes
  }

  process(pid: number): Process | undefined {
    for (const process of this.#processes) if (process.pid === pid) return process
    return undefined
  }

  executable(name: string): Program | undefined {
    return this.#executables.get(name)
  }

  addUnit(unit: Unit): void {
    this.units.set(unit.name, { unit, wanted: true, process: undefined, restarts: 0 })
  }

  /** Boots: systemd starts the units. Does nothing when the machine is already on. */
  powerOn(): void {
    if (this.on) return
    this.on = true
    mount(this.disk.fs, '/dev', tmpfs(2 ** 26, devices.overlay()))
    this.#facts = { ...this.spec, bootedAtMs: this.network.agenda.nowMs }
    this.trace.append({ type: 'machine', machine: this.name, change: 'on' })
    this.network.powerChanged(this)
    for (const [name, { wanted }] of this.units) if (wanted) this.startUnit(name)
  }

  /** Cuts the power: programs end in silence and what was not synced is lost. */
  powerOff(): void {
    if (!this.on) return
    this.on = false
    this.trace.append({ type: 'machine', machine: this.name, change: 'off' })
    for (const process of [...this.#processes]) process.vanish()
    this.#processes.clear()
    for (const address of this.#addresses) this.network.removeAddress(address)
    this.#addresses.clear()
    this.serviceRules = new Map()
    this.#mappedPorts.clear()
    this.filter = undefined
    this.disk.losePower()
    this.network.powerChanged(this)
  }

  /** Like `systemctl start`. */
  startUnit(name: string): void {
    const state = this.units.get(name)
    if (!state) return
    state.wanted = true
    state.restarts = 0
    if (this.on && !state.process?.alive) this.#startUnit(state)
  }

  /** Like `systemctl stop`: the unit stays down until it is started again or the machine boots. */
  stopUnit(name: string): void {
    const state = this.units.get(name)
    if (!state) return
    state.wanted = false
    this.#stop(state)
  }

  /** Like `systemctl restart`: it starts again as soon as it has ended. */
  restartUnit(name: string): void {
    const state = this.units.get(name)
    if (!state?.process?.alive) return this.startUnit(name)
    state.process.onExit(() => this.startUnit(name))
    this.#stop(state)
  }

  hasUnit(name: string): boolean {
    return this.units.has(name)
  }

  isUnitActive(name: string): boolean {
    return this.units.get(name)?.process?.alive === true
  }

  /** Kills the running programs of that name; whoever supervises them brings them back. Returns how many there were. */
  crash(program: string): number {
    const found = [...this.#processes].filter((process) => process.name === program)
    for (const process of found) process.kill()
    return found.length
  }

  start(name: string, program: Program, options: StartOptions = {}, parent?: Process): Process {
    const process = new Process(this, this.#nextPid++, name, options, parent)
    this.#processes.add(process)
    process.onExit(() => this.#processes.delete(process))
    process.start(program)
    return process
  }

  addAddress(address: string): void {
    this.#addresses.add(address)
    this.network.addAddress(address, this)
  }

  removeAddress(address: string): void {
    this.#addresses.delete(address)
    this.network.removeAddress(address)
  }

  replaceServiceRules(rules: ServiceRules): void {
    this.serviceRules = rules
  }

  mapPort(port: number, target: string | undefined): void {
    if (target === undefined) this.#mappedPorts.delete(`${port}`)
    else this.#mappedPorts.set(`${port}`, target)
  }

  /** Where a connection from `own` to `address` really goes: `drop` for nowhere, undefined when the rules refuse it. */
  translate(address: string, own: string, random: Random): string | undefined {
    const { ip, port } = readAddress(address)
    if (ip === 'unix') return address
    if (ip === '127.0.0.1' || ip === 'localhost') return `${own}:${port}`
    const behind = this.serviceRules.get(address)
    if (behind === undefined) return address
    if (behind === 'drop') return behind
    return behind.length > 0 ? this.#choose(behind, own, random) : undefined
  }

  /** Where a node port of this machine leads, if `address` is one; `drop` for nowhere. */
  translateArrival(address: string, client: string, random: Random): string | undefined {
    const { ip, port, anywhere } = readAddress(address)
    if (ip !== this.spec.address) return undefined
    const behind = this.serviceRules.get(anywhere)
    if (behind === 'drop') return behind
    return behind && behind.length > 0 ? this.#choose(behind, client, random) : this.#mappedPorts.get(port)
  }

  #choose(behind: readonly string[], client: string, random: Random): string {
    return this.serviceRules.choose?.(behind, client, random) ?? random.pick(behind)
  }

  #startUnit(state: UnitState): void {
    const { unit } = state
    const command = state.command?.()
    const program = command?.program ?? this.#executables.get(unit.executable)
    if (!program) throw new Error(`${this.name} has no executable ${unit.executable}`)
    const say = (text: string) => this.#note(state, text)
    const options = { args: command?.args ?? unit.args, stdout: say, stderr: say }
    const process = this.start(unit.name, program, options)
    state.process = process
    this.#note(state, state.restarts)
    process.onExit((status) => {
      this.#note(state, status)
      const { agenda } = this.network
      agenda.schedule(agenda.nowMs + unit.restartMs, () => {
        if (!this.on || !state.wanted || state.process !== process) return
        state.restarts++
        this.#startUnit(state)
      })
    })
  }

  #stop(state: UnitState): void {
    if (state.process?.alive) this.#note(state, undefined)
    state.process?.terminate()
  }

  #note({ unit, process }: UnitState, what: JournalEntry['what']): void {
    const atMs = this.network.agenda.nowMs
    const kept = this.journal.length < maxJournal ? this.journal : this.journal.slice(maxJournal / 2)
    this.journal = kept.concat({ atMs, unit: unit.name, pid: process?.pid ?? 0, what })
  }
}
