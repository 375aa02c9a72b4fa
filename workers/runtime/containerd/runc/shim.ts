// The running side of a container: its namespaces, root file system, cgroup and processes. Like containerd-shim with runc,
// it outlives containerd.

import { formatImageReference, parseImageReference } from '#workers/apimachinery/image-reference.ts'
import type { ContainerContext } from '#workers/images/behavior.ts'
import type { ImageContents } from '#workers/images/image-contents.ts'
import type { Credentials } from '#workers/os/fs/credentials.ts'
import { attempt, ErrnoError } from '#workers/os/fs/errno.ts'
import { defaultPath, resolveCommand } from '#workers/os/fs/executable.ts'
import type { FileSystem } from '#workers/os/fs/file-system.ts'
import { buildImage } from '#workers/os/fs/image.ts'
import type { Inode } from '#workers/os/fs/inode.ts'
import { newMountNamespace } from '#workers/os/fs/mounts.ts'
import type { ContainerIsolation } from '#workers/os/kernel/namespaces.ts'
import { mountProc, type ProcView } from '#workers/os/kernel/procfs.ts'
import { mountSys } from '#workers/os/kernel/sysfs.ts'
import { findUser } from '#workers/os/users/accounts.ts'
import type { StoredImage } from '#workers/protocols/containerd.ts'
import {
  type ContainerConfig,
  type ContainerUser,
  type ExecOverrides,
  type PodSandbox,
  type StandInWarning,
  standInWarningsDirectory,
} from '#workers/protocols/cri.ts'
import { buildStepLabel, standInProgram } from '#workers/protocols/registry.ts'
import type {
  ChildProcess,
  ContainerScope,
  Host,
  PidNamespace,
  Program,
  StartOptions,
} from '#workers/simulation/host.ts'
import { cgroupPath, type Placement } from '../core/shim-process.ts'
import { containerCredentials, defaultCredentials, reportedUser, withSeccomp } from './container-credentials.ts'
import { ContainerGaps } from './container-gaps.ts'
import { execProblem, runtimeFiles } from './container-program.ts'
import { CpuAccount } from './cpu-account.ts'
import { cpuFiles, cpuWeight } from './cpu-files.ts'
import { MemoryFiles } from './memory-files.ts'
import { nodeCpuOf } from './node-cpu.ts'
import { RequestMeter } from './request-meter.ts'
import { buildRootFs, InitError } from './root-fs.ts'

export type Output = (stream: 'stdout' | 'stderr', text: string) => void

type Bundle = {
  readonly id: string
  /** Names its writable layer. */
  readonly key: string
  readonly placement: Placement
  readonly sandbox: PodSandbox
  readonly image: StoredImage
  readonly contents: ImageContents
}

/** Mounts that every pod has. They hide nothing of an image. */
const standardMount = /^\/(dev\/termination-log|var\/run\/secrets\/kubernetes\.io\/serviceaccount)$/
const maxWarnings = 20

export function writableLayerPath(id: string): string {
  return `/var/lib/containerd/rootfs/${id}`
}

export class Shim implements ContainerScope, ContainerContext {
  readonly pids: PidNamespace | undefined
  readonly cpu: CpuAccount
  /** Undefined for a cluster component, whose requests cost nothing. */
  readonly meter: RequestMeter | undefined
  /** Undefined for a cluster component, which no stand-in can replace. */
  readonly gaps: ContainerGaps | undefined
  config: ContainerConfig
  hostname: string
  memoryBytes: number
  /** Whose memory ran out, if the OOM killer took the container. The API does not tell the two apart. */
  oomKilled: 'container' | 'node' | undefined
  standIn: ContainerContext['standIn']
  declare unsupported: ContainerScope['unsupported']
  /** The latest output of the first process, and the latest that reads like an error. */
  declare lastOutput: string | undefined
  declare lastError: string | undefined
  /** Receive the output of the first process. */
  listeners: readonly Output[] = []
  readonly #host: Host
  readonly #bundle: Bundle
  readonly #credentials: Credentials
  readonly #parameters: ProcView['pod']
  /** The container whose PID namespace it joined. */
  readonly #pidTarget: Shim | undefined
  #firstPid = 0
  /** Of the first process. */
  #output: Output | undefined
  #earlyWarnings: readonly StandInWarning[] = []
  #fs: FileSystem | undefined
  #memoryFiles: MemoryFiles | undefined
  #pendingChanges: readonly ((fs: FileSystem) => void)[] = []

  /** `siblings` are the shims of the pod's other containers. Throws an {@link InitError}. */
  constructor(host: Host, bundle: Bundle, config: ContainerConfig, siblings: readonly Shim[]) {
    const { sandbox, contents, image, key } = bundle
    const { idleCpuMillis = 0, requestCpuMs } = contents
    this.#host = host
    this.#bundle = bundle
    this.config = config
    this.gaps = contents.component ? undefined : new ContainerGaps(host, this)
    this.hostname = sandbox.config.hostname
    this.memoryBytes = contents.memoryBytes
    const { machine } = host.kernel
    this.cpu = new CpuAccount(nodeCpuOf(machine), idleCpuMillis, host.clock.nowMs())
    this.meter = contents.component ? undefined : new RequestMeter(this, machine.network, requestCpuMs)
    const mode = config.pidNamespace
    this.#pidTarget = typeof mode === 'object' ? siblings.find((one) => one.#bundle.id === mode.targetId) : undefined
    this.pids =
      mode === 'node'
        ? undefined
        : ((mode === 'pod' ? bundle.placement.podPids : this.#pidTarget?.pids) ?? { lastPid: 0 })
    this.#credentials = containerCredentials(this.readOnlyFiles, config, image)
    const sysctl = { 'net.ipv4.ip_unprivileged_port_start': '0', ...sandbox.config.sysctls }
    if (sandbox.ip !== '')
      this.#parameters = siblings[0] ? siblings[0].#parameters : { modules: host.kernel.state.modules, sysctl }
    // Most containers see exactly their image and cannot fail to start. Their root is built when a process first needs it.
    const isPlain =
      this.#credentials === defaultCredentials &&
      !config.readonlyRootfs &&
      this.#workingDir === '/' &&
      config.mounts.every(({ containerPath }) => standardMount.test(containerPath)) &&
      !host.fs.access(writableLayerPath(key))
    if (!isPlain) this.#files()
  }

  get id(): string {
    return this.#bundle.key
  }

  get names(): NonNullable<ContainerScope['names']> {
    const { namespace, name } = this.sandbox.metadata
    return { pod: namespace && `${namespace}/${name}`, name: this.config.metadata.name }
  }

  get sandbox(): PodSandbox['config'] {
    return this.#bundle.sandbox.config
  }

  get image(): string {
    const { repoTags, repository, base } = this.#bundle.image
    const reference = base && parseImageReference(this.config.image)
    const named = reference && formatImageReference(reference)
    return repoTags.find((tag) => tag === named) ?? repoTags[0] ?? repository
  }

  get imageLabels(): Readonly<Record<string, string>> {
    const { config, base } = this.#bundle.image
    // A Dockerfile's LABEL does not change the version of the base image's program.
    return base ? { ...config.Labels, ...base.config.Labels } : (config.Labels ?? {})
  }

  get isBuildStep(): boolean {
    return buildStepLabel in this.config.labels
  }

  isExec(host: Host, pid = host.pid): boolean {
    let process = host.processes.list().find((one) => one.pid === pid)?.process
    while (process?.parent?.container === this) process = process.parent
    return process?.pid !== this.#firstPid
  }

  log(stream: 'stdout' | 'stderr', text: string): void {
    this.#output?.(stream, text)
  }

  warn(reason: StandInWarning['reason'], message: string): void {
    if (!this.#output) {
      this.#earlyWarnings = [...this.#earlyWarnings, { reason, message }]
      return
    }
    const { disk } = this.#host
    const path = standInWarningsDirectory + this.id
    const earlier = disk.readLog(path) as readonly StandInWarning[]
    if (earlier.length >= maxWarnings || earlier.some((one) => one.message === message)) return
    disk.writeLog(path, [...earlier, { reason, message }])
    // The stand-in that replaces a program logs that itself.
    if (reason !== 'StandInReplacedProgram') this.#output('stderr', `Warning: ${message}\n`)
  }

  get ports(): number[] {
    return this.config.ports.filter(({ protocol }) => protocol === 'TCP').map(({ containerPort }) => containerPort)
  }

  get user(): ContainerUser {
    return reportedUser(this.#credentials)
  }

  get uid(): number {
    return this.#credentials.uid
  }

  get appArmorLabel(): string {
    return this.config.privileged
      ? 'unconfined'
      : `${this.config.confinement?.appArmor ?? 'cri-containerd.apparmor.d'} (enforce)`
  }

  get seccompMode(): number | undefined {
    if (!this.names.pod) return undefined
    return this.config.hasSeccompFilter ? 2 : 0
  }

  get isolation(): ContainerIsolation {
    const { id, sandbox, placement, image } = this.#bundle
    const { namespace, name } = sandbox.config.metadata
    const { pidNamespace, privileged } = this.config
    const own = this.#firstPid
    const shared = placement.pause?.pid ?? own
    const network = sandbox.ip === '' ? undefined : shared
    const pid = this.#pidTarget ? this.#pidTarget.isolation.namespaces['pid'] : pidNamespace === 'pod' ? shared : own
    return {
      about: {
        pod: namespace && `${namespace}/${name}`,
        name: this.config.metadata.name,
        image: this.config.image,
        isStandIn: image.standIn === 'image' || this.gaps?.fatal !== undefined,
      },
      limits: { memoryBytes: this.config.memoryLimitBytes, cpuMillis: this.config.cpuLimitMillis },
      cgroup: cgroupPath(placement, sandbox.config.cgroupParent, id),
      namespaces: {
        net: network,
        uts: network,
        ipc: shared,
        pid: this.pids && pid,
        mnt: own,
        cgroup: privileged ? undefined : own,
      },
    }
  }

  get component(): string | undefined {
    return this.#bundle.contents.component
  }

  get initHandlesSignals(): boolean {
    return this.component !== undefined
  }

  get readOnlyFiles(): FileSystem {
    if (this.#fs) return this.#fs
    const { root, assumeProgram } = this.#bundle.contents
    const view = newMountNamespace(this.#host.fs, root, assumeProgram)
    view.root.mount.readOnly = true
    return view
  }

  mountHiding(file: string): string | undefined {
    const { root, assumeProgram } = this.#bundle.contents
    if (this.readOnlyFiles.access(file) || !newMountNamespace(this.#host.fs, root, assumeProgram).access(file))
      return undefined
    return this.config.mounts
      .map(({ containerPath }) => containerPath)
      .filter((path) => file.startsWith(path.replace(/\/?$/, '/')))
      .sort((a, b) => b.length - a.length)[0]
  }

  changeFiles(change: (fs: FileSystem) => void): void {
    if (this.#fs) change(this.#fs)
    else this.#pendingChanges = this.#pendingChanges.concat(change)
  }

  program(name: string): Program | undefined {
    const { commands } = this.#bundle.contents
    const behavior = Object.hasOwn(commands, name) ? commands[name] : undefined
    if (!behavior) return undefined
    return (host) => {
      // Servers handle these even as PID 1, for which the kernel has no default action.
      const terminate = () => host.processes.kill(host.pid, 'TERM')
      if (host.pid === 1) host.onTerminate(() => host.exit(143))
      host.onSignal('INT', terminate)
      host.onSignal('QUIT', terminate)
      return behavior([host.calledAs, ...host.args], this)(host)
    }
  }

  /** Starts a process in the container as a child of `parent`. Throws an {@link InitError}. */
  spawn(
    parent: Host,
    name: string,
    command: readonly string[],
    output: Output,
    options: StartOptions,
    overrides?: ExecOverrides,
  ): ChildProcess {
    const isFirst = this.#firstPid === 0
    const watched = (isFirst && this.#bundle.contents.watchOutput?.(this, output)) || output
    const process = this.#spawn(parent, name, command, watched, options, overrides && this.#overridden(overrides))
    if (!isFirst) return process
    this.#firstPid = process.pid
    this.#output = output
    this.configureCpu()
    // Its log opens after this call.
    const early = this.#earlyWarnings
    if (early.length > 0)
      this.#host.clock.after(0, () => {
        for (const { reason, message } of early) this.warn(reason, message)
      })
    return process
  }

  /** Starts `program` in place of the first process, which has ended. */
  respawn(parent: Host, program: Program): ChildProcess {
    if (this.pids && !this.config.pidNamespace) this.pids.lastPid = 0
    const process = parent.processes.run(this.config.metadata.name, program, {
      ...this.#processOptions(parent, (stream, text) => this.#output?.(stream, text)),
      calledAs: standInProgram,
      parent: this.#bundle.placement.shim,
    })
    this.#firstPid = process.pid
    return process
  }

  #processOptions(parent: Host, output: Output): StartOptions {
    return {
      container: this,
      uid: this.uid,
      fs: () => withSeccomp(this.#files(), this.config),
      env: () => ({ HOME: findUser(this.readOnlyFiles, this.uid)?.home ?? '/', ...this.#variables() }),
      address: this.#bundle.sandbox.ip || parent.address,
      stdout: (text) => output('stdout', text),
      stderr: (text) => output('stderr', text),
    }
  }

  #overridden({ env, workingDir, user }: ExecOverrides): StartOptions {
    const fs = attempt(() => this.#files().chdir(workingDir || this.#workingDir))
    if (fs instanceof ErrnoError)
      throw new InitError(`chdir to cwd ("${workingDir}") set in config.json failed: ${fs.message.toLowerCase()}`)
    const [name = '', group] = user.split(':')
    const account = findUser(fs, user === '' ? this.uid : name)
    if (!account && !/^\d*$/.test(name))
      throw new InitError(`unable to find user ${name}: no matching entries in passwd file`)
    const ids = { uid: account?.uid ?? Number(name), gid: Number(group) || (account?.gid ?? 0), groups: [] }
    const credentials = { ...fs.credentials, ...(user !== '' && ids) }
    return { fs: fs.with({ credentials }), env: { HOME: account?.home ?? '/', ...this.#variables(), ...env } }
  }

  #spawn(
    parent: Host,
    name: string,
    command: readonly string[],
    output: Output,
    options: StartOptions,
    overridden?: StartOptions,
  ): ChildProcess {
    if (this.config.confinement?.mayExecute === false)
      throw new InitError(`exec ${command[0]}: operation not permitted`)
    const found = attempt(() => resolveCommand(this.readOnlyFiles, command, this.#variables()['PATH']))
    const argv = found instanceof ErrnoError ? command : found.argv
    const start: StartOptions = {
      calledAs: argv[0],
      ...options,
      args: argv.slice(1),
      ...this.#processOptions(parent, output),
      ...overridden,
    }
    if (found instanceof ErrnoError) return parent.processes.run(name, this.#failedExec(command[0] ?? '', found), start)
    const own = this.#isAboveLimit() ? this.#outOfMemory() : this.program(found.program)
    if (own) return parent.processes.run(name, own, start)
    if (!parent.processes.has(found.program)) throw new InitError(`exec ${found.path}: exec format error`)
    // The diagram knows a component by the name of its process.
    return parent.processes.start(found.program, {
      ...start,
      name: found.program === this.component ? found.program : name,
    })
  }

  /** runc checks the file before the container starts. A missing interpreter or `#!` line shows only afterwards. */
  #failedExec(command: string, error: ErrnoError): Program {
    const problem = execProblem(this.readOnlyFiles, command, this.#variables()['PATH'])
    if (problem) throw new InitError(problem)
    return async ({ stdio }) => {
      stdio.error(`exec ${command}: ${error.message.toLowerCase()}\n`)
      return 255
    }
  }

  #outOfMemory(): Program {
    return async ({ clock }) => {
      await clock.sleep(50)
      this.chargeMemory(this.memoryBytes)
    }
  }

  /** Also ends those of other containers that joined its PID namespace. */
  killAll(): void {
    const { kernel, processes } = this.#host
    for (const { container, pid } of [...kernel.machine.processes])
      if (container === this || (!this.config.pidNamespace && container?.pids === this.pids))
        processes.find(pid)?.kill()
  }

  /** The OOM killer takes this container if it exceeds its limit, or the largest one of a pod or a node that is out of memory. */
  chargeMemory(bytes: number): void {
    this.memoryBytes = bytes
    const { machine } = this.#host.kernel
    const { memoryLimitBytes: podLimitBytes } = this.sandbox
    if (!this.#isAboveLimit() && !podLimitBytes && machine.usedMemoryBytes <= machine.facts.memoryBytes) return
    const candidates = [...new Set([...machine.processes].map(({ container }) => container))]
      .flatMap((container) => (container instanceof Shim && !container.component ? [container] : []))
      .sort((a, b) => b.workingSetBytes - a.workingSetBytes)
    // A stand-in's memory is a guess.
    const pod = candidates.filter((one) => one.sandbox.metadata.uid === this.sandbox.metadata.uid && !one.standIn)
    const isPodFull = podLimitBytes && pod.reduce((sum, one) => sum + one.workingSetBytes, 0) > podLimitBytes
    const isNodeFull = machine.usedMemoryBytes > machine.facts.memoryBytes
    const [victim] = this.#isAboveLimit() ? [this] : isPodFull ? pod : isNodeFull ? candidates : []
    if (victim) victim.oomKilled = isPodFull || victim.#isAboveLimit() ? 'container' : 'node'
    victim?.killAll()
  }

  get workingSetBytes(): number {
    return this.memoryBytes + (this.#memoryFiles?.bytes ?? 0)
  }

  chargeCpu(millis: number): void {
    this.cpu.use(millis, this.#host.clock.nowMs())
  }

  /** Applies the CPU request and limit of `config`. */
  configureCpu(): void {
    this.cpu.configure(this.config.cpuLimitMillis, cpuWeight(this.config, this.names.pod), this.#host.clock.nowMs())
  }

  /** Undefined until the container has used its files. */
  get writableLayer(): Inode | undefined {
    return this.#fs?.root.inode
  }

  #isAboveLimit(): boolean {
    return this.config.memoryLimitBytes > 0 && this.workingSetBytes > this.config.memoryLimitBytes
  }

  get #workingDir(): string {
    return this.config.workingDir || this.#bundle.image.config.WorkingDir || '/'
  }

  #variables(): Record<string, string> {
    const env: Record<string, string> = { PATH: defaultPath }
    for (const entry of this.#bundle.image.config.Env ?? [])
      env[entry.slice(0, entry.indexOf('='))] = entry.slice(entry.indexOf('=') + 1)
    env['HOSTNAME'] = this.sandbox.hostname
    for (const { key, value } of this.config.envs) env[key] = value
    return env
  }

  #files(): FileSystem {
    if (this.#fs) return this.#fs
    const { key, sandbox, contents, image } = this.#bundle
    const { disk, kernel, address } = this.#host
    const { machine } = kernel
    const assumed = contents.assumeFiles?.(
      this,
      disk.fs,
      (path) => this.readOnlyFiles.walk(path) === 'ENOTDIR' || this.readOnlyFiles.access(path),
    )
    const fs = buildRootFs(disk, {
      path: writableLayerPath(key),
      image: buildImage({ ...assumed, ...runtimeFiles(disk.fs, sandbox) }, contents.root),
      mounts: this.config.mounts,
      imageDirectory: (mount) => contents.imageDirectory?.(mount, this),
      imageVolumes: Object.keys(image.config.Volumes ?? {}),
      workingDir: this.#workingDir,
      readOnly: this.config.readonlyRootfs === true,
      // Debian and Alpine do. BusyBox and distroless images have no such link.
      linksRun: () =>
        image.standIn !== 'image' && ['/etc/os-release', '/bin/sh'].every((path) => this.readOnlyFiles.access(path)),
      assumeProgram: contents.assumeProgram,
      onMemoryFile: (file) => {
        this.#memoryFiles ??= new MemoryFiles()
        this.#memoryFiles.add(file)
        this.chargeMemory(this.memoryBytes)
      },
      mountKernelFiles: (view) => {
        mountProc(view, {
          machine,
          container: this,
          pod: this.#parameters,
          protectsParameters: !this.config.privileged,
        })
        mountSys(view, machine, { address: sandbox.ip || address, cgroup: () => this.#cgroupFiles() })
      },
    }).with({ credentials: this.#credentials })
    this.#fs = fs
    for (const change of this.#pendingChanges) change(fs)
    this.#pendingChanges = []
    return fs
  }

  #cgroupFiles(): Record<string, string | number> {
    return {
      ...cpuFiles(this.cpu, this.#host.clock.nowMs()),
      'memory.current': this.workingSetBytes,
      'memory.max': this.config.memoryLimitBytes || 'max',
    }
  }
}
