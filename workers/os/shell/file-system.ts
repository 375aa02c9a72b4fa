// Directories over the machine's disk, which knows files only: a directory is there when something is in it, or when it
// was made, which a file with a name ending in a slash remembers.
import type { HostDisk } from '../../simulation/host.ts'

const rootHome = '/root'
/** Directories of any Debian, whether something is in them or not. */
const standardFolders: readonly string[] = [
  '/etc',
  '/home',
  '/mnt',
  '/opt',
  '/root',
  '/srv',
  '/tmp',
  '/usr',
  '/usr/local',
  '/usr/local/bin',
  '/var',
  '/var/lib',
  '/var/log',
]

export class FileSystem {
  readonly #disk: HostDisk
  readonly home: string
  folder: string
  /** While `sudo` runs a command: it may write anywhere. */
  isRoot: boolean

  constructor(disk: HostDisk, home: string, folder = home) {
    this.#disk = disk
    this.home = home
    this.folder = folder
    this.isRoot = home === rootHome
  }

  /** The same files, with a working directory of their own. */
  fork(): FileSystem {
    const copy = new FileSystem(this.#disk, this.home, this.folder)
    copy.isRoot = this.isRoot
    return copy
  }

  /** The absolute path of what was typed. */
  resolve(path: string): string {
    const parts: string[] = []
    for (const part of (path.startsWith('/') ? path : `${this.folder}/${path}`).split('/')) {
      if (part === '..') parts.pop()
      else if (part !== '' && part !== '.') parts.push(part)
    }
    return `/${parts.join('/')}`
  }

  read(path: string): string | undefined {
    return this.#disk.readText(this.resolve(path))
  }

  isFile(path: string): boolean {
    return this.#disk.has(this.resolve(path))
  }

  isFolder(path: string): boolean {
    const absolute = this.resolve(path)
    if (absolute === '/' || absolute === this.home || standardFolders.includes(absolute)) return true
    return this.#disk.fs.tryStat(absolute)?.type === 'directory' || this.#disk.list(`${absolute}/`).length > 0
  }

  /** Writes a file; the reason when that is impossible. */
  write(path: string, text: string, append: boolean): string | undefined {
    const absolute = this.resolve(path)
    const problem = path.endsWith('/') ? 'Is a directory' : this.#problemAt(absolute)
    if (problem !== undefined) return problem
    this.#disk.write(absolute, append ? (this.#disk.readText(absolute) ?? '') + text : text)
    return undefined
  }

  /** Copies a file of any kind; the reason when that is impossible. */
  copy(source: string, target: string): string | undefined {
    const absolute = this.resolve(target)
    const problem = this.#problemAt(absolute)
    if (problem !== undefined) return problem
    this.#disk.writeLog(absolute, this.#disk.readLog(this.resolve(source)))
    return undefined
  }

  /** Copies all that is in a directory. */
  copyFolder(source: string, target: string): string | undefined {
    const [from, to] = [`${this.resolve(source)}/`, `${this.resolve(target)}/`]
    if (!this.mayWrite(to)) return 'Permission denied'
    for (const file of this.#disk.list(from))
      this.#disk.writeLog(to + file.slice(from.length), this.#disk.readLog(file))
    return undefined
  }

  #problemAt(absolute: string): string | undefined {
    if (this.isFolder(absolute)) return 'Is a directory'
    const parent = absolute.slice(0, absolute.lastIndexOf('/')) || '/'
    if (!this.isFolder(parent)) return this.isFile(parent) ? 'Not a directory' : 'No such file or directory'
    return this.mayWrite(absolute) ? undefined : 'Permission denied'
  }

  /** root may write anywhere, others at home. */
  mayWrite(absolute: string): boolean {
    return this.isRoot || absolute.startsWith(`${this.home}/`) || absolute.startsWith('/tmp/')
  }

  makeFolder(path: string): undefined {
    this.#disk.write(`${this.resolve(path)}/`, '')
  }

  /** A directory stays when its last file is gone. */
  removeFile(path: string): void {
    const absolute = this.resolve(path)
    const folder = absolute.slice(0, absolute.lastIndexOf('/') + 1)
    this.#disk.remove(absolute)
    if (this.#disk.list(folder).length === 0) this.#disk.write(folder, '')
  }

  removeFolder(path: string): void {
    this.#disk.remove(this.resolve(path))
  }

  /** Names in a directory, sorted; directories end with a slash. */
  list(path: string): string[] {
    const prefix = this.resolve(path) === '/' ? '/' : `${this.resolve(path)}/`
    const names = new Set<string>()
    for (const file of this.#disk.list(prefix)) {
      const rest = file.slice(prefix.length)
      const slash = rest.indexOf('/')
      if (rest !== '') names.add(slash < 0 ? rest : rest.slice(0, slash + 1))
    }
    for (const name of this.#disk.fs.tryReaddir(prefix)) if (this.isFolder(prefix + name)) names.add(`${name}/`)
    for (const folder of standardFolders)
      if (folder.startsWith(prefix) && !folder.includes('/', prefix.length))
        names.add(`${folder.slice(prefix.length)}/`)
    return [...names].sort()
  }
}
