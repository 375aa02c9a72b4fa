// A user's program as a process. It handles one event at a time. Each takes virtual time according to the fuel that it burns, its
// messages leave at the time that it has reached, and events that arrive meanwhile wait.

import { ErrnoError } from '../os/fs/errno.ts'
import type { Gap, GapKind } from '../simulation/gap.ts'
import type { ContainerScope, Host } from '../simulation/host.ts'
import { ClusterUsage } from './cluster-usage.ts'
import { AddressSpace } from './engine/address-space.ts'
import { type Instance, runtimeFields } from './engine/instance.ts'
import type { Engine } from './engine/load-engine.ts'
import type { Snapshot } from './engine/snapshot.ts'
import { Turn } from './engine/turn.ts'
import { GapTracker, type ServedRequest } from './gap-tracker.ts'
import { reportInterruption, stalledMessage } from './interruptions.ts'
import { computationGap, exceedsLimit, fuelPerCpuMs, Halt, limitGap, limits, mebibytes, overloadGap } from './limits.ts'
import { CallError, type GuestMessage, type SystemCalls, type SystemEvent, signatures } from './system-calls.ts'

/** An exit code, or what the program needs and cannot have. */
export type Ending = number | Gap

const eventCpuMs = 0.4
/** A callback that reads the clock this often is waiting for it, so each further read takes a millisecond. */
const busyWaitReads = 2000
/** QuickJS counts objects and not bytes, so cycles that hold large buffers would be collected too late. */
const collectEveryBytes = 4 * 2 ** 20
const abortCode = 134
const listenWithinMs = 5000

export class Guest {
  readonly host: Host
  readonly cluster: ClusterUsage
  readonly container: ContainerScope | undefined
  readonly gaps: GapTracker
  heapBytes = 0
  cpuMs = 0
  hasServed = false
  /** How far into this callback the program last read the clock. Its timers count from there, as libuv's do. */
  observedMs = 0
  readonly #id: string
  readonly #engine: Engine
  readonly #snapshot: Snapshot
  readonly #space: AddressSpace
  readonly #calls: SystemCalls
  readonly #onEnd: (ending: Ending) => void
  readonly #handles = new Map<number, () => void>()
  /** By handle: the request that it serves, or during which it was opened. */
  readonly #requests = new Map<number, ServedRequest>()
  #queue: { readonly message: GuestMessage; readonly cause: number }[] = []
  #turn: Turn | undefined
  #chargedMs = 0
  #chargedCostMs = 0
  #clockReads = 0
  #busyUntilMs = 0
  #writtenBytes = 0
  #isHalted = false
  #isSpinning = false
  #isSlowed = false
  #isWatchingStart = false

  constructor(
    host: Host,
    id: string,
    engine: Engine,
    snapshot: Snapshot,
    callsOf: (guest: Guest) => SystemCalls,
    onEnd: (ending: Ending) => void,
  ) {
    const own = host.processes.list().find(({ pid }) => pid === host.pid)?.process
    this.host = host
    this.gaps = new GapTracker(host)
    this.cluster = ClusterUsage.of(host)
    this.container = own?.container
    this.#id = id
    this.#engine = engine
    this.#snapshot = snapshot
    this.#space = new AddressSpace(engine.module, snapshot.image)
    this.#calls = callsOf(this)
    this.#onEnd = onEnd
    if (own) host.processes.find(own.pid)?.onExit(() => this.#release())
  }

  /** The program never runs inside its caller, which may be a system call of another program. */
  send(message: GuestMessage): void {
    if (this.#isHalted) return
    if (this.#queue.push({ message, cause: this.host.cause }) === 1) this.#schedule()
    if (this.#queue.length > 10 * limits.handles)
      this.#finish(limitGap(exceedsLimit('The number of waiting events', `${10 * limits.handles}`)))
  }

  emit(handle: number, event: SystemEvent): void {
    if (this.#handles.has(handle)) this.send({ type: 'event', handle, event })
  }

  get isFull(): boolean {
    return this.#isHalted || this.#handles.size >= limits.handles
  }

  /** New events wait for work that the limit for all programs has slowed down. */
  get isOverloaded(): boolean {
    return this.#isSlowed && this.#busyUntilMs > this.host.clock.nowMs()
  }

  open(handle: number, cancel: () => void = () => {}, request = this.gaps.request): void {
    this.close(handle)
    if (this.isFull) throw new Halt('limit', exceedsLimit('The number of timers and connections', `${limits.handles}`))
    this.#handles.set(handle, cancel)
    if (request) this.#requests.set(handle, request)
  }

  close(handle: number): void {
    const cancel = this.#handles.get(handle)
    this.#handles.delete(handle)
    this.#requests.delete(handle)
    cancel?.()
  }

  /** Runs `effect` at the time that the current callback has reached. */
  later(effect: () => void): void {
    this.host.clock.after(this.#elapsedMs(), effect)
  }

  /** Charges for the work behind a system call. */
  spend(cpuMs: number): void {
    this.#turn?.burn(Math.ceil(cpuMs * fuelPerCpuMs))
  }

  now(): number {
    this.observedMs = this.#elapsedMs(++this.#clockReads > busyWaitReads ? 1 : 0)
    return this.host.clock.unixMs() + this.observedMs
  }

  end(ending: Ending): never {
    this.#finish(ending)
    throw new Halt('ended')
  }

  /** A server that catches a gap at its start may never listen, while a timer or a connection keeps it alive. */
  watchStart(): void {
    if (this.#isWatchingStart || !this.gaps.sources.isServer) return
    this.#isWatchingStart = true
    this.host.clock.after(listenWithinMs, () => {
      const { hasListened, lastComplaint } = this.gaps
      this.#isWatchingStart = false
      if (lastComplaint && !hasListened && !this.#isHalted) this.#finish(lastComplaint)
    })
  }

  /** Clients retry forever, so a program that does not listen yet would never start. */
  reportUnusableServer(gap: Gap): void {
    if (this.#isHalted) return
    if (!this.gaps.hasListened) return this.#finish(gap)
    this.gaps.substitute(gap)
    this.host.trace.gap(gap)
  }

  /** Logs a limit or a missing feature once, and records it. The program keeps running. */
  report(kind: GapKind, feature: string, message: string): void {
    this.gaps.warn({ kind, feature, message })
  }

  #schedule(): void {
    const { host } = this
    host.clock.after(Math.max(0, this.#busyUntilMs - host.clock.nowMs()), () => {
      const [next] = this.#queue
      if (!next) return
      host.cause = next.cause
      this.#run(next.message)
      this.#queue.shift()
      if (this.#queue.length > 0) this.#schedule()
    })
  }

  #run(message: GuestMessage): void {
    if (!this.host.programGate.enter(this.#id)) {
      reportInterruption(this.host, this.#id, 'stopped')
      return this.#abort(stalledMessage)
    }
    if (this.container?.meter) this.container.meter.knownCpuMs = 0
    const instance = this.#space.enter()
    const system = {
      call: this.#call.bind(this),
      now: () => this.now(),
      poll: () => this.#chargeMemory(instance),
      onError: (text: string, frames: string) => this.gaps.noteError(text, frames),
      hasBoundedLoop: () => this.gaps.sources.hasBoundedLoop,
      onInterrupt: () => this.gaps.raise(computationGap),
    }
    if (message.type === 'event')
      this.gaps.request = this.#requests.get(message.event.type === 'request' ? message.event.request : message.handle)
    this.#turn = new Turn(this.#engine, instance, this.#snapshot.roots, system)
    this.#chargedMs = this.#chargedCostMs = this.#clockReads = this.observedMs = 0
    try {
      this.#chargeMemory(instance)
      this.spend(eventCpuMs)
      this.#turn.run(message)
      this.gaps.flush()
      this.#chargeMemory(instance)
    } catch (error) {
      this.#fail(error)
    }
    this.#elapsedMs()
    this.#turn = this.gaps.request = undefined
  }

  #call(request: string, attachment?: () => string): string {
    const [name, ...given] = JSON.parse(request) as [keyof SystemCalls, ...unknown[]]
    const args = given.map((one) => (one === true ? attachment?.() : one))
    const signature = args.map((one) => (typeof one === 'string' ? 's' : Number.isFinite(one) ? 'n' : '?')).join('')
    try {
      if (signatures[name] !== signature) throw new ErrnoError('EINVAL')
      const value = (this.#calls[name] as (...args: unknown[]) => unknown)(...args)
      if (!this.host.alive) throw new Halt('ended')
      return JSON.stringify({ value })
    } catch (error) {
      if (!(error instanceof ErrnoError || error instanceof CallError)) throw error
      return JSON.stringify({ failure: { ...error, message: error.message } })
    }
  }

  /** Charges the fuel burned so far, and returns the time from now until that work is done. */
  #elapsedMs(waitedMs = 0): number {
    const nowMs = this.host.clock.nowMs()
    const burnedMs = this.#turn ? Math.max(0, this.#turn.cpuMs - this.#chargedMs) : 0
    const costMs = this.#turn ? Math.max(0, this.#turn.costMs - this.#chargedCostMs) : 0
    this.#chargedCostMs += costMs
    const slowdown = this.cluster.spendCpu(costMs, nowMs)
    if (slowdown > 1) this.host.programGate.onOverload?.(this.container?.names?.pod || this.host.hostname, costMs)
    if (slowdown > 2) this.gaps.warn(overloadGap)
    this.#isSlowed = slowdown > 1
    const ms = burnedMs * slowdown + waitedMs
    this.#chargedMs += burnedMs
    this.cpuMs += ms
    const delayMs = this.container?.cpu?.spend?.(ms, nowMs) ?? Math.max(0, this.#busyUntilMs - nowMs) + ms
    this.#busyUntilMs = nowMs + delayMs
    return delayMs
  }

  #chargeMemory({ heapBytes, view, api }: Instance): void {
    this.#writtenBytes += api.written.value >>> 0
    api.written.value = 0
    if (this.#writtenBytes > Math.max(collectEveryBytes, heapBytes / 4)) {
      view.setUint32(this.#snapshot.roots.runtime + runtimeFields.gcThreshold, 0, true)
      this.#writtenBytes = 0
    }
    if (heapBytes === this.heapBytes) return
    const totalBytes = this.#setHeap(heapBytes)
    if (!this.host.alive) throw new Halt('ended')
    if (totalBytes > limits.clusterBytes)
      throw new Halt('limit', exceedsLimit('The memory of all programs', mebibytes(limits.clusterBytes)))
  }

  /** The OOM killer may end the process in this call. */
  #setHeap(bytes: number): number {
    const growth = bytes - this.heapBytes
    this.heapBytes = bytes
    if (growth !== 0) this.container?.chargeMemory?.((this.container.memoryBytes ?? 0) + growth)
    return this.cluster.setHeap(this.host, bytes)
  }

  #fail(error: unknown): void {
    const reason = error instanceof Halt ? error.reason : 'limit'
    if (reason === 'ended') return
    if (reason === 'cpu') return this.gaps.sources.hasOnlyCountingLoops ? this.#finish(computationGap) : this.#hang()
    if (reason === 'limit') return this.#finish(limitGap(error instanceof Error ? error.message : String(error)))
    this.#setHeap(limits.processBytes)
    if (this.host.alive) this.#finish(limitGap(exceedsLimit('The JavaScript heap', mebibytes(limits.processBytes))))
  }

  /** Like a process in an endless loop: it keeps its ports and signal handlers, answers nothing, and uses a core. */
  #hang(): void {
    this.#halt()
    this.report(
      'limit',
      'An endless loop',
      `${exceedsLimit('A callback', 'CPU time')}, so it counts as an endless loop`,
    )
    this.host.chargeCpu(1000)
    this.#isSpinning = true
  }

  #abort(message: string): void {
    this.host.stdio.stderr(`FATAL ERROR: ${message}\n`)
    this.#finish(abortCode)
  }

  #finish(ending: Ending): void {
    this.later(() => {
      // A stand-in takes over the ports. An exit closes everything by itself.
      if (typeof ending !== 'number') for (const handle of this.#handles.keys()) this.close(handle)
      this.#release()
      const isOneShot = !this.gaps.hasListened && !this.gaps.sources.mayRunIndefinitely
      this.#onEnd(typeof ending === 'number' ? ending : { ...ending, isOneShot })
    })
    this.#halt()
  }

  #halt(): void {
    this.#isHalted = true
    this.#queue = []
    this.#space.release()
  }

  #release(): void {
    this.#halt()
    this.#setHeap(0)
    if (this.#isSpinning) this.host.chargeCpu(0)
  }
}
