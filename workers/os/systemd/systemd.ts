// The service manager: boots a machine from the files on its disk and runs jobs on units with their dependencies.
import type { Host, Init, UnitStates } from '../../simulation/host.ts'
import type { Machine } from '../../simulation/machine.ts'
import { basename } from '../fs/path.ts'
import { configureKernel, mountSystemFiles } from '../kernel/boot.ts'
import { Journal } from './journal.ts'
import { type JobDone, Unit } from './unit.ts'
import { listSetting, loadUnitFile, parseTimeSpan, setting, unitDirectories, unitName } from './unit-file.ts'

const bootTargets = ['sysinit', 'basic', 'sockets', 'timers', 'multi-user', 'default'].map((name) => `${name}.target`)
/** Lets the command that asked for the shutdown return first. */
const shutdownDelayMs = 500
const firmwareMs = 10_000
const ignore = () => {}

export class Systemd implements Init {
  readonly journal = new Journal()
  /** The units in memory. */
  readonly units = new Map<string, Unit>()
  readonly #machine: Machine

  constructor(machine: Machine) {
    this.#machine = machine
  }

  boot(resumed?: { readonly units: UnitStates; readonly hasKernelState: boolean }): void {
    this.journal.boot++
    mountSystemFiles(this.#machine, resumed !== undefined)
    if (!resumed?.hasKernelState)
      configureKernel(this.#machine, (service, message) => this.unit(service).log(message, 3, service))
    const states = new Map(Object.entries(resumed?.units ?? {}).map(([name, state]) => [unitName(name), state]))
    const settled = new Set<string>()
    for (const [name, state] of states) {
      if (state === 'running') continue
      settled.add(name)
      if (state === 'failed') this.unit(name).result = 'exit-code'
      if (state !== 'dead') this.unit(name).enter(state)
    }
    const enabled = bootTargets.flatMap((target) => [
      ...this.#linked(target, 'wants'),
      ...this.#linked(target, 'requires'),
    ])
    this.#startAll([...enabled, ...states.keys()], ignore, settled)
  }

  halt(): void {
    for (const unit of this.units.values()) unit.cancelTimers()
    this.units.clear()
  }

  snapshot(): UnitStates {
    const stateOf = ({ subState }: Unit) =>
      subState === 'stop'
        ? 'dead'
        : subState === 'dead' || subState === 'failed' || subState === 'exited'
          ? subState
          : 'running'
    return Object.fromEntries([...this.units].map(([name, unit]) => [name, stateOf(unit)]))
  }

  /** Loads the unit on first use. A change to the files of a loaded unit takes effect with {@link reload}. */
  unit(given: string): Unit {
    const name = unitName(given)
    const known = this.units.get(name)
    if (known) return known
    const { fs } = this.#machine.disk
    const file = loadUnitFile(fs, name)
    // A symlink to a unit file of another name is an alias.
    const target = file.state === 'loaded' && !name.includes('@') ? basename(fs.realpath(file.paths[0] ?? '')) : name
    if (target !== name && unitDirectories.some((directory) => fs.tryLstat(`${directory}/${target}`)?.type === 'file'))
      return (
        this.units.get(target) ?? this.#add(new Unit(this.#machine, this.journal, target, loadUnitFile(fs, target)))
      )
    return this.#add(new Unit(this.#machine, this.journal, name, file))
  }

  #add(unit: Unit): Unit {
    if (unit.file.state !== 'not-found' && this.#machine.on) this.units.set(unit.name, unit)
    for (const warning of unit.file.warnings) unit.log(warning, 4)
    return unit
  }

  /** `systemctl daemon-reload`. */
  reload(): void {
    for (const unit of this.units.values()) {
      unit.file = loadUnitFile(this.#machine.disk.fs, unit.name)
      if (unit.file.state === 'not-found' && unit.subState === 'dead') this.units.delete(unit.name)
      else this.#add(unit)
    }
  }

  has(name: string): boolean {
    return this.unit(name).file.state !== 'not-found'
  }

  isActive(name: string): boolean {
    return this.units.get(unitName(name))?.activeState === 'active'
  }

  start(name: string, done: JobDone = ignore): void {
    if (this.#machine.on) this.#startAll([this.unit(name).name], done)
  }

  /** Also stops the units that require it. */
  stop(name: string, done: JobDone = ignore): void {
    const unit = this.unit(name)
    for (const dependent of this.#dependents(unit)) dependent.stop(ignore)
    unit.stop(done)
  }

  restart(name: string, done: JobDone = ignore): void {
    const unit = this.unit(name)
    const names = [unit, ...this.#dependents(unit)].map((one) => one.name)
    if (this.#machine.on) this.stop(name, () => this.#startAll(names, done))
  }

  /** Stops all units, syncs the disk and powers off. */
  shutDown(reboot: boolean): void {
    const machine = this.#machine
    const { agenda } = machine.network
    const { boot } = this.journal
    const after = (ms: number, run: () => void) =>
      agenda.schedule(agenda.nowMs + ms, () => boot === this.journal.boot && run())
    const powerOff = () => {
      machine.disk.fs.storage.flush()
      machine.powerOff()
      if (reboot) after(firmwareMs, () => machine.powerOn())
    }
    after(shutdownDelayMs, () => {
      machine.isShuttingDown = true
      let left = this.units.size
      for (const unit of [...this.units.values()].reverse())
        unit.stop(() => --left === 0 && after(shutdownDelayMs, powerOff))
    })
  }

  dependencies(unit: Unit, kind: 'Wants' | 'Requires'): string[] {
    return [...listSetting(unit.file, `Unit.${kind}`), ...this.#linked(unit.name, kind.toLowerCase())]
  }

  #linked(name: string, kind: string): string[] {
    return unitDirectories.flatMap((directory) => this.#machine.disk.fs.tryReaddir(`${directory}/${name}.${kind}`))
  }

  #dependents(unit: Unit): Unit[] {
    const found = new Set([unit])
    for (const { name } of found)
      for (const other of this.units.values())
        if (other.activeState === 'active' && this.dependencies(other, 'Requires').includes(name)) found.add(other)
    return [...found].slice(1)
  }

  /** Starts units with all they pull in, ordered by After= and Before=. `done` gets the result of the first. */
  #startAll(names: readonly string[], done: JobDone, skipped?: ReadonlySet<string>): void {
    const jobs = new Map<string, Unit>()
    const pullIn = (name: string): void => {
      // Targets without a file, such as network-online.target, count as reached.
      if (jobs.has(name) || skipped?.has(name)) return
      const unit = this.unit(name)
      if (unit.file.state !== 'loaded') return
      jobs.set(name, unit)
      for (const kind of ['Requires', 'Wants'] as const) this.dependencies(unit, kind).forEach(pullIn)
    }
    names.forEach(pullIn)
    const waiting = new Set(jobs.values())
    const unfinished = new Set(waiting)
    const failed = new Set<string>()
    const precedes = (a: Unit, b: Unit) =>
      listSetting(b.file, 'Unit.After').includes(a.name) || listSetting(a.file, 'Unit.Before').includes(b.name)
    const advance = (): void => {
      const ready = [...waiting].find((unit) => ![...unfinished].some((other) => precedes(other, unit)))
      // With nothing ready and nothing running, the order has a cycle: break it.
      const unit = ready ?? (waiting.size === unfinished.size ? [...waiting][0] : undefined)
      if (!unit) return
      waiting.delete(unit)
      this.#startOne(unit, failed, (result) => {
        unfinished.delete(unit)
        if (result !== 'success') failed.add(unit.name)
        if (unit.name === names[0]) done(result)
        advance()
      })
      advance()
    }
    if (!jobs.has(names[0] ?? '')) done('resources')
    advance()
  }

  #startOne(unit: Unit, failed: ReadonlySet<string>, done: JobDone): void {
    const isBroken = (name: string) =>
      failed.has(name) || (!name.endsWith('.target') && this.unit(name).file.state !== 'loaded')
    if (this.dependencies(unit, 'Requires').some(isBroken)) {
      unit.log(`Dependency failed for ${unit.title}.`, 4)
      return done('dependency')
    }
    const before = unit.subState
    unit.start(done)
    if (unit.subState === 'waiting' && before !== 'waiting') this.#arm(unit)
  }

  #arm(timer: Unit): void {
    const span = (key: string) => parseTimeSpan(setting(timer.file, `Timer.On${key}Sec`)) ?? Number.POSITIVE_INFINITY
    const service = this.unit(setting(timer.file, 'Timer.Unit') ?? timer.name.replace(/timer$/, 'service'))
    const elapse = () => {
      timer.after(span('UnitActive'), elapse)
      this.start(service.name)
    }
    const { network, facts } = this.#machine
    const { nowMs } = network.agenda
    const repeatAtMs = (service.changedAtMs ?? Number.POSITIVE_INFINITY) + span('UnitActive')
    timer.after(Math.min(nowMs + span('Active'), facts.bootedAtMs + span('Boot'), repeatAtMs) - nowMs, elapse)
  }
}

/** The manager that a process can reach: none in a container, unless it has entered the machine's root. */
export function systemdOf({ kernel, fs }: Host): Systemd | undefined {
  const { init } = kernel.machine
  return init instanceof Systemd && fs.access('/run/systemd/system') ? init : undefined
}
