// The synchronous file operations, from which the other two forms are derived.
import type { FileStatus, SystemFailure } from '../../workers/programs/system-calls.ts'
import { toBytes, toText } from '../core/natives.ts'
import { call, invalidType, unsupported } from '../core/system.ts'

export type Path = string | URL | Buffer | number
export type Options = {
  readonly encoding?: BufferEncoding | undefined
  readonly flag?: string | undefined
  readonly mode?: number
  readonly recursive?: boolean
  readonly force?: boolean
  readonly withFileTypes?: boolean
  readonly throwIfNoEntry?: boolean
}

/** libuv's words, where they differ from the C library's. */
const descriptions: Readonly<Record<string, string>> = {
  EEXIST: 'file already exists',
  EISDIR: 'illegal operation on a directory',
}

export class Dirent {
  readonly #type: string

  constructor(type: string, fields: object) {
    this.#type = type
    Object.assign(this, fields)
  }

  isFile(): boolean {
    return this.#type === 'file'
  }

  isDirectory(): boolean {
    return this.#type === 'directory'
  }

  isSymbolicLink(): boolean {
    return this.#type === 'symlink'
  }
}

export class Stats extends Dirent {
  constructor({ type, mode, ...rest }: FileStatus) {
    // Only the modification time is stored.
    const times = ['atime', 'mtime', 'ctime', 'birthtime'].flatMap((name) => [
      [name, new Date(rest.mtimeMs)],
      [`${name}Ms`, rest.mtimeMs],
    ])
    super(type, {
      ...rest,
      ...Object.fromEntries(times),
      mode: mode | (type === 'directory' ? 0o40000 : type === 'symlink' ? 0o120000 : 0o100000),
    })
  }
}

export function optionsOf<T extends Options>(given?: T | BufferEncoding | null): Partial<T> {
  return (typeof given === 'string' ? { encoding: given } : (given ?? {})) as Partial<T>
}

export function pathOf(path: Path): string {
  if (typeof path === 'string') return path
  if (typeof path === 'number') return unsupported('A file descriptor')
  if (!path) throw invalidType('path', 'string or an instance of Buffer or URL', path)
  return 'pathname' in path ? decodeURIComponent(path.pathname) : `${path}`
}

/** Words a failure as Node.js does. */
function operation<Args extends unknown[], T>(
  syscall: string,
  run: (path: string, ...args: Args) => T,
): (path: Path, ...args: Args) => T {
  return (given, ...args) => {
    const path = pathOf(given)
    try {
      return run(path, ...args)
    } catch (error) {
      const { code, errno, message } = error as SystemFailure
      if (!errno) throw error
      throw Object.assign(new Error(`${code}: ${descriptions[code] ?? message.toLowerCase()}, ${syscall} '${path}'`), {
        errno,
        code,
        syscall,
        path,
      })
    }
  }
}

const writer = (
  usualFlag: string,
): ((path: Path, data: string | Uint8Array, options?: Options | BufferEncoding) => void) =>
  operation('open', (path, data: string | Uint8Array, options?: Options | BufferEncoding) => {
    const { encoding, flag = usualFlag, mode = 0o666 } = optionsOf(options)
    if (typeof data !== 'string' && !ArrayBuffer.isView(data))
      throw invalidType('data', 'string or an instance of Buffer, TypedArray, or DataView', data)
    const text = toText(typeof data === 'string' && encoding ? Buffer.from(data, encoding) : data)
    if (/^\/dev\/std(out|err)$/.test(path)) return call('write', path.endsWith('out') ? 1 : 2, text)
    if (flag.includes('x') && call('fileType', path)) throw Object.assign(new Error(), { code: 'EEXIST', errno: -17 })
    call(flag.startsWith('a') ? 'appendFile' : 'writeFile', path, text, mode)
  })

const status = (name: 'stat' | 'lstat'): ((path: Path, options?: Options) => Stats | undefined) =>
  operation(name, (path, options?: Options) =>
    options?.throwIfNoEntry === false && !call('fileType', path) ? undefined : new Stats(call(name, path)),
  )

function list(parentPath: string, options: Options = {}, prefix = ''): (string | Dirent)[] {
  const names = call('readdir', parentPath)
  const typeOf = (name: string): string => call('lstat', `${parentPath}/${name}`).type
  const directories = options.recursive ? names.filter((name) => typeOf(name) === 'directory') : []
  return [
    ...names.map((name) => (options.withFileTypes ? new Dirent(typeOf(name), { name, parentPath }) : prefix + name)),
    ...directories.flatMap((name) => list(`${parentPath}/${name}`, options, `${prefix}${name}/`)),
  ]
}

export const operations = {
  readFile: operation('open', (path, options?: Options | BufferEncoding): string | Buffer => {
    if (path === '/dev/stdin') unsupported('Reading /dev/stdin as a file')
    const bytes = Buffer.from(toBytes(call('readFile', path)))
    const { encoding } = optionsOf(options)
    return encoding ? bytes.toString(encoding) : bytes
  }),
  writeFile: writer('w'),
  appendFile: writer('a'),
  stat: status('stat'),
  lstat: status('lstat'),
  access: operation('access', (path, mode: number = 0) =>
    call('access', path, [...'xwr'].filter((_, bit) => mode & (1 << bit)).join('')),
  ),
  readdir: operation('scandir', (path, options?: Options) => list(path, optionsOf(options))),
  realpath: operation('lstat', (path) => call('realpath', path)),
  readlink: operation('readlink', (path) => call('readlink', path)),
  mkdir: operation('mkdir', (path, options?: Options | number) => {
    const { recursive = false, mode = 0o777 } = typeof options === 'number' ? { mode: options } : optionsOf(options)
    call(recursive ? 'mkdirAll' : 'mkdir', path, mode)
  }),
  mkdtemp: operation('mkdtemp', (prefix) => {
    const path = prefix + call('random', 3)
    call('mkdir', path, 0o700)
    return path
  }),
  rmdir: operation('rmdir', (path, options?: Options) => call(options?.recursive ? 'removeAll' : 'rmdir', path)),
  rm: operation('lstat', (path, options?: Options) => {
    if (!options?.force) call('lstat', path)
    call(!options?.recursive && call('fileType', path) === 'directory' ? 'unlink' : 'removeAll', path)
  }),
  unlink: operation('unlink', (path) => call('unlink', path)),
  rename: operation('rename', (path, to: Path) => call('rename', path, pathOf(to))),
  copyFile: operation('copyfile', (path, to: Path) =>
    call('writeFile', pathOf(to), call('readFile', path), call('stat', path).mode),
  ),
  symlink: operation('symlink', (target, path: Path) => call('symlink', target, pathOf(path))),
  chmod: operation('chmod', (path, mode: number | string) =>
    call('chmod', path, typeof mode === 'string' ? Number.parseInt(mode, 8) : mode),
  ),
}
