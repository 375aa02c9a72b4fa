// Entrypoint scripts of official images: they prepare something and then run the command they are given.
import { attempt, ErrnoError } from '../os/fs/errno.ts'
import { binary } from '../os/fs/executable.ts'
import type { FileSystem } from '../os/fs/file-system.ts'
import type { ImageFiles } from '../os/fs/image.ts'
import { systemGroups, systemUsers } from '../os/fs/skeleton.ts'
import { findUser } from '../os/users/accounts.ts'
import type { Host, StartOptions } from '../simulation/host.ts'
import type { Behavior, ContainerContext } from './behavior.ts'
import { unmodeledProgram } from './real-programs.ts'
import { knownVersion } from './version.ts'

/** The user and group of the server in the official database images. */
const serverId = 999

/** The entrypoint's former path. In the real images, it is a symbolic link. */
export const entrypointLink: ImageFiles = { '/entrypoint.sh': { text: binary('docker-entrypoint.sh'), mode: 0o755 } }

/** `docker-entrypoint.sh COMMAND …`: runs the command. */
export const runCommandLine: Behavior = (argv) => (host) => execCommandLine(host, argv)

/** Replaces the process with the command that follows `argv[0]`. */
export async function execCommandLine(host: Host, argv: readonly string[], options?: StartOptions): Promise<number> {
  const running = attempt(() => host.processes.replace(argv.slice(1), options))
  if (!(running instanceof ErrnoError)) return running
  host.stdio.error(
    `${argv[0]}: line 12: exec: ${argv[1] ?? ''}: ${running.code === 'ENOENT' ? 'not found' : running.message}\n`,
  )
  return running.code === 'ENOENT' ? 127 : 126
}

/**
 * Like the scripts of the database images: a command line that starts with an option is the server's. With a data
 * directory, root hands that to the server's account and runs the server as that account.
 */
export function serverEntrypoint(
  server: string,
  dataDirectory?: (host: Host, argv: readonly string[], context: ContainerContext) => string,
  fileVariables: readonly string[] = [],
): Behavior {
  return ([script = '', ...words], context) =>
    (host) => {
      const argv = [script, ...(/^-|\.conf$/.test(words[0] ?? '') ? [server] : []), ...words]
      if (!dataDirectory || argv[1] !== server || host.fs.credentials.uid !== 0) return execCommandLine(host, argv)
      const { fs } = host
      // Without CAP_CHOWN, the server stays root.
      if (!fs.can('CHOWN')) return execCommandLine(host, argv)
      const id = serverUser(host, context)
      attempt(() => {
        fs.mkdir(dataDirectory(host, argv, context), { recursive: true })
        chownTree(fs, dataDirectory(host, argv, context), id)
      })
      return execCommandLine(host, argv, {
        env: withFileVariables(host, fileVariables),
        fs: fs.with({ credentials: { ...fs.credentials, uid: id, gid: id, groups: [] } }),
      })
    }
}

/** Only PostgreSQL's user differs between the variants of an image. */
export function serverUser({ fs }: Host, context: ContainerContext): number {
  return (knownVersion(context) !== undefined && findUser(fs, 'postgres')?.uid) || serverId
}

/** Replaces each `NAME_FILE` with `NAME` while the script is still root, because the server's user may not be able to read the file. */
function withFileVariables(host: Host, names: readonly string[]): Host['env'] {
  const env = { ...host.env }
  for (const name of names) {
    const path = env[`${name}_FILE`]
    const content = path ? host.fs.tryRead(path) : undefined
    if (content === undefined) continue
    env[name] ||= content.trimEnd()
    delete env[`${name}_FILE`]
  }
  return env
}

function chownTree(fs: FileSystem, path: string, id: number): void {
  const { type, uid } = fs.lstat(path)
  if (type !== 'symlink' && uid !== id) attempt(() => fs.chown(path, id, id))
  if (type === 'directory') for (const name of fs.tryReaddir(path)) chownTree(fs, `${path}/${name}`, id)
}

export function serverAccount(name: string, home: string, id: number = serverId): ImageFiles {
  return {
    '/etc/passwd': `${systemUsers}${name}:x:${id}:${id}::${home}:/bin/sh\n`,
    '/etc/group': `${systemGroups}${name}:x:${id}:\n`,
  }
}

/** A program whose code is loaded when it first runs. */
export function lazyProgram(load: () => Promise<Behavior>): Behavior {
  return (argv, context) => async (host) => (await host.load(load))(argv, context)(host)
}

/** Programs of the real image that have no model. They fail and say so. */
export function unsupportedPrograms(names: string): Record<string, Behavior> {
  return Object.fromEntries(names.split(' ').map((name) => [name, unmodeledProgram]))
}

export const serverDataDirectory = { uid: serverId, gid: serverId, mode: 0o1777 }
