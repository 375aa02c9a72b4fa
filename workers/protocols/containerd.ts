// containerd's own API, which ctr, nerdctl and dockerd call. It shares a socket and a transport with the CRI.
// Unlike Docker: dockerd serves this API too, in place of the Engine API.
import type { ContainerConfig, CriEvent, CriRequest, CriResponse, Image, PodSandboxConfig } from './cri.ts'

/** The config part of an OCI image configuration. */
export type ImageConfig = {
  readonly Entrypoint?: readonly string[]
  readonly Cmd?: readonly string[]
  readonly Env?: readonly string[]
  readonly WorkingDir?: string
  readonly User?: string
  readonly ExposedPorts?: Readonly<Record<string, unknown>>
  readonly Labels?: Readonly<Record<string, string>>
}

/** `repository` is where it was pulled from, which selects its behavior whatever it is tagged as. */
export type StoredImage = Image & { readonly repository: string; readonly config: ImageConfig }

export type PortBinding = {
  readonly hostIp: string
  /** 0 in a request: any free port. */
  readonly hostPort: number
  readonly containerPort: number
  readonly protocol: 'tcp' | 'udp'
}

/** A container that belongs to no pod. */
export type ContainerSpec = {
  readonly id: string
  readonly name: string
  readonly config: ContainerConfig
  readonly hostname: string
  readonly network: 'bridge' | 'host' | 'none'
  readonly ports: readonly PortBinding[]
  readonly restart: 'no' | 'always' | 'unless-stopped' | 'on-failure'
  /** For `on-failure`; 0: no limit. */
  readonly maxRestarts: number
  readonly autoRemove: boolean
}

export type ContainerInfo = Pick<ContainerSpec, 'id' | 'name' | 'config' | 'hostname' | 'ports' | 'restart'> & {
  readonly network: ContainerSpec['network'] | `container:${string}`
  readonly imageId: string
  /** The image's full name. */
  readonly image: string
  readonly argv: readonly string[]
  readonly env: readonly string[]
  readonly status: 'created' | 'running' | 'paused' | 'restarting' | 'stopped'
  /** A task is a started container's process. It remains after its exit until it is deleted. */
  readonly hasTask: boolean
  /** Of the task's first process, also after its exit. */
  readonly pid: number
  readonly exposedPorts: readonly string[]
  /** Of its processes on the machine, the first process first. */
  readonly pids: readonly number[]
  readonly ip: string
  readonly createdAtMs: number
  readonly startedAtMs: number
  readonly finishedAtMs: number
  readonly exitCode: number
  readonly oomKilled: boolean
  readonly restartCount: number
  readonly cpuUsedMs: number
  readonly memoryBytes: number
  /** Set if the CRI created it. The sandbox's own container is the pause container. */
  readonly pod?: PodSandboxConfig['metadata'] & { readonly isSandbox: boolean }
}

export type ServerInfo = {
  readonly version: string
  readonly isCriEnabled: boolean
  readonly cgroupDriver: string
  /** Added by dockerd. */
  readonly docker?: { readonly version: string; readonly cgroupDriver: string; readonly liveRestore: boolean }
}

export type ContainerdCall =
  | { readonly type: 'Server.Info' }
  | { readonly type: 'Namespaces.List' | 'Namespaces.Create' | 'Namespaces.Delete' }
  | { readonly type: 'Images.List' }
  | { readonly type: 'Images.Pull'; readonly image: string }
  /** Adds the image under its names, which other images lose. */
  | { readonly type: 'Images.Put'; readonly image: StoredImage }
  /** By name, it removes that name, and the image with its last tag. */
  | { readonly type: 'Images.Delete'; readonly image: string }
  | { readonly type: 'Containers.List' }
  | { readonly type: 'Containers.Create'; readonly spec: ContainerSpec }
  /** Starts those whose restart policy asks for it. */
  | { readonly type: 'Containers.Restore' }
  | { readonly type: 'Tasks.StopAll' }
  | { readonly type: 'Containers.Delete' | 'Tasks.Pause' | 'Tasks.Resume' | 'Tasks.Delete'; readonly id: string }
  /** With `attach`, a stream like the CRI's Attach that ends with the exit code. */
  | { readonly type: 'Tasks.Start'; readonly id: string; readonly attach?: { readonly stdin: boolean } }
  | { readonly type: 'Tasks.Kill'; readonly id: string; readonly signal: string }
  | { readonly type: 'Tasks.Stop'; readonly id: string; readonly timeoutSeconds: number }
  /** Streams, for any container of the namespace. */
  | Extract<CriRequest, { readonly type: 'Exec' | 'Attach' | 'ReadLogs' }>
  /** A CRI call that dockershim makes through dockerd. */
  | { readonly type: 'Pods'; readonly call: CriRequest }

export type ContainerdRequest = ContainerdCall & {
  readonly namespace: string
  /** Added by dockerd. */
  readonly cgroupDriver?: 'systemd' | 'cgroupfs'
}

export type ContainerdResponse =
  | { readonly type: 'Server.Info'; readonly info: ServerInfo }
  | { readonly type: 'Namespaces.List'; readonly names: readonly string[] }
  | { readonly type: 'Images.List'; readonly images: readonly StoredImage[] }
  | { readonly type: 'Images.Pull'; readonly image: StoredImage; readonly isNew: boolean }
  | { readonly type: 'Containers.List'; readonly containers: readonly ContainerInfo[] }
  | CriResponse

export type Containerd = {
  readonly name: 'cri'
  readonly request: ContainerdRequest | CriRequest
  readonly response: ContainerdResponse
  readonly event: CriEvent
  readonly upload: { readonly text: string }
}
