// The life cycle of one unit. See systemd.service(5). Targets and timers are units without commands.
import type { Timer } from '../../simulation/agenda.ts'
import type { ExitStatus } from '../../simulation/host.ts'
import type { Machine } from '../../simulation/machine.ts'
import type { Process } from '../../simulation/process.ts'
import { epochMs } from '../fs/file-system.ts'
import { basename } from '../fs/path.ts'
import { describeExit, expandCommand, launcher, readEnvironment, readStartUpFiles } from './execute.ts'
import type { Journal } from './journal.ts'
import { parseTimeSpan, setting, type UnitFile } from './unit-file.ts'

const activeStates = {
  dead: 'inactive',
  failed: 'failed',
  start: 'activating',
  'auto-restart': 'activating',
  running: 'active',
  exited: 'active',
  active: 'active',
  waiting: 'active',
  stop: 'deactivating',
} as const

export type UnitResult = 'success' | 'exit-code' | 'signal' | 'timeout' | 'resources' | 'start-limit-hit' | 'dependency'
export type JobDone = (result: UnitResult) => void

/** Keeps a unit with `RestartSec=0` from restarting forever within one instant. */
const minDelayMs = 1

export class Unit {
  readonly name: string
  file: UnitFile
  subState: keyof typeof activeStates = 'dead'
  result: UnitResult = 'success'
  /** Virtual time of the last change of state. */
  changedAtMs: number | undefined
  restarts = 0
  main: Process | undefined
  /** The files that the main command names, with the text that they had when it started. */
  startUpFiles: readonly (readonly [path: string, text: string])[] = []
  lastExit: { readonly pid: number; readonly command: string; readonly status: ExitStatus } | undefined
  readonly #machine: Machine
  readonly #journal: Journal
  #timers: Timer[] = []
  #waiters: JobDone[] = []
  #recentStartsMs: number[] = []
  /** Changes with the state, so that commands of an abandoned phase have no further effect. */
  #phase = 0
  #mayRestart = false

  constructor(machine: Machine, journal: Journal, name: string, file: UnitFile) {
    this.#machine = machine
    this.#journal = journal
    this.name = name
    this.file = file
  }

  get activeState(): (typeof activeStates)[keyof typeof activeStates] {
    return activeStates[this.subState]
  }

  get description(): string {
    return setting(this.file, 'Unit.Description') ?? this.name
  }

  get title(): string {
    return this.description === this.name ? this.name : `${this.name} - ${this.description}`
  }

  get processes(): Process[] {
    return [...this.#machine.processes].filter(({ unit }) => unit === this.name)
  }

  log(message: string, priority = 6, identifier = 'systemd', pid = 1): void {
    const unixMs = epochMs + this.#nowMs + this.#machine.clockOffsetMs
    this.#journal.append({ unixMs, unit: this.name, identifier, pid, priority, message })
  }

  /** The timer is canceled when the state changes. */
  after(delayMs: number, run: () => void): void {
    if (!Number.isFinite(delayMs)) return
    const timer = this.#machine.network.agenda.schedule(this.#nowMs + Math.max(minDelayMs, delayMs), run)
    this.#timers = [...this.#timers.filter(({ atMs }) => atMs >= this.#nowMs), timer]
  }

  /** Calls `done` once the unit is neither starting nor stopping. */
  whenSettled(done: JobDone): void {
    if (this.subState === 'start' || this.subState === 'stop') this.#waiters.push(done)
    else done(this.result)
  }

  enter(subState: Unit['subState']): void {
    this.subState = subState
    this.changedAtMs = this.#nowMs
    this.#phase++
    this.cancelTimers()
    for (const waiter of this.#waiters.splice(0)) this.whenSettled(waiter)
  }

  cancelTimers(): void {
    for (const timer of this.#timers.splice(0)) timer.cancel()
  }

  start(done: JobDone): void {
    if (this.subState === 'stop') return this.whenSettled(() => this.start(done))
    if (this.subState !== 'start' && this.activeState !== 'active') {
      this.restarts = 0
      this.#activate()
    }
    this.whenSettled(done)
  }

  stop(done: JobDone): void {
    this.#mayRestart = false
    if (this.subState === 'dead' || this.subState === 'failed' || this.subState === 'stop')
      return this.whenSettled(done)
    if (this.subState === 'auto-restart') this.enter('dead')
    else {
      this.log(`Stopping ${this.title}...`)
      this.#deactivate('success')
    }
    this.whenSettled((result) => {
      this.log(`Stopped ${this.title}.`)
      done(result)
    })
  }

  reload(done: JobDone): void {
    this.#runAll(this.#commands('ExecReload'), done, done)
  }

  resetFailed(): void {
    this.#recentStartsMs = []
    this.result = 'success'
    if (this.subState === 'failed') this.enter('dead')
  }

  get #nowMs(): number {
    return this.#machine.network.agenda.nowMs
  }

  #get(key: string): string | undefined {
    return setting(this.file, `Service.${key}`) ?? setting(this.file, `Unit.${key}`)
  }

  #commands(...keys: string[]): string[] {
    return keys.flatMap((key) => (this.file.settings.get(`Service.${key}`) ?? []).map((line) => `${key}=${line}`))
  }

  #activate(): void {
    this.result = 'success'
    this.#mayRestart = true
    if (!this.#meetsConditions()) return this.enter('dead')
    if (!this.name.endsWith('.service')) return this.enter(this.name.endsWith('.timer') ? 'waiting' : 'active')
    if (this.#hitsStartLimit()) {
      this.log(`${this.name}: Start request repeated too quickly.`, 4)
      this.#mayRestart = false
      this.#finish(this.restarts > 0 && this.lastExit?.status.code ? 'exit-code' : 'start-limit-hit')
      return this.log(`Failed to start ${this.title}.`, 3)
    }
    this.enter('start')
    const type = this.#get('Type')
    const waitsForExit = type === 'oneshot' || type === 'forking'
    const first = this.#commands('ExecStartPre', ...(waitsForExit ? ['ExecStart'] : []))
    if (first.length > 0) this.log(`Starting ${this.title}...`)
    const fail = (result: UnitResult) => {
      this.#deactivate(result)
      this.log(`Failed to start ${this.title}.`, 3)
    }
    this.#runAll(first, (result) => {
      if (result !== 'success') return fail(result)
      const [command = ''] = this.#commands('ExecStart')
      this.main = waitsForExit ? this.processes.find(() => type === 'forking') : this.#spawn(command)
      if (!this.main && !waitsForExit) return fail('resources')
      this.#supervise(command)
      this.#runAll(this.#commands('ExecStartPost'), (last) => {
        if (last !== 'success') return fail(last)
        this.log(`${type === 'oneshot' ? 'Finished' : 'Started'} ${this.title}.`)
        if (this.main) this.enter('running')
        else this.#mainEnded('success')
      })
    })
  }

  #meetsConditions(): boolean {
    const { fs } = this.#machine.disk
    const tests = {
      ConditionPathExists: (path: string) => fs.access(path),
      ConditionDirectoryNotEmpty: (path: string) => fs.tryReaddir(path).length > 0,
    }
    for (const [key, holds] of Object.entries(tests)) {
      const unmet = this.file.settings
        .get(`Unit.${key}`)
        ?.find((one) => holds(one.replace(/^!/, '')) === one.startsWith('!'))
      if (unmet === undefined) continue
      this.log(`${this.title} was skipped because of an unmet condition check (${key}=${unmet}).`)
      return false
    }
    return true
  }

  #hitsStartLimit(): boolean {
    const intervalMs = parseTimeSpan(this.#get('StartLimitIntervalSec') ?? this.#get('StartLimitInterval')) ?? 10_000
    this.#recentStartsMs = [...this.#recentStartsMs.filter((atMs) => this.#nowMs - atMs < intervalMs), this.#nowMs]
    return this.#recentStartsMs.length > (Number(this.#get('StartLimitBurst') ?? 5) || Number.POSITIVE_INFINITY)
  }

  #supervise(command: string): void {
    const { main } = this
    main?.onExit((status) => {
      this.main = undefined
      this.lastExit = { pid: main.pid, command, status }
      if (this.subState !== 'stop') this.#mainEnded(this.#resultOf(command, status))
    })
  }

  #mainEnded(result: UnitResult): void {
    if (result === 'success' && /^(yes|true|on|1)$/.test(this.#get('RemainAfterExit') ?? '')) this.enter('exited')
    else this.#deactivate(result)
  }

  #resultOf(command: string, status: ExitStatus): UnitResult {
    if (status.code === 0 || /^\w+=-/.test(command) || /HUP|INT|TERM|PIPE/.test(status.signal ?? '')) return 'success'
    const role = command.startsWith('ExecStart=') ? 'Main' : 'Control'
    this.log(`${this.name}: ${role} process exited, ${describeExit(status)}`, 5)
    return status.signal ? 'signal' : 'exit-code'
  }

  /** ExecStop, SIGTERM, SIGKILL after the timeout, ExecStopPost. */
  #deactivate(reason: UnitResult): void {
    let result = reason
    const commands = this.activeState === 'active' && reason === 'success' ? this.#commands('ExecStop') : []
    this.enter('stop')
    this.after(parseTimeSpan(this.#get('TimeoutStopSec')) ?? 90_000, () => {
      this.log(`${this.name}: State 'stop-sigterm' timed out. Killing.`, 4)
      result = 'timeout'
      for (const process of this.processes) process.kill()
    })
    this.#runAll(commands, () => {
      const targets = this.processes.filter((one) => this.#get('KillMode') !== 'process' || one === this.main)
      let left = targets.length + 1
      const ended = () => --left === 0 && this.#runAll(this.#commands('ExecStopPost'), () => this.#finish(result))
      for (const process of targets) process.onExit(ended)
      for (const process of targets) for (const signal of ['TERM', 'CONT']) process.signal(signal)
      ended()
    })
  }

  #finish(result: UnitResult): void {
    this.result = result
    const failed = result !== 'success'
    this.log(
      `${this.name}: ${failed ? `Failed with result '${result}'.` : 'Deactivated successfully.'}`,
      failed ? 4 : 6,
    )
    const policies = [
      'always',
      failed ? 'on-failure' : 'on-success',
      ...(result === 'signal' ? ['on-abnormal', 'on-abort'] : []),
    ]
    if (!this.#mayRestart || !policies.includes(this.#get('Restart') ?? 'no'))
      return this.enter(failed ? 'failed' : 'dead')
    this.enter('auto-restart')
    if (this.subState !== 'auto-restart') return
    this.after(parseTimeSpan(this.#get('RestartSec')) ?? 100, () => {
      this.log(`${this.name}: Scheduled restart job, restart counter is at ${++this.restarts}.`)
      this.#activate()
    })
  }

  /** Runs commands in order until one fails. */
  #runAll([command, ...rest]: readonly string[], done: JobDone, abandoned?: JobDone): void {
    if (command === undefined) return done('success')
    const phase = this.#phase
    const process = this.#spawn(command)
    if (!process) return done('resources')
    process.onExit((status) => {
      if (phase !== this.#phase) return abandoned?.(this.result)
      this.lastExit = { pid: process.pid, command, status }
      const result = this.#resultOf(command, status)
      if (result === 'success') this.#runAll(rest, done, abandoned)
      else done(result)
    })
  }

  #spawn(command: string): Process | undefined {
    const env = readEnvironment(this.#machine.disk.fs, this.file)
    if (!env) {
      this.log(`${this.name}: Failed to load environment files: No such file or directory`, 3)
      return undefined
    }
    if (this.main) env['MAINPID'] = `${this.main.pid}`
    const argv = expandCommand(command.slice(command.indexOf('=') + 1), env)
    if (command.startsWith('ExecStart=')) this.startUpFiles = readStartUpFiles(this.#machine.disk.fs, this.file, argv)
    const identifier = this.#get('SyslogIdentifier') ?? basename(argv[0] ?? '')
    const output = (text: string) => this.log(text, 6, identifier, process.pid)
    const process: Process = this.#machine.start(
      this.name.replace(/\.service$/, ''),
      launcher(this.file, argv, (message) => this.log(`${this.name}: ${message}`, 3, `(${identifier})`, process.pid)),
      { env, unit: this.name, quiet: !command.startsWith('ExecStart='), stdout: output, stderr: output },
    )
    process.stdin(undefined)
    return process
  }
}
