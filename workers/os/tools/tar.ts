// tar: packs and unpacks, alone or through gzip. `kubectl cp` lives by the one in the container.
import { readTar, type TarEntry, writeTar } from '../../lib/tar.ts'
import { packed, unpacked } from './gzip.ts'
import { allText, type ToolIo, ToolProblem } from './tool.ts'

/** The files around it. */
export type TarIo = ToolIo & {
  isFolder(path: string): boolean
  /** Names in a folder, sorted; folders end with a slash. */
  listFolder(path: string): readonly string[]
  /** Undefined when it is there, or why it cannot be. */
  makeFolder(path: string): string | undefined
}

type Options = {
  mode: 'c' | 'x' | 't' | ''
  file: string
  folder: string
  verbose: boolean
  isPacked: boolean
  skips: number
  paths: string[]
}
type Words = {
  readonly usage: string
  readonly root: string
  missing(path: string): string
  readonly end: string
  readonly status: number
}

const maxDepth = 100

/** busybox, which containers have, and GNU say the same in other words. */
const words: Readonly<Record<'busybox' | 'gnu', Words>> = {
  busybox: {
    usage: 'must specify one of ctx\nUsage: tar c|x|t [-zmvO] [-f TARFILE] [-C DIR] [FILE]...',
    root: "removing leading '/' from member names",
    missing: (path) => `${path}: No such file or directory`,
    end: 'error exit delayed from previous errors',
    status: 1,
  },
  gnu: {
    usage: "You must specify one of the '-Acdtrux', '--delete' or '--test-label' options",
    root: "Removing leading `/' from member names",
    missing: (path) => `${path}: Cannot stat: No such file or directory`,
    end: 'Exiting with failure status due to previous errors',
    status: 2,
  },
}

export async function tar(io: TarIo, kind: 'busybox' | 'gnu'): Promise<number> {
  const own = words[kind]
  try {
    const options = parse(io.args, own)
    if (!io.isFolder(options.folder))
      throw new ToolProblem(`can't change directory to '${options.folder}': No such file or directory`)
    return options.mode === 'c' ? pack(options, io, own) : await unpack(options, io)
  } catch (error) {
    if (!(error instanceof ToolProblem)) throw error
    io.err(`tar: ${error.message}\n`)
    return own.status
  }
}

function parse(args: readonly string[], { usage }: Words): Options {
  const options: Options = { mode: '', file: '-', folder: '.', verbose: false, isPacked: false, skips: 0, paths: [] }
  const rest = [...args]
  // The first word may go without its dash.
  if (rest[0] !== undefined && !rest[0].startsWith('-')) rest[0] = `-${rest[0]}`
  while (rest.length > 0) {
    const word = rest.shift() ?? ''
    if (word === '--no-same-permissions' || word === '--no-same-owner') continue
    const strip = /^--strip-components=(\d+)$/.exec(word)
    if (strip) options.skips = Number(strip[1])
    else if (!/^-\w/.test(word)) options.paths.push(word)
    else
      for (const letter of word.slice(1)) {
        if (letter === 'c' || letter === 'x' || letter === 't') options.mode = letter
        else if (letter === 'f') options.file = rest.shift() ?? '-'
        else if (letter === 'C') options.folder = rest.shift() ?? '.'
        else if (letter === 'v') options.verbose = true
        else if (letter === 'z') options.isPacked = true
        else if (letter === 'j' || letter === 'J') throw new ToolProblem('only gzip is simulated here')
        else if (!'mpo'.includes(letter)) throw new ToolProblem(`invalid option -- '${letter}'\n${usage}`)
      }
  }
  if (options.mode === '') throw new ToolProblem(usage)
  return options
}

/** Paths are meant from the folder of -C. */
function inside({ folder }: Options, path: string): string {
  return path.startsWith('/') || folder === '.' ? path : `${folder}/${path}`
}

function pack(options: Options, io: TarIo, own: Words): number {
  const { file, paths, verbose, isPacked } = options
  const entries: TarEntry[] = []
  let status = 0
  if (paths.some((path) => path.startsWith('/'))) io.err(`tar: ${own.root}\n`)
  for (const path of paths) {
    if (add(options, io, path, entries, 0)) continue
    io.err(`tar: ${own.missing(path)}\n`)
    status = own.status
  }
  const told = file === '-' ? io.err : io.out
  if (verbose) for (const { path, isFolder } of entries) told(`${path}${isFolder ? '/' : ''}\n`)
  if (status !== 0) io.err(`tar: ${own.end}\n`)
  const archive = writeTar(entries)
  const text = isPacked ? packed(archive, 'stdin', io) : archive
  if (file === '-') io.out(text)
  else {
    const failure = io.writeFile(file, text)
    if (failure !== undefined) throw new ToolProblem(`can't open '${file}': ${failure}`)
  }
  return status
}

/** False when there is nothing of that name. */
function add(options: Options, io: TarIo, path: string, entries: TarEntry[], depth: number): boolean {
  const member = path.replace(/^\/+/, '').replace(/\/+$/, '')
  const unixMs = Math.floor(io.nowMs)
  const text = io.readFile(inside(options, path))
  if (text !== undefined) {
    entries.push({ path: member, isFolder: false, text, unixMs })
    return true
  }
  if (!io.isFolder(inside(options, path)) || depth > maxDepth) return false
  entries.push({ path: member === '' ? '.' : member, isFolder: true, text: '', unixMs })
  const names = io.listFolder(inside(options, path))
  for (const name of names) add(options, io, `${path.replace(/\/+$/, '')}/${name}`, entries, depth + 1)
  return true
}

async function unpack(options: Options, io: TarIo): Promise<number> {
  const { file, mode, verbose, paths, isPacked, skips } = options
  const text = file === '-' ? await allText(io, 'tar', []) : io.readFile(file)
  if (text === undefined) throw new ToolProblem(`can't open '${file}': No such file or directory`)
  // What went through gzip is told by how it begins.
  const entries = readTar(isPacked || text.startsWith('\x1f\udc8b') ? unpacked(text, 'stdin') : text)
  if (typeof entries === 'string') throw new ToolProblem(entries === 'unexpected EOF' ? 'short read' : entries)
  let status = 0
  for (const entry of entries) {
    const member = entry.path.replace(/^\/+/, '')
    if (paths.length > 0 && !paths.some((one) => member === one || member.startsWith(`${one}/`))) continue
    if (mode === 't' || verbose) io.out(`${member}${entry.isFolder ? '/' : ''}\n`)
    const path = member.split('/').slice(skips).join('/')
    if (mode === 't' || path === '') continue
    const failure = path.split('/').includes('..') ? 'unsafe path' : put(io, inside(options, path), entry)
    if (failure === undefined) continue
    io.err(`tar: can't open '${path}': ${failure}\n`)
    status = 1
  }
  return status
}

function put(io: TarIo, path: string, { isFolder, text }: TarEntry): string | undefined {
  const folder = isFolder ? path : path.slice(0, Math.max(0, path.lastIndexOf('/')))
  const failure = folder === '' || io.isFolder(folder) ? undefined : io.makeFolder(folder)
  return failure ?? (isFolder ? undefined : io.writeFile(path, text))
}
