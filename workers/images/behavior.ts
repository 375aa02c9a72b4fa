// The simulated behavior of an image's executables.
import type { FileSystem } from '../os/fs/file-system.ts'
import type { ImageFiles } from '../os/fs/image.ts'
import type { Distribution } from '../os/packages/system-image.ts'
import type { ContainerConfig, PodSandboxConfig, StandInWarning } from '../protocols/cri.ts'
import type { Host, Meter, Program } from '../simulation/host.ts'

/** The container that a program runs in. */
export type ContainerContext = {
  readonly sandbox: PodSandboxConfig
  readonly config: ContainerConfig
  readonly imageLabels: Readonly<Record<string, string>>
  /** Set while a stand-in is the container's program. Its exec probes then pass, and `listen` gets the ports of new Services. */
  standIn: { readonly isReady: boolean; listen?(ports: readonly number[]): void } | undefined
  /** Reports a stand-in's guess once, in the container's log and as a Warning Event of its pod. */
  warn(reason: StandInWarning['reason'], message: string): void
  /** Writes to the container's log, whatever a script has redirected. */
  log(stream: 'stdout' | 'stderr', text: string): void
  /** The latest write to the container's log. */
  readonly lastOutput?: string | undefined
  /** Whether the process comes from an exec, and not from the container's own command. */
  isExec(host: Host): boolean
  /** `docker.io/library/nginx:1.29`. */
  readonly image: string
  /** Ports that the pod declares for the container. */
  readonly ports: readonly number[]
  /** The TCP ports of a built image's EXPOSE instructions. */
  exposedPorts?: readonly number[]
  readonly uid: number
  /** For reading at startup. Unlike `host.fs`, it does not make the runtime build the container's root. */
  readonly readOnlyFiles: FileSystem
  /** The path of the mount because of which the container lacks a file that its image has. */
  mountHiding?(file: string): string | undefined
  /** For writing at startup. If the root is not built yet, the change cannot be denied and waits until then. */
  changeFiles(change: (fs: FileSystem) => void): void
  /** Reports the program's current memory usage; above the limit the kernel kills the container. */
  chargeMemory(bytes: number): void
  chargeCpu(millis: number): void
  readonly meter?: Meter | undefined
}

/** Makes the program for `argv` (the command itself first). */
export type Behavior = (argv: readonly string[], context: ContainerContext) => Program

/** Which everyday commands an image has: those of busybox, those of a Debian with or (`debian-base`) without curl, or none at all. */
type Userland = 'busybox' | 'debian' | 'debian-base' | 'none'

export type ImageBehavior = {
  readonly repositories: readonly string[]
  readonly userland: Userland
  /** Programs by their file name: `nginx`. */
  readonly commands: Readonly<Record<string, Behavior>>
  /** Where those programs are installed; default: /usr/local/bin. */
  readonly binDirectory?: string
  /** Programs of the catalog that it has beyond its userland. */
  readonly tools?: readonly string[]
  /** Those that it also has unless its tag says `slim` or `alpine`. */
  readonly fullVariantTools?: readonly string[]
  readonly distribution?: Distribution
  readonly files?: ImageFiles
  /** Files that depend on the image's version. */
  versionedFiles?(version: string): ImageFiles
  /** What the published image adds or lacks. See version.ts for `known`. Images that 1.0.0 or an earlier release pulled do not get it. */
  forVersion?(known: string, isAlpine: boolean): { readonly files?: ImageFiles; readonly lacks?: string }
  /** What its Dockerfile installs or copies besides the server. */
  readonly installed?: {
    /** Programs of the catalog. */
    readonly tools?: readonly string[]
    /** Programs without a model, separated by spaces. */
    readonly unmodeled?: string
    readonly files?: ImageFiles
    /** The programs behind the executables in `files`. */
    readonly commands?: Readonly<Record<string, Behavior>>
  }
  /** `image`: any command that it lacks is a stand-in. `scripts`: only a script that cannot run is. */
  readonly standIn?: 'image' | 'scripts'
  /** The model covers only these tags, and runs a stand-in for the others. */
  readonly modeledTags?: readonly string[]
  /** The container's idle memory usage. */
  readonly memoryBytes: number
  readonly idleCpuMillis?: number
  /** CPU time per request. */
  readonly requestCpuMs?: number
}
