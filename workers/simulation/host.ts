// The system interface of a program: clock, network, files, RNG, kernel, processes and trace.
//
// A program reaches the outside world only through its host, and awaits only promises that come from it. This keeps
// runs deterministic, and lets the simulation kill a program by never resuming it.

import type { FileSystem } from '../os/fs/file-system.ts'
import type { RecordFiles } from '../os/fs/record-files.ts'
import type { Timer } from './agenda.ts'
import type { Choices } from './choices.ts'
import type { Gap } from './gap.ts'
import type { NetworkStack } from './net/network-stack.ts'
import type { Socket, Sockets } from './net/sockets.ts'
import type { NetworkError } from './network-error.ts'
import type { ReportPath } from './path-decision.ts'
import type { ProgramGate } from './program-gate.ts'
import type { Random } from './random.ts'
import type { ReportedCause } from './reported-cause.ts'
import type { End, ObjectRef, TraceRecord } from './trace.ts'
import type { ObjectList } from './traced-objects.ts'

/**
 * The message types of a protocol: one request and one response, followed on a stream by events from the server and
 * uploads from the client. Payloads are passed by reference, so a receiver must not mutate them.
 */
export type Protocol = {
  readonly name: string
  readonly request: unknown
  readonly response: unknown
  readonly event: unknown
  readonly upload: unknown
}

/** A program is an async function of its host. If it resolves to a number, that is the exit code; else 0. */
export type Program = (host: Host) => Promise<unknown>

export type Host = {
  /** `argv[0]`. */
  readonly calledAs: string
  /** Process IDs in the program's own PID namespace. */
  readonly pid: number
  readonly ppid: number
  readonly hostname: string
  readonly alive: boolean
  /** Files, user, working directory and umask. */
  readonly fs: FileSystem
  readonly args: readonly string[]
  readonly env: Readonly<Record<string, string>>
  readonly machine: MachineFacts
  /** The address that this program listens on and sends from: its machine's, or its pod's. */
  readonly address: string
  readonly clock: Clock
  readonly network: HostNetwork
  readonly disk: HostDisk
  readonly random: Random
  /** For decisions that a user may see and refer to later: a saved run keeps them. */
  readonly choices: Pick<Choices, 'choose' | 'chooseId' | 'random' | 'substitutions'>
  readonly programGate: ProgramGate
  readonly kernel: Kernel
  readonly processes: Processes
  readonly stdio: Stdio
  readonly trace: HostTrace
  /**
   * The ID of the trace record that caused the current work. A work queue restores the cause of each key that it hands
   * out.
   */
  cause: number
  /** Runs `task` concurrently, like a goroutine. An uncaught error in it crashes the program, as a panic would. */
  spawn(task: () => Promise<unknown>): void
  /**
   * Lazily loads a rarely needed part of the program: `await host.load(() => import('./job-sync.ts'))`. Virtual time
   * stops meanwhile, so a run is the same whether or not the code was already loaded.
   */
  load<T>(code: () => Promise<T>): Promise<T>
  /**
   * A command-line client awaits this before a request: it resolves once the program has had the time that a real one needs
   * to start. A command that sends nothing does not wait, and so also works while the cluster is paused.
   */
  startUp(durationMs?: number): Promise<void> | undefined
  /** Creates a signal with which one task of the program can wake another. */
  signal(): Signal
  /** Ends the program at once. */
  exit(code: number): never
  /** Calls `handler` when the program is asked to stop (SIGTERM or SIGINT); without a handler it ends at once. */
  onTerminate(handler: () => void): void
  /** Handles a signal such as `HUP`; undefined restores the default action. */
  onSignal(signal: string, handler: (() => void) | undefined): void
  /** Sets the command line that `ps` shows, like setproctitle(3). */
  setTitle(title: string): void
  /** Reports the CPU that the process now uses (1000 is one core) to its container, if it has one. */
  chargeCpu(millis: number): void
  /**
   * Keeps state across a checkpoint, after which every program starts again. `save` returns JSON data that does not
   * change later, or undefined; `isOffline` says that the machine may get no response from an API server. The result is
   * what the same command of the same container or unit saved under `name`.
   */
  resume<T>(name: string, save: (isOffline: boolean) => T | undefined): T | undefined
}

export type MachineFacts = {
  readonly name: string
  readonly address: string
  readonly cpuMillis: number
  readonly memoryBytes: number
  readonly diskBytes: number
  readonly bootedAtMs: number
  /** When it continued from a checkpoint. */
  readonly restoredAtMs?: number | undefined
}

export type Clock = {
  /** Virtual time in fractional ms since the run began. */
  nowMs(): number
  /** The date in ms since 1970, as the machine's clock shows it. */
  unixMs(): number
  /** The date as Kubernetes writes it, in whole seconds: `2026-01-01T09:00:00Z`. */
  timestamp(): string
  /** The date in microseconds, as leases and events write it: `2026-01-01T09:00:00.000000Z`. */
  microTimestamp(): string
  sleep(ms: number): Promise<void>
  /** Calls `run` once after `ms`, under the current cause. */
  after(ms: number, run: () => void): Timer
  /** Calls `run` every `ms`, first after `firstMs` (default `ms`). Periodic work has no trace cause. */
  every(ms: number, run: () => void, firstMs?: number): Timer
}

export type Signal = {
  /** Resolves at the next `notify`, or at once if a notification is pending. */
  wait(): Promise<void>
  notify(): void
}

export type HostNetwork = {
  /** Marks all further requests of the program as assumed. `onPolicyDrop` gets the address of each that a NetworkPolicy drops. */
  assumeCalls(onPolicyDrop: (address: string) => void): void
  /**
   * Serves `protocol` on a port of `address` (default: all of the program's addresses) or on a `unix:` path. Throws a
   * {@link NetworkError} when it is taken. `dns` and `udp` use UDP ports, all other protocols TCP ports.
   */
  listen<P extends Protocol>(protocol: P['name'], port: number | string, server: Server<P>, address?: string): Listener
  /** Sends a request and resolves with the response; rejects with a {@link NetworkError}. */
  call<P extends Protocol>(
    protocol: P['name'],
    address: string,
    request: P['request'],
    options?: CallOptions,
  ): Promise<P['response']>
  /** Like `call`, with callbacks instead of a promise, so that a hot path avoids draining the microtask queue. */
  ask<P extends Protocol>(
    protocol: P['name'],
    address: string,
    request: P['request'],
    onResponse: (response: P['response']) => void,
    failed: (error: NetworkError) => void,
    options?: CallOptions,
  ): void
  /** Opens a stream. `handlers` are called for its messages, in order. */
  open<P extends Protocol>(
    protocol: P['name'],
    address: string,
    request: P['request'],
    handlers: StreamHandlers<P>,
    options?: CallOptions,
  ): ClientStream<P>
}

export type CallOptions = {
  /** Gives up with `timeout` after this long. Without it, only the connection's own limits apply. */
  readonly timeoutMs?: number
  /** One of the machine's addresses to send from, as after bind(2). Default: that of the route. */
  readonly source?: string | undefined
  /** The address of a pod on this machine, from whose network namespace to connect, as after setns(2). */
  readonly namespace?: string
  /** An earlier exchange whose connection to use, if that is still established. */
  readonly reuse?: object | undefined
  /** Gets the exchange of a call, for a later `reuse`. */
  readonly onOpen?: ((exchange: { readonly isEstablished?: boolean }) => void) | undefined
}

export type Listener = { close(): void }

/** Handles one exchange. A synchronous handler is cheaper than an async one. An uncaught error crashes the program. */
export type Server<P extends Protocol> = (exchange: ServerExchange<P>) => void | Promise<void>

export type ServerExchange<P extends Protocol> = {
  readonly request: P['request']
  readonly peer: End
  /** The address that the client asked for, before the kernel translated it. */
  readonly local: string
  /** Set by a server that handles requests concurrently: the gap that failed this one. */
  gap?: Gap
  readonly connection?: { readonly id: number; readonly isReused: boolean }
  readonly closed: boolean
  respond(response: P['response']): void
  /** Sends one more event on a stream. */
  push(event: P['event']): void
  /** Ends the stream. A proxy passes on the error of its upstream: once it has responded, the client's stream then fails too. */
  end(error?: NetworkError): void
  /** Calls `handler` when the client disconnects. */
  onClose(handler: () => void): void
  /** Calls `handler` when the client of a unary call has received the response, which ends the exchange. */
  onResponded(handler: () => void): void
  onUpload(handler: (upload: P['upload']) => void): void
}

export type StreamHandlers<P extends Protocol> = {
  onResponse?(response: P['response']): void
  onEvent?(event: P['event']): void
  /** Called once when the stream ends, with the error if it did not end cleanly. */
  onEnd(error: NetworkError | undefined): void
}

export type ClientStream<P extends Protocol> = {
  upload(upload: P['upload']): void
  close(): void
  /** Ends an exchange whose response is complete, without another message. */
  finishCall?(): void
  /** The server that accepted the connection still listens. */
  readonly isEstablished?: boolean
}

/** The disk, with a sync that can be awaited. */
export type HostDisk = Pick<
  RecordFiles,
  'fs' | 'read' | 'readText' | 'readLog' | 'has' | 'list' | 'write' | 'writeLog' | 'append' | 'remove' | 'watch'
> & {
  sync(): Promise<void>
  /** Like `sync`, with a callback in place of a promise. */
  whenSynced(done: () => void): void
}

/** A line of /etc/fstab. */
export type MountRequest = {
  readonly source: string
  readonly target: string
  readonly type: string
  readonly options: readonly string[]
}

/** Kernel settings. A reboot resets them, and systemd then applies those configured in /etc. */
export type KernelState = {
  hostname: string
  modules: readonly string[]
  /** The parameters that were set, by dotted name; see os/kernel/parameters.ts for defaults. */
  sysctl: Readonly<Record<string, string>>
  swaps: readonly { readonly path: string; readonly bytes: number }[]
  /** Made by mount(8) or from /etc/fstab. */
  mounts: readonly MountRequest[]
  selinux: 'enforcing' | 'permissive' | 'disabled'
}

export type Kernel = {
  readonly state: KernelState
  /** Sets the machine's clock. Throws EPERM without CAP_SYS_TIME. */
  setTime(unixMs: number): void
  /** Throws EPERM without CAP_SYS_ADMIN. */
  setHostname(name: string): void
  /** Gives the machine one more address, which has ports of its own, and announces it. */
  addAddress(address: string): void
  removeAddress(address: string): void
  /** Has the LAN deliver an address to this machine, as an ARP response or a route on the router does, or stops that. */
  announce(address: string, isAnnounced: boolean): void
  /** The machine's interfaces, routes and netfilter rules. */
  readonly stack: NetworkStack
  /** The machine as seen by tools such as `ps`, `ss` and `journalctl`. */
  readonly machine: MachineView
}

/** The state of each unit in a checkpoint. */
export type UnitStates = Readonly<Record<string, 'running' | 'exited' | 'dead' | 'failed'>>

/** A machine's service manager; see os/systemd. A unit name without a suffix is a service. */
export type Init = {
  boot(resumed?: { readonly units: UnitStates; readonly hasKernelState: boolean }): void
  /** Called when the machine loses power. */
  halt(): void
  snapshot(): UnitStates
  reload(): void
  has(unit: string): boolean
  isActive(unit: string): boolean
  start(unit: string): void
  stop(unit: string): void
  restart(unit: string): void
}

/** A machine as administration tools see it. */
export type MachineView = {
  readonly facts: MachineFacts
  readonly kernel: KernelState
  readonly init: Init | undefined
  readonly disk: { readonly fs: FileSystem }
  readonly processes: Iterable<RunningProgram>
  /** Memory used by the system and by running containers. */
  readonly usedMemoryBytes: number
  readonly network: {
    readonly agenda: { schedule(atMs: number, task: () => void, cause: number): unknown }
    readonly loadCpuMs: LoadCost | undefined
    machineAt(address: string): { readonly spec: { readonly address: string } } | undefined
  }
  readonly stack: NetworkStack
  readonly sockets: Pick<Sockets<Socket<RunningProgram>>, 'list' | 'find'>
}

export type RunningProgram = {
  readonly pid: number
  readonly name: string
  readonly startedAtMs: number
  readonly alive: boolean
  readonly isStopped: boolean
  readonly uid: number
  readonly namespacePid: number
  readonly parent: RunningProgram | undefined
  readonly title: string | undefined
  readonly unit: string | undefined
  readonly address: string
  readonly container: ContainerScope | undefined
  readonly fs: FileSystem
  readonly env: Host['env']
  readonly options: Pick<
    StartOptions,
    'args' | 'calledAs' | 'isTerminal' | 'showsNotices' | 'onNotice' | 'stdout' | 'stderr'
  >
  readonly machine: { readonly name: string }
}

/** A process as seen from one PID namespace. */
export type ProcessInfo = {
  readonly pid: number
  readonly ppid: number
  readonly uid: number
  readonly argv: readonly string[]
  /** Undefined for systemd. */
  readonly process?: RunningProgram
}

export type PidNamespace = { lastPid: number }

export type Isolation = {
  readonly cgroup: string
  /** By type, such as `net`: the PID of the process that created the namespace. Undefined: the machine's own. */
  readonly namespaces: Readonly<Record<string, number | undefined>>
}

/** What the processes of one container share besides their files. */
export type ContainerScope = {
  /** Unique on the machine, and the same after a checkpoint. */
  readonly id?: string
  /** `pod` is `namespace/name`, or '' outside Kubernetes. */
  readonly names?: { readonly pod: string; readonly name: string }
  /** Undefined: the machine's namespace. */
  readonly pids: PidNamespace | undefined
  hostname: string
  /** A program of the container's image. It takes precedence over the catalog. */
  program(name: string): Program | undefined
  /** PID 1 ignores signals that it has no handler for, unless its language runtime installs default ones, as Go's does. */
  readonly initHandlesSignals?: boolean
  readonly isBuildStep?: boolean
  readonly imageLabels?: Readonly<Record<string, string>>
  readonly appArmorLabel?: string
  /** As in proc(5): 0 without a filter, and 2 with one. Undefined if it is not known. */
  readonly seccompMode?: number | undefined
  readonly isolation?: Isolation
  /** What its processes use. */
  readonly memoryBytes?: number
  /** What its cgroup is charged: that, and the files that it has written to a tmpfs. */
  readonly workingSetBytes?: number
  readonly cpu?: {
    usedMs(nowMs: number): number
    /** Charges `ms` of CPU time, and returns the delay until that work is finished. */
    spend?(ms: number, nowMs: number): number
  }
  readonly meter?: Meter | undefined
  chargeCpu?(millis: number): void
  /** The first thing that one of its processes needed and the simulation lacks. */
  unsupported?: { readonly feature: string; readonly message: string } | undefined
  readonly gaps?: GapObserver | undefined
  /** Sets the container's memory use, which may trigger the OOM killer. */
  chargeMemory?(bytes: number): void
}

/** Lets a container's runtime relate gaps to the requests that its processes are handling. */
export type GapObserver = {
  onGap(gap: Gap, pid: number): void
  onTcpConnection(pid: number): void
  onHttpRequest(exchange: ServerExchange<Protocol>, pid: number): void
}

export type ExitStatus = {
  readonly code: number
  readonly signal?: `SIG${string}`
  readonly message: string
  /** The gap that its result follows from. */
  readonly gap?: Gap
}

export type Processes = {
  /**
   * Starts the executable file or script that `argv[0]` names, searching `PATH`. The child inherits `env` and `fs` unless
   * they are given. Throws an ErrnoError as `resolveCommand` does.
   */
  exec(argv: readonly string[], options?: StartOptions): ChildProcess
  /** Like `exec`, but in this process, with its PID and streams (execve). The caller must return the exit code at once. */
  replace(argv: readonly string[], options?: StartOptions): Promise<number>
  list(): ProcessInfo[]
  /** Sends a signal such as `TERM` to a process of `list`. Throws ESRCH or EPERM. */
  kill(pid: number, signal: string): void
  /** Whether the catalog has a program of that name, installed or not. */
  has(executable: string): boolean
  /** Starts a program of the catalog; throws when there is none of that name. */
  start(executable: string, options?: StartOptions): ChildProcess
  /** Starts a program given as a function, under `name`. */
  run(name: string, program: Program, options?: StartOptions): ChildProcess
  /** Finds a running process by PID. A restarted supervisor uses this to reattach to its detached children. */
  find(pid: number): ChildProcess | undefined
  /** Whether that unit runs. */
  isActive(unit: string): boolean
}

/** The standard streams of a program. Text is passed in arbitrary chunks, not in lines. */
export type Stdio = {
  /** See {@link StartOptions.inherited}. */
  readonly inherited?: unknown
  stdout(text: string): void
  stderr(text: string): void
  /** Writes the program's own error message to standard error, and records it if it comes from `notSupported`. */
  error(text: string): void
  /** Whether standard input is a terminal, rather than a pipe or a file. */
  readonly isTerminal: boolean
  /** Whether standard output is a terminal. */
  readonly isOutputTerminal: boolean
  /** The device that standard input is redirected from, if it has no end. */
  readonly inputDevice?: string | undefined
  /**
   * Calls `handler` with each chunk of standard input, and with undefined at EOF. With `isRaw`, Ctrl-C at a terminal
   * arrives as the character \x03 instead of raising SIGINT.
   */
  onStdin(handler: (text: string | undefined) => void, isRaw?: boolean): void
  /** Stops reading from a terminal, and pushes back the input that was not consumed. */
  releaseStdin(unread: string): void
}

/** Charges a container's CPU for the requests that its servers get. */
export type Meter = {
  /** What a request costs, if a model or a description says so. 0 for a program that reports its own work. */
  knownCpuMs: number | undefined
  /** Returns the delay until the request's work is done, or undefined if the queue is full. */
  admit(request: unknown, nowMs: number): number | undefined
  reject(exchange: ServerExchange<Protocol>): void
}

/** What a request of the user's load on `target` costs in a pod (`namespace/name`). */
export type LoadCost = (
  target: string,
  pod: string,
  knownCpuMs: number | undefined,
  waitMs: number,
) => number | undefined

export type StartOptions = {
  readonly args?: readonly string[]
  /** `argv[0]`, as shown in process listings. Default: the program's name. */
  readonly calledAs?: string | undefined
  /** Pass a function if the environment is expensive to build, since few programs in containers read it. */
  readonly env?: Readonly<Record<string, string>> | (() => Readonly<Record<string, string>>)
  /** The pod's address, for a program in a pod's network; default: the machine's. */
  readonly address?: string
  /** A name for the trace; default: the executable's. */
  readonly name?: string
  /** Files, user, working directory and umask; default: the parent's. A function is called on first use. */
  readonly fs?: FileSystem | (() => FileSystem)
  /** The user of a lazy `fs`, so that listing processes does not build it. */
  readonly uid?: number
  /** Default: the parent's. */
  readonly container?: ContainerScope
  /** Where standard output and error go; default: nowhere. */
  readonly stdout?: (text: string) => void
  readonly stderr?: (text: string) => void
  /** Whether standard input is a terminal; default: it is not. */
  readonly isTerminal?: boolean
  /** Whether standard output is a terminal; default: like standard input. */
  readonly isOutputTerminal?: boolean
  /** See {@link Stdio.inputDevice}. */
  readonly inputDevice?: string | undefined
  /** Whether standard error goes to a person, who gets notices about the simulation; default: the parent's. */
  readonly showsNotices?: boolean | undefined
  /** Receives the notices of the process and its descendants instead, for a remote client to show. */
  readonly onNotice?: ((text: string) => void) | undefined
  /**
   * Called when the program starts reading standard input. One that never reads consumes nothing from a shared input.
   */
  readonly onReadStdin?: (isRaw: boolean) => void
  readonly onReleaseStdin?: (unread: string) => void
  /** Receives the gaps of the process and its descendants. They are then not held against its container. */
  readonly onUnsupported?: ((gap: Gap) => void) | undefined
  /** Leaves no start or exit record in the trace. A panic is still recorded. */
  readonly quiet?: boolean
  /** Clients among its descendants need no time to start. See {@link Host.startUp}. */
  readonly skipsStartUp?: boolean
  /** Who asked for a process that begins a session: the user, or the client of the current ssh request. */
  readonly origin?: 'user' | 'ssh'
  /** Its requests are the user's own, as are those of a session. Default: the parent's, unless it starts a container or a unit. */
  readonly isUsersClient?: boolean
  /** The shell's table of open file descriptors. `replace` keeps it. */
  readonly inherited?: unknown
  /** The systemd unit that the process belongs to; default: the parent's, unless it starts a container. */
  readonly unit?: string
  /** Outlives its parent. It still ends with its container or unit. */
  readonly detached?: boolean
  /** Default: the caller. */
  readonly parent?: ChildProcess | 'init'
}

export type ChildProcess = {
  readonly pid: number
  /** The ID inside its container; the same as `pid` outside of one. */
  readonly namespacePid: number
  readonly alive: boolean
  /** Calls `handler` when the process has ended. */
  onExit(handler: (status: ExitStatus) => void): void
  /** Writes to its standard input. Undefined means EOF. */
  stdin(text: string | undefined): void
  /** Sends SIGTERM. */
  terminate(): void
  kill(): void
  signal(name: string): void
}

export type HostTrace = {
  /** Records a decision of this program. Returns the record's ID, for use as the cause of what follows. */
  decision(decision: string, about: ObjectRef | undefined, detail: unknown): number
  /**
   * Records that the simulation lacks something. `stdio.error` records a message of `notSupported` by itself.
   */
  gap(gap: Gap): void
  /** Reports why a pod's program fails or misbehaves, for Problems. It does not change the run or its hash. */
  reportCause(cause: ReportedCause): void
  /**
   * Records a decision about the request that is being handled, for the path view, without changing the run or its hash.
   * Undefined unless a user sent that request. Read it before the first `await`.
   */
  readonly pathReporter: ReportPath | undefined
  /** The gap that the result of a container's process would follow from if it exited now. A shell sets it for each statement. */
  pendingGap: Gap | undefined
  /** Records a write of an API object to storage. */
  write(entry: Omit<Extract<TraceRecord, { type: 'write' }>, 'type' | 'id' | 'atMs' | 'cause'>): number
  /** Records the changes that a list of one kind reveals, and that the trace has not seen yet. */
  list(list: ObjectList): void
  /** Records a change in the actual state of a pod on this machine. */
  runtime(
    pod: { readonly namespace: string; readonly name: string; readonly uid: string },
    container: string,
    change: string,
    detail?: unknown,
  ): number
  /**
   * Reports the program's internal state to the diagram, replacing the previous report. Call it after a change. A
   * report with a `topic` has the source `machine/program/topic`, and is read only by views.
   */
  state(state: Readonly<Record<string, unknown>>, topic?: string): void
  /** Reports an effect for the checks of lessons. It leaves no record. A pending one counts only if the process ends without another. */
  effect(verb: 'request' | 'push', details: string, isPending?: true): void
  /** Reports a change that no file or API object shows, so that Undo does not pass over the command. It leaves no record. */
  changed(): void
  /** Turns the echo of the user's terminal off or on. A prompt for a password needs no such report. It leaves no record. */
  hidesInput(isHidden: boolean): void
}
