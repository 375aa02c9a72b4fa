// What is in an image: its programs, its files, the memory that it takes. containerd fetches this when it first runs a
// container that is no part of the cluster itself.
import { memoize } from '../../apimachinery/memoize.ts'
import { writeProblem } from './confinement.ts'
import type { RunningContainer } from './container.ts'
import { lastSegment } from './container-program.ts'
import type { StoredImage } from './image-store.ts'
import type { Behaviour, ContainerContext } from './images/behaviour.ts'
import { serveDeclaredPorts } from './images/generic.ts'
import { behaviourOf } from './images/images.ts'
import { processFile } from './process-status.ts'
import { processesSeenBy, signalFrom } from './process-table.ts'
import { findCommand } from './shell/commands.ts'

/** The behaviour behind a command in a container of this image; undefined: there is no such file. */
export function findBehaviour(image: StoredImage, command: string): Behaviour | undefined {
  const { commands, userland } = behaviourOf(image.repository)
  const name = lastSegment(command)
  if (Object.hasOwn(commands, name)) return commands[name]
  const everyday = userland === 'none' ? undefined : findCommand(name, userland)
  if (everyday) return everyday
  return isUnknown(image) && !looksMistyped(command) ? serveDeclaredPorts : undefined
}

const fromKubelet = /kubernetes\.io~(configmap|secret|projected|downward-api)\//

/**
 * Who a file belongs to is not written down: what the image and the kubelet bring is root's, and the rest is taken to be the
 * container's own. A volume may have a group for all that is in it.
 */
export function ownerOf({ user, value }: RunningContainer, path: string): { uid: number; gid: number } {
  const mount = value.config.mounts.find(({ containerPath }) => `${path}/`.startsWith(`${containerPath}/`))
  const isOthers = !mount || mount.containerPath === path || mount.readonly || fromKubelet.test(mount.hostPath)
  const { uid, gid } = isOthers ? { uid: 0, gid: 0 } : user
  return { uid, gid: mount?.group ?? gid }
}

const usualRequestCpuMs = 0.3

/** What a container of this image uses when it is idle, and for each request. */
export function needsOf(image: StoredImage): { memoryBytes: number; idleCpuMillis: number; requestCpuMs: number } {
  const { memoryBytes, idleCpuMillis = 0, requestCpuMs = usualRequestCpuMs } = behaviourOf(image.repository)
  return { memoryBytes, idleCpuMillis, requestCpuMs }
}

export { withMachineParts } from './confinement.ts'
export { CpuAccount } from './cpu-account.ts'

const pathsIn = memoize(({ files = {} }: ReturnType<typeof behaviourOf>) => Object.keys(files))

/** The paths of all files that the image brings. */
export function pathsOf(image: StoredImage): readonly string[] {
  return pathsIn(behaviourOf(image.repository))
}

/** A file that the image brings. */
export function fileOf(image: StoredImage, path: string): string | undefined {
  const files = behaviourOf(image.repository).files ?? {}
  return Object.hasOwn(files, path) ? files[path] : undefined
}

/** An image without a behaviour: nobody can say which files it has, so its own programs are taken to be there. */
function isUnknown(image: StoredImage): boolean {
  return behaviourOf(image.repository).repositories.length === 0
}

/** A bare word that is neither a known command nor a path: in an unknown image, most likely a program of its own. */
function looksMistyped(command: string): boolean {
  return command.trim() === '' || /\s/.test(command)
}

/** What a program of the image sees of its container. */
export function contextOf(
  container: RunningContainer,
  { isInit, stdin, tty }: Pick<ContainerContext, 'isInit' | 'stdin' | 'tty'>,
): ContainerContext {
  const { image, sandbox } = container
  const { config } = container.value
  return {
    isInit,
    stdin,
    tty,
    sandbox: sandbox.config,
    image: image.repoTags[0] ?? image.repository,
    ports: config.ports.filter((port) => port.protocol === 'TCP').map((port) => port.containerPort),
    workingDir: config.workingDir || image.config.WorkingDir || '/',
    memoryLimitBytes: config.memoryLimitBytes,
    streams: undefined,
    refusesWrite: (path) => writeProblem(config, path),
    mountedFolders: () => config.mounts.filter(({ isFile }) => !isFile).map(({ containerPath }) => containerPath),
    paths: () => pathsOf(image),
    file: (path) => processFile(container, path) ?? container.runtimeFile(path) ?? fileOf(image, path),
    find: (command) => findBehaviour(image, command),
    user: container.user,
    ownerOf: (path) => ownerOf(container, path),
    processes: () => processesSeenBy(container),
    signal: (pid, name) => signalFrom(container, pid, name),
    chargeMemory: (bytes) => container.chargeMemory(bytes),
    chargeCpu: (millis) => container.chargeCpu(millis),
  }
}
