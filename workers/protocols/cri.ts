// The messages between the kubelet and the container runtime: the Container Runtime Interface, runtime.v1.

import type { AssumedCall } from './http.ts'

export type PodSandboxConfig = {
  readonly metadata: {
    readonly name: string
    readonly uid: string
    readonly namespace: string
    readonly attempt: number
  }
  readonly hostname: string
  /** For a pod with a subdomain: `web.default.svc.cluster.local`. */
  readonly domain?: string
  readonly labels: Readonly<Record<string, string>>
  readonly annotations: Readonly<Record<string, string>>
  readonly hostNetwork: boolean
  readonly dns: {
    readonly servers: readonly string[]
    readonly searches: readonly string[]
    readonly options: readonly string[]
  }
  readonly hosts: readonly { readonly ip: string; readonly hostnames: readonly string[] }[]
  readonly sysctls?: Readonly<Record<string, string>>
  /** The pod's cgroup in cgroupfs notation, `/kubepods/burstable/pod<uid>`, or a systemd slice. */
  readonly cgroupParent?: string
  /** Of the pod's cgroup. */
  readonly memoryLimitBytes?: number
  /** Host ports forwarded to the pod. */
  readonly portMappings?: readonly {
    readonly hostPort: number
    readonly containerPort: number
    readonly hostIp?: string
    readonly protocol?: string
  }[]
}

export type Mount = {
  readonly containerPath: string
  /** The source path on the machine's disk. */
  readonly hostPath: string
  readonly readonly: boolean
  /** The source is a single file, which may not exist yet, rather than a directory. */
  readonly isFile?: boolean
  /** Read-only before the mounts inside it are made. Any other becomes read-only last, so that mount points can be created. */
  readonly isSealed?: boolean
  /** The mount point exists as a directory, whatever the source is. */
  readonly isOnDirectory?: boolean
  /** The volume is a tmpfs of this size. */
  readonly tmpfsBytes?: number
  /** The source is a directory of this image, instead of `hostPath`. */
  readonly image?: { readonly name: string; readonly subPath: string }
}

export type ContainerConfig = {
  readonly metadata: { readonly name: string; readonly attempt: number }
  readonly image: string
  readonly command: readonly string[]
  readonly args: readonly string[]
  readonly workingDir: string
  readonly envs: readonly { readonly key: string; readonly value: string }[]
  readonly mounts: readonly Mount[]
  /** Container Device Interface names; each device is specified in files on the machine. */
  readonly cdiDevices?: readonly string[]
  readonly labels: Readonly<Record<string, string>>
  readonly annotations: Readonly<Record<string, string>>
  /** Ports that the pod declares, for images that serve whatever is declared. */
  readonly ports: readonly { readonly containerPort: number; readonly protocol: string }[]
  /** Beyond the CRI: its pod runs once, and no controller waits for it, as with `kubectl run --restart=Never`. */
  readonly isOneOff?: true
  /** Beyond the CRI: what a stand-in has to do for its pod. */
  readonly expectations?: {
    /** Those of its probes and Services. */
    readonly ports: readonly number[]
    readonly probeCommands: readonly (readonly string[])[]
    readonly mustComplete: boolean
    /** Its pod is not restarted when it succeeds. */
    readonly mayComplete?: boolean
    readonly isOnlyContainer?: boolean
    readonly hasEnvFrom?: boolean
    /** What it calls while it serves the user's own request. */
    readonly calls?: readonly AssumedCall[]
  }
  /** 0: no limit. */
  readonly memoryLimitBytes: number
  readonly cpuLimitMillis: number
  readonly cpuRequestMillis?: number
  readonly stdin: boolean
  /** Standard input closes when the first attach session ends. */
  readonly stdinOnce?: boolean
  readonly tty: boolean
  /** The PID namespace; default: the container's own. */
  readonly pidNamespace?: 'pod' | 'node' | { readonly targetId: string }
  /** Capabilities to add to or drop from the defaults, such as `NET_ADMIN`; `ALL` means all. */
  readonly capabilities?: { readonly add?: readonly string[]; readonly drop?: readonly string[] }
  readonly privileged?: boolean
  readonly noNewPrivileges?: boolean
  /** It has the runtime's default seccomp profile or a local one. */
  readonly hasSeccompFilter?: boolean
  /** Only its volumes are writable. */
  readonly readonlyRootfs?: boolean
  /** Node-local security profiles: AppArmor by name, and seccomp by its file in the kubelet's directory. */
  readonly profiles?: {
    readonly appArmor?: string | undefined
    readonly seccomp?: string | undefined
    readonly privileged?: boolean | undefined
  }
  /** The restrictions from these profiles, once the runtime has read them. */
  readonly confinement?: {
    readonly appArmor?: string
    readonly deniedWrites: readonly string[]
    readonly mayExecute: boolean
    /** File operations, such as `mkdir`, that seccomp denies. */
    readonly deniedCalls?: readonly string[]
  }
  /** The user that its processes run as; default: the image's user. */
  readonly user?: { readonly uid?: number; readonly gid?: number; readonly groups?: readonly number[] }
  /** The image's /etc/group adds no supplementary groups. */
  readonly hasStrictGroups?: true
}

/** Beyond the CRI: a guess of a stand-in that could hide a mistake. */
export type StandInWarning = { readonly reason: `StandIn${string}`; readonly message: string }

/** The reason of the warning that a container fails because its backup tool is not simulated. */
export const noBackupReason = 'StandInNoBackup'

/** Has a log of warnings for each container, by its ID. The runtime appends, and the kubelet turns them into Events. */
export const standInWarningsDirectory = '/var/lib/containerd/stand-in-warnings/'

export type ContainerState = 'CONTAINER_CREATED' | 'CONTAINER_RUNNING' | 'CONTAINER_EXITED' | 'CONTAINER_UNKNOWN'
export type SandboxState = 'SANDBOX_READY' | 'SANDBOX_NOTREADY'

export type PodSandbox = {
  readonly id: string
  readonly state: SandboxState
  readonly config: PodSandboxConfig
  readonly createdAtMs: number
  /** '' for host network. */
  readonly ip: string
}

export type Container = {
  readonly id: string
  readonly sandboxId: string
  readonly config: ContainerConfig
  readonly imageRef: string
  readonly state: ContainerState
  /** Unix time in ms; 0: not yet. */
  readonly createdAtMs: number
  readonly startedAtMs: number
  readonly finishedAtMs: number
  readonly exitCode: number
  /** `Completed`, `Error`, `OOMKilled`, `StartError`… */
  readonly reason: string
  readonly message: string
  /** The scheme of its ID in a pod's status; default: `containerd`. */
  readonly runtime?: 'docker'
  /** The identity of its first process, once that has started. */
  readonly user?: ContainerUser
}

export type ContainerUser = {
  readonly uid: number
  readonly gid: number
  readonly supplementalGroups: readonly number[]
}

export type Image = {
  readonly id: string
  readonly repoTags: readonly string[]
  readonly repoDigests: readonly string[]
  readonly sizeBytes: number
  /** The image's configured user: a UID, or a name that only the image can resolve. Absent: root. */
  readonly uid?: number
  readonly username?: string
  /** Beyond the CRI: a stand-in runs in place of the image, or of the scripts that it is given. */
  readonly standIn?: 'image' | 'scripts'
}

export type ExecOverrides = {
  readonly env: Readonly<Record<string, string>>
  readonly workingDir: string
  readonly user: string
}

export type CriRequest =
  | { readonly type: 'Version' }
  | { readonly type: 'Status' }
  /** The node's pod CIDR, once the control plane has given it one: until then the network is not ready. */
  | { readonly type: 'UpdateRuntimeConfig'; readonly podCidr: string }
  /** Without a handler, the runtime's default is used. */
  | { readonly type: 'RunPodSandbox'; readonly config: PodSandboxConfig; readonly runtimeHandler?: string }
  | { readonly type: 'StopPodSandbox'; readonly sandboxId: string }
  | { readonly type: 'RemovePodSandbox'; readonly sandboxId: string }
  | { readonly type: 'ListPodSandbox' }
  | { readonly type: 'CreateContainer'; readonly sandboxId: string; readonly config: ContainerConfig }
  | { readonly type: 'StartContainer'; readonly containerId: string }
  | { readonly type: 'StopContainer'; readonly containerId: string; readonly timeoutSeconds: number }
  | { readonly type: 'RemoveContainer'; readonly containerId: string }
  | {
      readonly type: 'UpdateContainerResources'
      readonly containerId: string
      readonly memoryLimitBytes: number
      readonly cpuLimitMillis: number
      readonly cpuRequestMillis: number
    }
  | { readonly type: 'ListContainers'; readonly sandboxId?: string }
  | { readonly type: 'ContainerStatus'; readonly containerId: string }
  | { readonly type: 'ListContainerStats' }
  /** Beyond the CRI: a new Service expects these ports of a stand-in. */
  | {
      readonly type: 'ExpectPorts'
      readonly expectations?: ContainerConfig['expectations']
      readonly containerId: string
      readonly ports: readonly number[]
    }
  /** Beyond the CRI: a stand-in's calls have changed. */
  | { readonly type: 'ExpectCalls'; readonly containerId: string; readonly calls: readonly AssumedCall[] }
  /** The verbose part of the status of a container or sandbox. */
  | { readonly type: 'ProcessInfo'; readonly id: string }
  | {
      readonly type: 'ExecSync'
      readonly containerId: string
      readonly command: readonly string[]
      readonly timeoutSeconds: number
    }
  /** `sandbox` and `container` identify the pod and container that are waiting for the image. */
  | {
      readonly type: 'PullImage'
      readonly image: string
      /** `user:password` pairs in base64. Unlike the CRI: one call carries all that may apply. */
      readonly credentials?: readonly string[]
      readonly sandbox?: PodSandboxConfig
      readonly container?: string
    }
  | { readonly type: 'ImageStatus'; readonly image: string }
  | { readonly type: 'ListImages' }
  | { readonly type: 'RemoveImage'; readonly image: string }
  /** A stream with one event per container state change. Like GetContainerEvents. */
  | { readonly type: 'GetContainerEvents' }
  /** A stream of log lines. `sinceMs` is Unix time; 0: all. `tail` -1: all. */
  | {
      readonly type: 'ReadLogs'
      readonly containerId: string
      readonly follow: boolean
      readonly tail: number
      readonly sinceMs: number
    }
  /** A stream: output as events, input as uploads. */
  | {
      readonly type: 'Exec'
      readonly containerId: string
      readonly command: readonly string[]
      readonly tty: boolean
      readonly stdin: boolean
      /** Beyond the CRI, for `docker exec`: changes to the container's own settings. */
      readonly overrides?: ExecOverrides
    }
  /** A stream: the main process's output from now on, and its input as uploads. */
  | { readonly type: 'Attach'; readonly containerId: string; readonly tty: boolean; readonly stdin: boolean }

export type ContainerStats = {
  readonly containerId: string
  /** CPU time since the container started. */
  readonly usageCoreNanoSeconds: number
  readonly workingSetBytes: number
  /** The usage of its writable layer. */
  readonly writableLayer: { readonly usedBytes: number; readonly inodesUsed: number }
}

export type CriResponse =
  | { readonly type: 'Version'; readonly runtimeName: string; readonly runtimeVersion: string }
  | {
      readonly type: 'Status'
      readonly runtimeReady: boolean
      readonly networkReady: boolean
      readonly cgroupDriver?: 'systemd' | 'cgroupfs'
      readonly sandboxImage?: string
      readonly runtimeHandlers?: readonly string[]
    }
  | {
      readonly type: 'ProcessInfo'
      readonly pid: number
      readonly cgroup: string
      readonly namespaces: Readonly<Record<string, number | undefined>>
      readonly argv: readonly string[]
    }
  /** Unlike the real CRI, the response includes the IP: '' for host network. */
  | { readonly type: 'RunPodSandbox'; readonly sandboxId: string; readonly ip: string }
  | { readonly type: 'ListPodSandbox'; readonly items: readonly PodSandbox[] }
  | { readonly type: 'CreateContainer'; readonly containerId: string }
  | { readonly type: 'ListContainers'; readonly containers: readonly Container[] }
  | { readonly type: 'ContainerStatus'; readonly container: Container }
  | { readonly type: 'ListContainerStats'; readonly stats: readonly ContainerStats[] }
  | { readonly type: 'ExecSync'; readonly stdout: string; readonly stderr: string; readonly exitCode: number }
  | { readonly type: 'PullImage'; readonly imageRef: string }
  | { readonly type: 'ImageStatus'; readonly image: Image | undefined }
  | { readonly type: 'ListImages'; readonly images: readonly Image[] }
  | { readonly type: 'OK' }
  /** A gRPC status: `NotFound`, `DeadlineExceeded`, `Unknown`, with containerd's text. */
  | { readonly type: 'error'; readonly code: string; readonly message: string }

export type LogLine = {
  readonly type: 'log'
  readonly atMs: number
  readonly stream: 'stdout' | 'stderr'
  readonly text: string
}

export type CriEvent =
  | {
      readonly type: 'container'
      /** The sandbox's own id when it is the sandbox that changed. */
      readonly containerId: string
      readonly sandboxId: string
      readonly change: 'created' | 'started' | 'stopped' | 'deleted'
      /** The pod as it is after the change; undefined when its sandbox is gone. */
      readonly sandbox: PodSandbox | undefined
      readonly containers: readonly Container[]
    }
  | LogLine
  /** `isUnsupported`: the text has a message that the process recorded as unsupported, and the client records too. */
  | {
      readonly type: 'output'
      readonly stream: 'stdout' | 'stderr'
      readonly text: string
      readonly isUnsupported?: true
      readonly notice?: string
    }
  | { readonly type: 'exit'; readonly notice?: string; readonly code: number }

export type Cri = {
  readonly name: 'cri'
  readonly request: CriRequest
  readonly response: CriResponse
  readonly event: CriEvent
  readonly upload: { readonly text: string }
}
