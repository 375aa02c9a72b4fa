// Implements `Host` for a process. Its parts are created on first use, because every container has a host and most use
// few of them.

import { ErrnoError } from '../os/fs/errno.ts'
import { epochMs, type FileSystem } from '../os/fs/file-system.ts'
import { RecordFiles } from '../os/fs/record-files.ts'
import type { Agenda, Timer } from './agenda.ts'
import type { Gap, RecordedGap } from './gap.ts'
import type {
  CallOptions,
  ClientStream,
  Clock,
  Host,
  HostDisk,
  HostNetwork,
  HostTrace,
  Kernel,
  KernelState,
  Listener,
  MachineFacts,
  MachineView,
  Processes,
  Protocol,
  Server,
  Signal,
  Stdio,
  StreamHandlers,
} from './host.ts'
import type { NetworkStack } from './net/network-stack.ts'
import { anyAddress } from './net/sockets.ts'
import { NetworkError } from './network-error.ts'
import type { Process, ProcessMachine } from './process.ts'
import { ProcessTable } from './process-table.ts'
import type { Random } from './random.ts'
import { type CauseReport, causeTopic, type ReportedCause } from './reported-cause.ts'
import { RequestQueue } from './request-queue.ts'
import type { ObjectRef, Trace } from './trace.ts'
import type { ObjectList } from './traced-objects.ts'
import { recordIfUnsupported } from './unsupported.ts'

export { epochMs }

/** The CPU time of `kubectl version --client` (1.34) and `helm version` (4.2): medians of 53 and 51 ms in 20 runs on x86-64. */
const clientStartUpMs = 50

/** Caches the last formatted second, which many objects share as their timestamp. */
let knownSecond = -1
let knownText = ''
const minuteLength = '2026-01-01T00:00:'.length

function wholeSeconds(unixMs: number): string {
  const second = Math.floor(unixMs / 1000)
  if (second !== knownSecond) {
    // Formatting a Date is slow, so do it only once per minute.
    const isSameMinute = Math.floor(second / 60) === Math.floor(knownSecond / 60)
    const minute = (isSameMinute ? knownText : new Date(second * 1000).toISOString()).slice(0, minuteLength)
    knownSecond = second
    knownText = `${minute}${String(second % 60).padStart(2, '0')}Z`
  }
  return knownText
}

type HostPart = 'clock' | 'network' | 'disk' | 'random' | 'kernel' | 'processes' | 'stdio' | 'trace'

export class ProcessHost implements Host {
  // Not `#private`, because a shell creates hosts for its commands that have its own host as their prototype.
  readonly process: Process
  readonly made: { -readonly [part in HostPart]?: Host[part] } = {}
  /** Later than the start of the process if the program has replaced another. */
  readonly startedAtMs: number

  constructor(process: Process) {
    this.process = process
    this.startedAtMs = process.machine.network.agenda.nowMs
  }

  get args(): readonly string[] {
    return this.process.options.args ?? []
  }
  get env(): Readonly<Record<string, string>> {
    return this.process.env
  }
  get calledAs(): string {
    return this.process.options.calledAs ?? this.process.name
  }
  get alive(): boolean {
    return this.process.alive
  }
  get pid(): number {
    return this.process.namespacePid
  }
  get ppid(): number {
    const { parent, container } = this.process
    if (parent?.container?.pids !== container?.pids) return 0
    return parent?.alive ? parent.namespacePid : 1
  }
  get hostname(): string {
    return (this.process.container ?? this.process.machine.kernel).hostname
  }
  get fs(): FileSystem {
    return this.process.fs
  }
  get machine(): MachineFacts {
    return this.process.machine.facts
  }
  get address(): string {
    return this.process.address
  }
  get clock(): Clock {
    return (this.made.clock ??= new ProcessClock(this.process))
  }
  get network(): HostNetwork {
    return (this.made.network ??= new ProcessNetwork(this.process))
  }
  get disk(): HostDisk {
    return (this.made.disk ??= new ProcessDisk(this.process))
  }
  get random(): Random {
    const { machine, name } = this.process
    return (this.made.random ??= machine.choices.programRandom(`${machine.name}/${name}`))
  }
  get programGate(): Host['programGate'] {
    return this.process.machine.programGate
  }
  get choices(): Host['choices'] {
    return this.process.machine.choices
  }
  get kernel(): Kernel {
    return (this.made.kernel ??= new ProcessKernel(this.process))
  }
  get processes(): Processes {
    return (this.made.processes ??= new ProcessTable(this.process))
  }
  get stdio(): Stdio {
    return (this.made.stdio ??= stdioOf(this))
  }
  get trace(): HostTrace {
    return (this.made.trace ??= new ProcessTrace(this.process))
  }
  get cause(): number {
    return this.process.machine.network.agenda.cause
  }
  set cause(cause: number) {
    this.process.machine.network.agenda.cause = cause
  }

  spawn(task: () => Promise<unknown>): void {
    const { cause } = this
    this.process.enter(task)
    this.cause = cause
  }

  load<T>(code: () => Promise<T>): Promise<T> {
    const { process } = this
    return new Promise((resolve, reject) => {
      process.machine.network.agenda.load(code).then((loaded) => process.alive && resolve(loaded), reject)
    })
  }

  startUp(durationMs = clientStartUpMs): Promise<void> | undefined {
    const { process, clock } = this
    const readyAtMs = this.startedAtMs + durationMs
    if (clock.nowMs() >= readyAtMs || process.skipsStartUp) return undefined
    if (!process.container) process.machine.clientsReadyAtMs = Math.max(process.machine.clientsReadyAtMs, readyAtMs)
    const { agenda } = process.machine.network
    return new Promise((resolve) => agenda.schedule(readyAtMs, () => process.resume(resolve, undefined)))
  }

  chargeCpu(millis: number): void {
    this.process.container?.chargeCpu?.(millis)
  }

  resume<T>(name: string, save: (isOffline: boolean) => T | undefined): T | undefined {
    const { process } = this
    process.savers = process.savers.concat({ name, options: process.options, save })
    return process.machine.resumption?.take(process, name) as T | undefined
  }

  signal(): Signal {
    return new ProcessSignal(this.process)
  }

  exit(code: number): never {
    return this.process.exit(code)
  }

  onTerminate(handler: () => void): void {
    this.process.onSignal('TERM', handler)
    this.process.onSignal('INT', handler)
  }

  onSignal(signal: string, handler: (() => void) | undefined): void {
    this.process.onSignal(signal, handler)
  }

  setTitle(title: string): void {
    this.process.title = title
  }
}

class ProcessClock implements Clock {
  readonly #process: Process
  readonly #agenda: Agenda

  constructor(process: Process) {
    this.#process = process
    this.#agenda = process.machine.network.agenda
  }

  nowMs(): number {
    return this.#agenda.nowMs
  }

  unixMs(): number {
    return epochMs + this.#agenda.nowMs + this.#process.machine.clockOffsetMs
  }

  timestamp(): string {
    return wholeSeconds(this.unixMs())
  }

  microTimestamp(): string {
    const unixMs = this.unixMs()
    const millis = Math.floor(unixMs) % 1000
    const micros = Math.floor((this.#agenda.nowMs * 1000) % 1000)
    return `${wholeSeconds(unixMs).slice(0, -1)}.${String(millis * 1000 + micros).padStart(6, '0')}Z`
  }

  sleep(ms: number): Promise<void> {
    const atMs = this.#agenda.nowMs + Math.max(0, ms)
    return new Promise((resolve) => this.#agenda.schedule(atMs, () => this.#process.resume(resolve, undefined)))
  }

  after(ms: number, run: () => void): Timer {
    return this.#after(ms, run)
  }

  every(ms: number, run: () => void, firstMs = ms): Timer {
    const tick = () => {
      timer = this.#after(ms, tick, 0)
      run()
    }
    let timer = this.#after(firstMs, tick, 0)
    return {
      get atMs() {
        return timer.atMs
      },
      cancel: () => timer.cancel(),
    }
  }

  #after(ms: number, run: () => void, cause?: number): Timer {
    return this.#agenda.schedule(this.#agenda.nowMs + ms, () => this.#process.enter(run), cause)
  }
}

class ProcessNetwork implements HostNetwork {
  readonly #process: Process

  constructor(process: Process) {
    this.#process = process
  }

  assumeCalls(onPolicyDrop: (address: string) => void): void {
    this.#process.onAssumedDrop = onPolicyDrop
  }

  listen<P extends Protocol>(
    protocol: P['name'],
    port: number | string,
    server: Server<P>,
    address = anyAddress,
  ): Listener {
    const process = this.#process
    const { stack, sockets } = process.machine
    const bind =
      address === 'localhost' || address === '[::1]'
        ? '127.0.0.1'
        : /^\[?::\]?$|^$/.test(address)
          ? anyAddress
          : address
    const device = process.address === stack.address ? stack.addresses.get(bind)?.dev : undefined
    const namespace = device === '' ? bind : process.address
    if (device === undefined && bind !== anyAddress && bind !== namespace && !bind.startsWith('127.'))
      throw new NetworkError('no-address', `listen tcp ${bind}:${port}: bind: cannot assign requested address`)
    if (typeof port === 'number' && namespace === stack.address && !mayBind(process, port))
      throw new NetworkError('denied', `listen tcp :${port}: bind: permission denied`)
    const meter = process.container?.meter
    const queue = meter && new RequestQueue(meter, process.machine.network.agenda, process)
    const observed = this.#observed(protocol, server as unknown as Server<Protocol>)
    const socket = sockets.add({ namespace, port, bind, protocol, process, server: observed, queue })
    const listener = queue ? closingBoth(socket, queue) : socket
    process.addListener(listener)
    return listener
  }

  #observed(protocol: string, server: Server<Protocol>): Server<Protocol> {
    const { container, pid } = this.#process
    const gaps = container?.gaps
    if (!gaps || (protocol !== 'http' && protocol !== 'tcp')) return server
    return (exchange) => {
      if (protocol === 'tcp') gaps.onTcpConnection(pid)
      else gaps.onHttpRequest(exchange, pid)
      return server(exchange)
    }
  }

  call<P extends Protocol>(
    protocol: P['name'],
    address: string,
    request: P['request'],
    options?: CallOptions,
  ): Promise<P['response']> {
    const process = this.#process
    return new Promise((resolve, reject) =>
      this.ask(
        protocol,
        address,
        request,
        (response) => process.resume(resolve, response),
        (error) => process.resume(reject, error),
        options,
      ),
    )
  }

  ask<P extends Protocol>(
    protocol: P['name'],
    address: string,
    request: P['request'],
    onResponse: (response: P['response']) => void,
    failed: (error: NetworkError) => void,
    options: CallOptions = noOptions,
  ): void {
    const exchange = this.#process.machine.network.open(
      this.#process,
      protocol,
      address,
      request,
      {
        onResponse: (response) => {
          exchange.finishCall()
          onResponse(response)
        },
        onEnd: (error) => failed(error ?? new NetworkError('reset', 'EOF')),
      },
      options,
    )
    options.onOpen?.(exchange)
  }

  open<P extends Protocol>(
    protocol: P['name'],
    address: string,
    request: P['request'],
    handlers: StreamHandlers<P>,
    options: CallOptions = noOptions,
  ): ClientStream<P> {
    return this.#process.machine.network.open(this.#process, protocol, address, request, handlers, options)
  }
}

/** A container's program is assumed to carry the file capability if its bounding set allows it. */
function mayBind(process: Process, port: number): boolean {
  if (port >= Number(process.machine.kernel.sysctl['net.ipv4.ip_unprivileged_port_start'] ?? 1024)) return true
  const { uid, capabilities } = process.fs.credentials
  return capabilities?.includes('NET_BIND_SERVICE') ?? uid === 0
}

function closingBoth(socket: Listener, queue: RequestQueue): Listener {
  return {
    close() {
      socket.close()
      queue.flush()
    },
  }
}

const noOptions: CallOptions = {}

class ProcessDisk extends RecordFiles implements HostDisk {
  readonly #process: Process
  readonly fs: FileSystem

  constructor(process: Process) {
    super()
    this.#process = process
    this.fs = process.fs
  }

  override watch(prefix: string, changed: (path: string) => void): () => void {
    const close = super.watch(prefix, (path) => this.#process.enter(changed, path))
    const listener = { close }
    this.#process.addListener(listener)
    return () => this.#process.closeListener(listener)
  }

  sync(): Promise<void> {
    return new Promise((resolve) => this.#process.machine.disk.sync(() => this.#process.resume(resolve, undefined)))
  }

  whenSynced(done: () => void): void {
    this.#process.machine.disk.sync(() => this.#process.enter(done))
  }
}

class ProcessKernel implements Kernel {
  readonly #process: Process
  readonly #machine: ProcessMachine

  constructor(process: Process) {
    this.#process = process
    this.#machine = process.machine
  }

  get state(): KernelState {
    return this.#machine.kernel
  }

  setTime(unixMs: number): void {
    if (!this.#process.fs.can('SYS_TIME')) throw new ErrnoError('EPERM')
    this.#machine.clockOffsetMs = Math.ceil(unixMs - epochMs - this.#machine.network.agenda.nowMs)
  }

  setHostname(name: string): void {
    if (!this.#process.fs.can('SYS_ADMIN')) throw new ErrnoError('EPERM')
    const namespace = this.#process.container ?? this.state
    namespace.hostname = name
  }

  addAddress(address: string): void {
    this.stack.addAddress(`${address}/32`, '')
    this.announce(address, true)
  }

  removeAddress(address: string): void {
    this.stack.addresses.delete(address)
    this.announce(address, false)
  }

  announce(address: string, isAnnounced: boolean): void {
    this.#machine.announce(address, isAnnounced)
  }

  get stack(): NetworkStack {
    return this.#machine.stack
  }

  get machine(): MachineView {
    return this.#machine
  }
}

const nowhere = () => {}

/** Returns closures instead of a class instance, because callers pass these functions around unbound. */
function stdioOf(host: ProcessHost): Stdio {
  const { process } = host
  const {
    stdout = nowhere,
    stderr = nowhere,
    isTerminal = false,
    isOutputTerminal = isTerminal,
    inherited,
    inputDevice,
  } = process.options
  return {
    stdout,
    stderr,
    error: (text) => {
      recordIfUnsupported(host, text)
      stderr(text)
    },
    isTerminal,
    isOutputTerminal,
    inherited,
    inputDevice,
    onStdin: (handler, isRaw) => process.onStdin(handler, isRaw),
    releaseStdin: (unread) => process.options.onReleaseStdin?.(unread),
  }
}

/** Each wakeup is a separate agenda entry, so that the waiter resumes under the cause of the notification. */
class ProcessSignal implements Signal {
  readonly #process: Process
  #waiting: ((value: undefined) => void) | undefined
  #raised = false

  constructor(process: Process) {
    this.#process = process
  }

  wait(): Promise<void> {
    if (this.#raised) {
      this.#raised = false
      return Promise.resolve()
    }
    return new Promise<undefined>((resolve) => {
      this.#waiting = resolve
    })
  }

  notify(): void {
    const resolve = this.#waiting
    this.#waiting = undefined
    if (resolve) this.#process.machine.network.agenda.soon(() => this.#process.resume(resolve, undefined))
    else this.#raised = true
  }
}

/** The time and message of the last `unsupported` record of a process or its descendants. */
const lastUnsupported = new WeakMap<Process, string>()

class ProcessTrace implements HostTrace {
  readonly #process: Process
  readonly #trace: Trace
  readonly #machine: string
  readonly #source: string

  constructor(process: Process) {
    const { machine, name } = process
    this.#process = process
    this.#trace = machine.trace
    this.#machine = machine.name
    this.#source = `${machine.name}/${name}`
  }

  decision(decision: string, about: ObjectRef | undefined, detail: unknown): number {
    return this.#trace.append({ type: 'decision', source: this.#source, decision, about, detail })
  }

  get pendingGap(): Gap | undefined {
    return this.#process.pendingGap?.gap
  }

  set pendingGap(gap: Gap | undefined) {
    this.#process.holdGap(gap)
  }

  gap(gap: Gap): void {
    const { container, unit = 'ssh', machine, alive, pid } = this.#process
    const { kind, feature, message, isSkipped, outcome, container: names = container?.names } = gap
    if (alive && !isSkipped) {
      this.#process.holdGap(gap)
      container?.gaps?.onGap(gap, pid)
    }
    // A shell passes its child's message on in the same instant.
    const key = `${machine.network.agenda.nowMs} ${message}`
    if (!alive || (!outcome && lastUnsupported.get(this.#process) === key)) return
    let handler: ((gap: Gap) => void) | undefined
    for (let one: Process | undefined = this.#process; one; one = one.parent) {
      lastUnsupported.set(one, key)
      handler ??= one.options.onUnsupported
    }
    if (!isSkipped && handler) handler(gap)
    else if (!isSkipped && container) container.unsupported ??= { feature, message }
    const isBackground = container !== undefined || !unit.startsWith('ssh')
    const detail: RecordedGap = {
      kind,
      feature,
      message,
      isBackground,
      ...(isSkipped && { isSkipped }),
      ...(outcome && { outcome }),
      ...(names && { container: names }),
    }
    this.decision('unsupported', undefined, detail)
  }

  reportCause(cause: ReportedCause): void {
    const { pod = '', name = '' } = this.#process.container?.names ?? {}
    if (this.#process.alive) this.state({ pod, container: name, cause } satisfies CauseReport, causeTopic)
  }

  get pathReporter(): HostTrace['pathReporter'] {
    return this.#process.machine.network.observer?.pathReporter(this.#process)
  }

  write(entry: Parameters<HostTrace['write']>[0]): number {
    return this.#trace.write(entry)
  }

  effect(verb: 'request' | 'push', details: string, isPending?: true): void {
    this.#process.machine.network.observer?.reported(this.#process, verb, details, isPending)
  }

  changed(): void {
    this.#process.machine.network.observer?.changed(this.#process)
  }

  hidesInput(isHidden: boolean): void {
    this.#process.machine.network.observer?.hidesInput(this.#process, isHidden)
  }

  list(list: ObjectList): void {
    this.#trace.list(list)
  }

  runtime(pod: Parameters<HostTrace['runtime']>[0], container: string, change: string, detail?: unknown): number {
    return this.#trace.append({ type: 'runtime', machine: this.#machine, pod, container, change, detail })
  }

  state(state: Readonly<Record<string, unknown>>, topic?: string): void {
    this.#trace.state(topic ? `${this.#source}/${topic}` : this.#source, state)
  }
}
