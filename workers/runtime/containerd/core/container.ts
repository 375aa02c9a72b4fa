// One container: its process, its record on disk, and its exit listeners.

import { joined } from '#workers/apimachinery/share.ts'
import type { ImageContents } from '#workers/images/image-contents.ts'
import { basename } from '#workers/os/fs/path.ts'
import type { StoredImage } from '#workers/protocols/containerd.ts'
import {
  type Container,
  type ExecOverrides,
  type PodSandbox,
  standInWarningsDirectory,
} from '#workers/protocols/cri.ts'
import type { AssumedCall } from '#workers/protocols/http.ts'
import type { ChildProcess, ExitStatus, Host, StartOptions } from '#workers/simulation/host.ts'
import { loggedNoticePrefix } from '#workers/simulation/pending-notice.ts'
import { parseSignal } from '#workers/simulation/signals.ts'
import { argvOf } from '../runc/container-program.ts'
import { InitError } from '../runc/root-fs.ts'
import { type Output, Shim, writableLayerPath } from '../runc/shim.ts'
import { ContainerLog } from './container-log.ts'
import type { Placement } from './shim-process.ts'

/** A container's record on disk, from which a restarted containerd finds it again. */
export type SavedContainer = {
  readonly container: Container
  readonly pid: number
  readonly imageId: string
  /** It was running in a checkpoint, and starts again in place. */
  readonly resume?: true
  /** Default: `k8s.io`. */
  readonly namespace?: string
  /** Set for a container outside of a pod; see standalone-containers.ts. */
  readonly standalone?: object
  readonly bootedAtMs?: number
}

type Bundle = {
  readonly namespace: string
  readonly sandbox: PodSandbox
  readonly image: StoredImage
  readonly standalone?: object
}

/** A gRPC error with containerd's text. */
export class ContainerError extends Error {
  readonly code: string
  constructor(code: string, message: string) {
    super(message)
    this.code = code
  }
}

const folder = '/var/lib/containerd/containers/'
export const sandboxFolder = '/var/lib/containerd/sandboxes/'
const exitFolder = '/var/lib/containerd/exits/'

const errorWords = /\b(error|fatal|panic|emerg|failed|denied|cannot|can't|no such|not (found|set))\b/i

export class RunningContainer {
  readonly #host: Host
  readonly sandbox: PodSandbox
  readonly image: StoredImage
  readonly #onEnd: (container: RunningContainer) => void
  readonly log: ContainerLog
  /** Undefined until it starts. */
  shim: Shim | undefined
  readonly #bundle: Bundle
  /** Names its files. Outside of pods, an ID is unique only within its namespace. */
  readonly #key: string
  #value: Container
  #process: ChildProcess | undefined
  #isStopping = false
  #endWaiters: (() => void)[] = []

  constructor(host: Host, bundle: Bundle, value: Container, onEnd: (container: RunningContainer) => void) {
    this.#host = host
    const { namespace, sandbox, image, standalone } = bundle
    this.#bundle = bundle
    this.#key = standalone ? `${namespace}@${value.id}` : value.id
    this.sandbox = sandbox
    this.image = image
    this.#value = value
    this.#onEnd = onEnd
    this.log = new ContainerLog(host, sandbox, value, standalone && `/var/lib/containerd/logs/${this.#key}`)
  }

  static folder = folder

  get value(): Container {
    return this.#value
  }

  /** Its writable layer on the machine. */
  get layerPath(): string {
    return writableLayerPath(this.#key)
  }

  get alive(): boolean {
    return this.#value.state === 'CONTAINER_RUNNING'
  }

  /** Of its first process; 0 unless it runs. */
  get pid(): number {
    return this.#process?.pid ?? 0
  }

  save(): void {
    const { namespace, standalone } = this.#bundle
    const saved: SavedContainer = {
      container: this.#value,
      pid: this.pid,
      imageId: this.image.id,
      ...(namespace !== 'k8s.io' && { namespace }),
      ...(standalone && { standalone: { ...standalone }, bootedAtMs: this.#host.machine.bootedAtMs }),
    }
    this.#host.disk.write(folder + this.#key, saved)
  }

  /** Reattaches to the process after a containerd restart; a missing process has exited in the meantime. */
  reattach(pid: number): void {
    if (!this.alive) return
    const process = this.#host.processes.find(pid)
    const scope = [...this.#host.kernel.machine.processes].find((one) => one.pid === pid)?.container
    if (scope instanceof Shim) this.shim = scope
    if (this.shim?.gaps) this.shim.gaps.host = this.#host
    if (process) return this.#watch(process)
    const exit = this.#host.disk.read(exitFolder + this.#key) as ExitStatus | undefined
    if (exit) this.#ended(exit)
    else this.#finish(255, 'Unknown', '')
  }

  /** `pod` holds the pod's containers. Throws a {@link ContainerError} if the first process cannot start. */
  start(contents: ImageContents, pod: readonly RunningContainer[], placement: Placement): void {
    const { id, config, startedAtMs } = this.#value
    const { sandbox, image, log } = this
    try {
      const shim = new Shim(
        this.#host,
        { id, key: this.#key, sandbox, image, contents, placement },
        config,
        pod.flatMap((one) => one.shim ?? []),
      )
      const output: Output = (stream, text) => {
        log.append(stream, text)
        shim.lastOutput = text
        if (errorWords.test(text)) shim.lastError = text
        for (const listener of shim.listeners) listener(stream, text)
      }
      const options = {
        parent: placement.shim,
        isTerminal: config.tty,
        // `kubectl run -i` and `docker run`.
        isUsersClient: config.stdinOnce || !shim.names.pod,
        ...(config.stdinOnce &&
          (config.tty || shim.names.pod) && {
            onNotice: (text: string) => output('stderr', `${loggedNoticePrefix}${text}\n`),
          }),
      }
      const process = shim.spawn(this.#host, config.metadata.name, argvOf(config, image), output, options)
      if (!config.stdin) process.stdin(undefined)
      this.shim = shim
      if (!this.#value.runtime) this.#value = joined(this.#value, { user: shim.user })
      this.#watch(process)
    } catch (error) {
      if (!(error instanceof InitError)) throw error
      throw this.failStart(
        `OCI runtime create failed: runc create failed: unable to start container process: error during container init: ${error.message}: unknown`,
      )
    }
    log.open()
    this.#value = { ...this.#value, startedAtMs: startedAtMs || this.#host.clock.unixMs(), state: 'CONTAINER_RUNNING' }
    this.save()
  }

  /** Ends a container whose process never ran. */
  failStart(cause: string): ContainerError {
    const message = `failed to create containerd task: failed to create shim task: ${cause}`
    this.#finish(128, 'StartError', message)
    return new ContainerError('Unknown', message)
  }

  /** Subscribes to the output of the first process; returns a function that unsubscribes. */
  listen(listener: Output): () => void {
    const { shim } = this
    if (shim) shim.listeners = [...shim.listeners, listener]
    return () => {
      if (shim) shim.listeners = shim.listeners.filter((one) => one !== listener)
    }
  }

  /** Writes to the main process's standard input; undefined closes it. */
  stdin(text: string | undefined): void {
    this.#process?.stdin(text)
  }

  #watch(process: ChildProcess): void {
    this.#process = process
    process.onExit((exit) => {
      const { shim } = this
      const status = (!this.#isStopping && shim?.gaps?.outcomeOf(exit)) || exit
      const standIn = this.#host.alive && !this.#isStopping && shim?.gaps?.replacement(status)
      if (shim && standIn) {
        this.#host.disk.remove(exitFolder + this.#key)
        shim.killAll()
        this.#watch(shim.respawn(this.#host, standIn))
        if (!this.#bundle.standalone)
          this.#host.trace.runtime(shim.sandbox.metadata, shim.names.name, 'started', { isStandIn: true })
        return this.save()
      }
      // The shim records the exit even if containerd is not running.
      this.#host.disk.write(exitFolder + this.#key, status)
      this.#host.clock.after(0, () => this.#ended(status))
      this.shim?.killAll()
      this.shim?.cpu.close(this.#host.clock.nowMs())
    })
  }

  #ended(status: ExitStatus): void {
    this.#host.disk.remove(exitFolder + this.#key)
    if (!this.alive) return
    const { code, message, gap } = status
    if (gap && code !== 0) this.#host.trace.gap({ ...gap, outcome: 'failed', container: this.shim?.names })
    if (message !== '' && code !== 0) this.log.append('stderr', `panic: ${message}\n`)
    if (this.shim?.oomKilled) this.#finish(137, 'OOMKilled', '')
    else this.#finish(code, code === 0 ? 'Completed' : 'Error', '')
  }

  #finish(exitCode: number, reason: string, message: string): void {
    this.#process = undefined
    this.#value = {
      ...this.#value,
      state: 'CONTAINER_EXITED',
      finishedAtMs: this.#host.clock.unixMs(),
      exitCode,
      reason,
      message,
    }
    this.save()
    const waiters = this.#endWaiters
    this.#endWaiters = []
    for (const waiter of waiters) waiter()
    this.#onEnd(this)
  }

  /** SIGTERM or the image's stop signal, then SIGKILL after the timeout; calls `done` when the container has ended. */
  stop(timeoutSeconds: number, done: () => void): void {
    const process = this.#process
    if (!this.alive || !process) return done()
    this.#isStopping = true
    this.#endWaiters.push(done)
    if (timeoutSeconds <= 0) return process.kill()
    const { StopSignal } = this.image.config
    if (StopSignal) process.signal(parseSignal(StopSignal) ?? 'TERM')
    else process.terminate()
    if (process.alive) {
      const timer = this.#host.clock.after(timeoutSeconds * 1000, () => process.kill())
      this.#endWaiters.push(() => timer.cancel())
    }
  }

  kill(): void {
    this.#process?.kill()
  }

  /** Calls `handler` once when the container exits; returns a function that unsubscribes. */
  onEnd(handler: () => void): () => void {
    this.#endWaiters.push(handler)
    return () => {
      this.#endWaiters = this.#endWaiters.filter((waiter) => waiter !== handler)
    }
  }

  /** Runs a command beside the first process, or returns runc's error. */
  exec(
    argv: readonly string[],
    options: Pick<StartOptions, 'isTerminal' | 'showsNotices' | 'onNotice' | 'onUnsupported' | 'isUsersClient'>,
    output: Output,
    overrides?: ExecOverrides,
  ): ChildProcess | string {
    try {
      return (
        this.shim?.spawn(this.#host, basename(argv[0] ?? ''), argv, output, options, overrides) ??
        'container not running'
      )
    } catch (error) {
      if (error instanceof InitError) return error.message
      throw error
    }
  }

  remove(): void {
    const { disk } = this.#host
    this.log.remove()
    disk.remove(folder + this.#key)
    disk.remove(this.layerPath)
    if (disk.has(standInWarningsDirectory + this.#key)) disk.remove(standInWarningsDirectory + this.#key)
  }

  /** For a stand-in: more ports to listen on, now and when it is resumed. */
  expectPorts(ports: readonly number[], initial?: Container['config']['expectations']): void {
    const { expectations = initial } = this.#value.config
    if (!expectations) return
    this.#expect({ ...expectations, ports: [...expectations.ports, ...ports] })
    this.shim?.gaps?.onExpectations?.()
    if (this.alive) this.shim?.standIn?.listen?.(ports)
  }

  expectCalls(calls: readonly AssumedCall[]): void {
    const { expectations } = this.#value.config
    if (expectations) this.#expect({ ...expectations, calls })
  }

  #expect(expectations: NonNullable<Container['config']['expectations']>): void {
    const config = { ...this.#value.config, expectations }
    this.#value = { ...this.#value, config }
    this.save()
    if (this.shim) this.shim.config = config
  }

  /** Changes the limits of its cgroup. */
  limit(memoryLimitBytes: number, cpuLimitMillis: number, cpuRequestMillis: number): void {
    const config = { ...this.#value.config, memoryLimitBytes, cpuLimitMillis, cpuRequestMillis }
    this.#value = { ...this.#value, config }
    this.save()
    if (!this.shim) return
    this.shim.config = config
    this.shim.configureCpu()
    this.shim.chargeMemory(this.shim.memoryBytes)
  }
}
