// The public API of the `wheelhouse` package. This file ships as its type declarations, so it has no imports and no code.

/**
 * Boots a simulated cluster and resolves when its nodes are Ready. Virtual time then stands still between calls.
 *
 * @example
 * const cluster = await createCluster({ nodes: 2 })
 * await cluster.exec('kubectl create deployment web --image=nginx')
 * await cluster.advance('30s')
 * console.log((await cluster.exec('kubectl get pods')).stdout)
 * await cluster.close()
 */
export declare function createCluster(options?: ClusterOptions): Promise<Cluster>

export type ClusterOptions = {
  /** Worker nodes, 0 to 1000. Default: 3. */
  readonly nodes?: number
  /** The same seed and calls give the same run. Default: 1. */
  readonly seed?: number
  /** Layout of the control plane, the cluster of `minikube` or `kind` (by default without workers), or `bare` (Debian) or `vagrant` (CentOS 7) for machines with nothing installed. Default: `single`. */
  readonly topology?: 'single' | 'minikube' | 'kind' | 'stacked' | 'external' | 'cloud' | 'bare' | 'vagrant'
  /** The installed release, from `1.33` to the simulated one (default). The API is always that of the simulated release. */
  readonly kubernetesVersion?: string
  /**
   * Changes the topology before it starts. An entry that names one of its machines changes it; any other adds one.
   *
   * @example
   * await createCluster({ machines: [{ name: 'worker-1', zone: 'a' }, { name: 'gpu-1', cpus: 16 }] })
   */
  readonly machines?: readonly MachineOptions[]
  /** A saved run to continue: the result of `save()`, or the text of a session file. Excludes the options above. */
  readonly restore?: string
  /** Receives every message, write and decision, from power-on. */
  readonly onTrace?: (entry: TraceEntry) => void
  /** Called when a JavaScript controller keeps reacting to its own writes. `command` stops it, if it runs in a pod. */
  readonly onRunaway?: (runaway: { subject: string; request: string; command: string | undefined }) => void
  /** Called once for each valid setting that a component or container skips because the simulation lacks it, and with `gap` for any other gap. */
  readonly onNoEffect?: (setting: {
    subject: string
    feature: string
    gap?: { type: 'replaced' | 'passed' | 'missing' | 'limit' | 'guess'; message: string }
  }) => void
  /**
   * Supplies a public HTTPS URL that the simulated internet lacks, or an example of kubernetes.io. Undefined declines. Virtual
   * time stands still meanwhile, so it must not wait for the cluster. The result is saved with the run. Default: no downloads.
   *
   * @example
   * await createCluster({ download: async (url) => fixtures.get(url) })
   */
  readonly download?: (url: string) => Promise<string | Uint8Array | undefined>
}

/** Calls run one after another, in the order in which they were made. */
export type Cluster = {
  /** Virtual milliseconds since power-on. */
  readonly nowMs: number
  /** How the run in `restore` opened. `different` means that it has other results than it recorded. */
  readonly replayed: 'same' | 'equivalent' | 'restored' | 'different' | 'unknown'
  /**
   * The checkpoints in `restore` that could not be read, so that work may be missing. `save()` then keeps the whole of
   * `restore` in the field `original`.
   */
  readonly unreadableCheckpoints: readonly {
    readonly field: 'base' | 'checkpoint'
    readonly cause: 'damaged' | 'unsupported'
    readonly message: string
  }[]
  /**
   * Applies YAML or JSON documents like `kubectl apply`. Rejects with kubectl's messages if any document fails.
   *
   * @example
   * await cluster.apply(await readFile('deployment.yaml', 'utf8'))
   */
  apply(manifest: string, options?: ApplyOptions): Promise<AppliedObject[]>
  /**
   * Runs a bash command or script on the simulated laptop. Virtual time passes until it exits.
   * A nonzero exit code does not reject. Variables and the working directory persist between calls.
   *
   * @example
   * const { stdout, exitCode } = await cluster.exec('kubectl rollout status deployment/web')
   */
  exec(command: string, options?: ExecOptions): Promise<ExecResult>
  /** Runs the cluster for a span of virtual time, as fast as possible. */
  advance(duration: Duration): Promise<void>
  /**
   * Injects or removes a fault.
   *
   * @example
   * await cluster.chaos({ type: 'power', machine: 'worker-1', on: false })
   */
  chaos(fault: Fault): Promise<void>
  /**
   * Sends HTTP requests to a Service, an Ingress or a Gateway while virtual time passes. Calling it again for the same target
   * changes the rate.
   *
   * @example
   * const traffic = await cluster.sendTraffic('service/shop', { perSecond: 20 })
   * await cluster.exec('kubectl rollout restart deployment/shop && kubectl rollout status deployment/shop')
   * const { failed } = await traffic.stop()
   */
  sendTraffic(target: string, options?: TrafficOptions): Promise<Traffic>
  /**
   * What was measured of a workload, a Service, a pod or a node over the whole run, with the traffic that it gets.
   *
   * @example
   * const { values, results } = await cluster.series('shop')
   * expect(results.at(-1)).toMatchObject({ failed: 0, fewestServing: 3 })
   */
  series(name: string): Promise<Series>
  /**
   * What is wrong in the cluster: root causes, each with its effects. A pod that is still starting is not a problem.
   *
   * @example
   * await cluster.apply(manifest)
   * expect(await cluster.problems({ settle: true })).toEqual([])
   */
  problems(options?: ProblemsOptions): Promise<Problem[]>
  /**
   * Installs an application as `wheelhouse check` does: it follows hooks, skips other tools' files, and sets up what a
   * ClusterDescription lists. A rejected document is part of the {@link Cluster.report}, not an error.
   *
   * @example
   * await cluster.install([{ file: 'app.yaml', content }], { standIns: true })
   * const { problems, coverage } = await cluster.report({ settle: true, traffic: true })
   */
  install(sources: readonly Source[], options?: InstallOptions): Promise<void>
  /** The findings of {@link Cluster.problems}, sorted by whether they fail the check, and what the verdict rests on. */
  report(options?: ProblemsOptions): Promise<Report>
  /**
   * Runs an update, a drain and a node failure, each in a copy of the cluster as it is now. The cluster itself is left alone.
   *
   * @example
   * const [drain] = await cluster.rehearse({ scenarios: ['drain'] })
   * expect(drain.outcome).toBe('survived')
   */
  rehearse(options?: RehearseOptions): Promise<Rehearsal[]>
  /** The machines as they are now, including the laptop and others outside the cluster. */
  machines(): Promise<MachineInfo[]>
  /**
   * Adds a machine and powers it on. A worker joins the cluster by itself; the call does not wait for that.
   *
   * @example
   * const { name } = await cluster.addMachine({ cpus: 8, taints: ['dedicated=db:NoSchedule'] })
   * await cluster.exec(`kubectl wait --for=create node/${name} && kubectl wait --for=condition=Ready node/${name}`)
   */
  addMachine(options?: MachineOptions): Promise<MachineInfo>
  /** Replaces the given settings. A new size reboots the machine, and a new runtime reinstalls it. */
  updateMachine(name: string, settings: MachineSettings): Promise<MachineInfo>
  /** Destroys a worker or a bare machine, and deletes its Node object. It is not drained first. */
  removeMachine(name: string): Promise<void>
  /** Creates or replaces a file in the laptop's home directory. The directories in a `name` such as `app/pod.yaml` are created. */
  writeFile(name: string, content: string | Uint8Array): Promise<void>
  /**
   * Publishes an image whose containers behave as defined. A name without a tag defines all tags. A node that already has the
   * image keeps it until it pulls again.
   *
   * @example
   * await cluster.registerImage('shop/api:2.0', { startDelay: '20s', ports: [8080], responses: { '/healthz': 500 } })
   */
  registerImage(name: string, definition?: ImageDefinition): Promise<void>
  /** A copy of every stored API object. Makes no request, so it also works while the control plane is down. */
  objects(): Promise<ApiObject[]>
  /** The run as JSON text, which the page and `createCluster({ restore })` open. */
  save(): Promise<string>
  /**
   * Serves the Kubernetes API over HTTP. Virtual time follows the wall clock until the listener is closed. Node only.
   *
   * @example
   * const { url } = await cluster.listen()
   * await fetch(`${url}/api/v1/nodes`)
   */
  listen(options?: ListenOptions): Promise<Listener>
  /** Stops the cluster and its listener. Pending and later calls reject. */
  close(): Promise<void>
}

export type ApplyOptions = {
  /** The name by which messages and problems refer to the text. Default: `manifest.yaml`. */
  readonly file?: string
}

/** A chart or a kustomization. */
export type DirectorySource = {
  readonly tool: 'helm' | 'kustomize'
  /** The name by which the report refers to it. */
  readonly directory: string
  /** By path relative to the directory, such as `templates/web.yaml` or `../base/kustomization.yaml`. */
  readonly files: Readonly<Record<string, string | Uint8Array>>
  /** The contents of Helm's `--values` files. */
  readonly values?: readonly (string | Uint8Array)[]
  /** As Helm's `--set`. */
  readonly set?: readonly string[]
  /** Default: `release-name`. */
  readonly release?: string
}

export type Source =
  { readonly file: string; readonly content: string | Uint8Array } | { readonly url: string } | DirectorySource

export type InstallOptions = {
  /** Is created, and takes the documents that name none. Default: `default`. */
  readonly namespace?: string
  /** Adds stand-ins for what this cluster lacks; with a ClusterDescription, for what that lists. Default: whether there is one. */
  readonly standIns?: boolean
  readonly onProgress?: (message: string) => void
}

export type Report = {
  /** These and `errors` fail the check. */
  problems: Problem[]
  /** Sources that could not be read, rendered or applied at all. */
  errors: string[]
  /** Findings that rest on this cluster or on the simulation. */
  notChecked: Problem[]
  /** Findings that the ClusterDescription accepts. */
  accepted: (Problem & { reason: string })[]
  /** Findings that a stand-in has removed. */
  standIns: Problem[]
  /** `image` is '' unless the warning is about one. A ClusterDescription can accept a warning that has a `cause`. */
  warnings: {
    image: string
    message: string
    cause?: string
    object?: string
    source?: { file: string; line: number }
  }[]
  /** What works here, but would not on a real cluster. A note never fails the check. */
  notes: Problem[]
  coverage: {
    files: string[]
    /** With `object`, only that part of the file. */
    skipped: { file: string; object?: string; reason: string }[]
    /** A completed Job is ready. An idle workload has no pod to judge by, such as a CronJob that is not due. */
    workloads: Record<'ready' | 'notReady' | 'idle', readonly string[]>
    images: Record<'modeled' | 'described' | 'guessed' | 'notRun', readonly string[]>
  }
  /** The YAML of a ClusterDescription that lists what was assumed. */
  clusterDraft: string
}

export type ProblemsOptions = {
  /** First lets virtual time pass until the pods have stopped changing. Default: false. */
  readonly settle?: boolean
  /** Then sends requests to the HTTP Services for 12 seconds, to find faults of connections. Default: false. */
  readonly traffic?: boolean
}

export type Problem = {
  /** What is at fault: `Kind/namespace/name`, or `Kind/name` without a namespace. */
  object: string
  /** The title, the advice and the effects together. */
  message: string
  /** The kind of cause, such as `missing-key`. */
  cause: string
  /** The more general finding that `cause` replaces, such as `crash-loop` for `hidden-file`. */
  symptom?: { cause: string; object: string }
  /** Whether the input is wrong on any cluster, this cluster lacks something, or the simulation cannot tell. */
  basis: 'manifest' | 'cluster' | 'simulation'
  title: string
  advice?: string
  effects: { object: string; message: string }[]
  /** What `object` refers to, but does not exist. */
  missing?: string
  /** The condition, event or field that shows it. */
  evidence: string
  source?: { file: string; line: number }
  /** Shows the same on a real cluster. */
  command: string
  /** A command that adds a stand-in for what your own cluster probably has. */
  standIn?: string
}

export type RehearsalScenario = 'rollout' | 'drain' | 'node-failure'

export type RehearseOptions = {
  /** Default: all three. */
  readonly scenarios?: readonly RehearsalScenario[]
  /** Default: all but those of the cluster and its add-ons. */
  readonly namespace?: string
  /** Also rehearse what local files have created in other namespaces, such as `kube-system`. Default: false. */
  readonly includeApplied?: boolean
}

/**
 * - `survived`: every Service kept a ready pod, and all replicas are back.
 * - `degraded`: every Service kept a ready pod, but requests failed, a pod stopped while nodes still sent it connections, or a replica is
 *   still missing.
 * - `outage`: a Service had no ready pod, and recovered.
 * - `stuck`: the update or drain cannot end, or a Service does not recover.
 * - `not-rehearsed`: nothing ran that could be tried.
 */
export type RehearsalOutcome = 'survived' | 'degraded' | 'outage' | 'stuck' | 'not-rehearsed'

export type Rehearsal = {
  scenario: RehearsalScenario
  outcome: RehearsalOutcome
  /** False only if the outcome is `stuck`. */
  completed: boolean
  /** The longest time for which a Service had no ready pod. */
  unavailableSeconds: number
  failedRequests: number
  totalRequests: number
  /** What happened, and why. */
  message: string
  /** The images that ran as stand-ins, whose behavior is an assumption. */
  standIns: string[]
}

export type TrafficOptions = {
  /** Above 0, and at most 300. With a shape, it is the peak. Default: 10. */
  readonly perSecond?: number
  /**
   * Makes it a load: requests arrive unevenly, and cost each workload an assumed 5 ms of CPU, or less under a small limit.
   * From a tenth of the rate, `ramp` rises for 2 minutes, `spike` jumps after 20 seconds for 3 minutes, and `wave` repeats every 4.
   */
  readonly shape?: 'steady' | 'ramp' | 'spike' | 'wave'
  /** The CPU time that a request costs each server that it reaches, from 0.01 to 1000. */
  readonly cpuMs?: number
  /** Default: `default`. */
  readonly namespace?: string
  /** These default to the target's first TCP port and first rule. An HTTPS port gets HTTPS. */
  readonly port?: number
  readonly host?: string
  readonly path?: string
  /** Shares the rate among all rules of an Ingress or a Gateway. */
  readonly everyRoute?: boolean
}

export type Traffic = {
  /** Of the requests that have finished. */
  totals(): Promise<TrafficTotals>
  /** Stops sending, and lets virtual time pass until the requests in flight have finished. */
  stop(): Promise<TrafficTotals>
}

export type Series = {
  /** A longer run has longer steps. */
  stepMs: number
  /** Columns of equal length, as in the page's CSV file. `timeMs` has the start of each step, and null is a gap. */
  values: { timeMs: number[] } & Record<string, (number | null)[]>
  /** What followed the last ten actions that changed its pods or failed a request, oldest first. */
  results: {
    atMs: number
    /** Until the pods had settled and no request failed. */
    tookMs: number
    isOver: boolean
    requests: number
    failed: number
    failingMs: number
    /** The fewest pods that could answer. Absent without traffic. */
    fewestServing?: number
    mostExisting?: number
    text: string
  }[]
}

export type TrafficTotals = {
  succeeded: number
  failed: number
  /** The number of failures by cause, such as `not-listening` or `no-endpoints`. */
  causes: Record<string, number>
  /** Of successful requests. */
  latencyMs: { median: number; p99: number }
}

/** All but the size are for nodes that are not bare. */
export type MachineSettings = {
  /** A whole number, 1 to 256. */
  readonly cpus?: number
  /** 512 to 1048576. */
  readonly memoryMiB?: number
  /** The value of the label `topology.kubernetes.io/zone`; empty for none. */
  readonly zone?: string
  readonly labels?: Readonly<Record<string, string>>
  /** As kubectl writes them: `key=value:NoSchedule`. */
  readonly taints?: readonly string[]
  /** `docker` is Docker Engine behind cri-dockerd. */
  readonly runtime?: 'containerd' | 'docker'
}

/** By default a new machine has the size of the last worker, and the next free name and address. */
export type MachineOptions = MachineSettings & {
  readonly name?: string
  readonly address?: string
  /** Makes it a bare machine, with nothing of Kubernetes installed. */
  readonly os?: 'debian' | 'centos-7'
}

export type MachineInfo = MachineOptions & {
  readonly name: string
  readonly role: string
  readonly address: string
  readonly cpus: number
  readonly memoryMiB: number
}

/** Whatever is left out follows the pod's spec, as for any image that has no model. */
export type ImageDefinition = {
  /** How long it takes to listen and to pass its probes. */
  readonly startDelay?: Duration
  /** The only ports that it listens on. */
  readonly ports?: readonly number[]
  /**
   * A body, a status or both, by path. `*` is any other path. `calls` are URLs that must respond first, or else the status is
   * 502. `$(NAME)` in a body or a URL is an environment variable, such as `HOSTNAME`.
   */
  readonly responses?: Readonly<
    Record<
      string,
      string | number | { readonly status?: number; readonly body?: string; readonly calls?: readonly string[] }
    >
  >
  /**
   * What it does on SIGTERM: exit at once (`immediate`, the default), finish its requests (`graceful`), serve for a duration
   * and then finish them, or `ignore` it.
   */
  readonly shutdown?: Duration
  /** Lines that it logs when it starts. */
  readonly logs?: readonly string[]
  /** It exits with 1 if one of these variables is unset or empty. */
  readonly requiredEnv?: readonly string[]
  /** The only tags that exist, for a name without a tag. */
  readonly tags?: readonly string[]
  /** What it uses, as quantities: `300Mi` and `250m`. */
  readonly memory?: string
  readonly cpu?: string
  /** The CPU time that each request takes, such as `5ms`. */
  readonly requestCpu?: Duration
  /** How much its memory grows each minute, such as `20Mi`. */
  readonly leakPerMinute?: string
  /** With either of these it exits. The defaults are 0 and `2s`. */
  readonly exitCode?: number
  readonly exitAfter?: Duration
}

/** Virtual time: milliseconds, or text such as `500ms`, `90s` or `1h30m`. */
export type Duration = number | string

export type ExecOptions = {
  /** After this much virtual time the command is interrupted and its exit code is 124. Default: `1h`. */
  readonly timeout?: Duration
}

export type ExecResult = { stdout: string; stderr: string; exitCode: number }

export type AppliedObject = {
  kind: string
  name: string
  namespace: string
  outcome: 'created' | 'configured' | 'unchanged'
}

export type ApiObject = {
  apiVersion: string
  kind: string
  metadata: { name: string; namespace?: string; [field: string]: unknown }
  [field: string]: unknown
}

export type TraceEntry = { atMs: number; source: string; text: string }

export type Fault =
  | { readonly type: 'power'; readonly machine: string; readonly on: boolean }
  | { readonly type: 'crash'; readonly machine: string; readonly program: string }
  | { readonly type: 'unit'; readonly machine: string; readonly unit: string; readonly running: boolean }
  | {
      readonly type: 'partition'
      readonly machine: string
      readonly direction: 'both' | 'outgoing' | 'incoming'
      readonly cut: boolean
    }
  /** `loss` is a probability from 0 to 1. Zero for both numbers restores the link. */
  | { readonly type: 'slow-link'; readonly machine: string; readonly extraMs: number; readonly loss: number }

export type ListenOptions = {
  /** Default: 0, which picks a free port. */
  readonly port?: number
  /** Default: `127.0.0.1`. Any address but a loopback one needs `allowRemote`. */
  readonly address?: string
  /** Virtual seconds per second, 0.001 to 1000. Default: 1. */
  readonly speed?: number
  /** Accepts other machines. Every client that reaches the port is a cluster administrator. */
  readonly allowRemote?: boolean
  /** Additional names that clients may send in the Host header. */
  readonly allowHosts?: readonly string[]
  /** Origins of web pages that may use the API, such as `http://localhost:3000`. */
  readonly allowOrigins?: readonly string[]
}

export type Listener = {
  readonly url: string
  readonly port: number
  /** The text of a kubeconfig file for `url`. */
  readonly kubeconfig: string
  /** Drops all connections and stops virtual time again. The cluster stays usable. */
  close(): Promise<void>
}
