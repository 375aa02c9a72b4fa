// The home directory for the editor's tree. Like `readDiskFile`, it reads inodes, so it is no use of a draft. It follows no link.

import { utf8Bytes } from '../../apimachinery/utf8.ts'
import { isVagrantExample } from '../../cluster/install-vagrant.ts'
import type { ExportedFile, FileAddress, FileListing, ListedFile, ListingQuery } from '../../contract/files.ts'
import type { Inode } from '../../os/fs/inode.ts'
import type { Simulation } from '../../simulation/simulation.ts'
import { userFileSystem } from './user-file-system.ts'

const maxExportedBytes = 64 * 2 ** 20
const typeBits = { file: 0o100000, directory: 0o40000, symlink: 0o120000, device: 0o20000 }

/** `changeCount` covers what the disk's counters miss, such as a new mode. */
export function listFiles(
  simulation: Simulation,
  { machine, unfolded, knownVersion }: ListingQuery,
  changeCount: number,
): FileListing | undefined {
  const fs = userFileSystem(simulation, machine)
  const version = [fs?.storage.revision, fs?.storage.unlinkCount, changeCount].join()
  if (version === knownVersion) return undefined
  const wanted = new Set(unfolded)
  const directories = new Map<string, readonly ListedFile[] | 'unreadable'>()
  const visit = (directory: Inode | undefined, path: string): void => {
    if (!fs || !directory?.permits(fs.credentials, 5)) return void directories.set(path, 'unreadable')
    const files = directory.names().map((name): ListedFile => {
      const inode = directory.peek(name)
      const isDirectory = inode?.type === 'directory'
      if (isDirectory && wanted.has(join(path, name))) visit(inode, join(path, name))
      return { name, isDirectory, isQuiet: name.startsWith('.') || (path === '' && isPreset(directory, name)) }
    })
    directories.set(path, files)
  }
  visit(fs?.tryLocate('.')?.inode, '')
  return { version, directories }
}

export function exportFiles(simulation: Simulation, { name, machine }: FileAddress): ExportedFile[] {
  const fs = userFileSystem(simulation, machine)
  let remainingBytes = maxExportedBytes
  const visit = (inode: Inode | undefined, path: string): ExportedFile[] => {
    if (!fs || !inode) return []
    const file = { name: path, mode: typeBits[inode.type] | inode.mode }
    if (inode.driver || !inode.permits(fs.credentials, inode.type === 'directory' ? 5 : 4)) return [file]
    if (inode.type === 'directory') {
      // A simulated repository means nothing to the real git.
      const names = inode
        .names()
        .filter((one) => one !== '.git' && (path !== '' || one === 'etcd-pki' || isUsers(inode, one)))
      const below = names.sort().flatMap((one) => visit(inode.peek(one), join(path, one)))
      // The user may have put files of their own beside the cluster's certificates.
      if (path === 'etcd-pki' && name === '')
        return below.filter((one) => !/\/(ca\.crt|healthcheck-client\.\w+)$/.test(one.name))
      return path === '' ? below : [{ ...file, name: `${path}/`, content: new Uint8Array() }, ...below]
    }
    const bytes = utf8Bytes(inode.text)
    if (bytes.length + inode.paddingBytes > remainingBytes) return [file]
    const content = new Uint8Array(bytes.length + inode.paddingBytes)
    content.set(bytes)
    remainingBytes -= content.length
    return [{ ...file, content }]
  }
  return visit(fs?.tryLocate(name || '.')?.inode, name)
}

/** Whether the machine came with this entry of its home directory. */
function isPreset(home: Inode, name: string): boolean {
  return name === 'etcd-pki' || home.lower?.peek(name) !== undefined || isVagrantExample(name, home.peek(name)?.data)
}

/** Tools keep their settings and credentials in hidden entries. A file such as `.env` is the user's. */
function isUsers(home: Inode, name: string): boolean {
  const ofTools = home.peek(name)?.type === 'directory' ? /^\./ : /^\.(\w+_history|netrc|git-credentials)$/
  return !ofTools.test(name) && !isPreset(home, name)
}

function join(directory: string, name: string): string {
  return directory === '' ? name : `${directory}/${name}`
}
