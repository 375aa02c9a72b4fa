// gzip, gunzip and zcat: files packed and unpacked, as RFC 1952 has it.
import { Gunzip, gzipSync } from 'fflate'
import { fromUtf8, utf8Bytes } from '../../apimachinery/utf8.ts'
import { allText, guarded, readOptions, type Tool, type ToolIo, ToolProblem } from './tool.ts'

const step = 4096
const mostUnpacked = 10_000_000

export const gzip = packer('gzip', false, false)
export const gunzip = packer('gunzip', true, false)
export const zcat = packer('zcat', true, true)

function packer(name: string, unpacks: boolean, shows: boolean): Tool {
  return guarded(name, async (io) => {
    const { flags, rest } = readOptions(io.args, {
      ...Object.fromEntries([...'cdkfnqv123456789'].map((letter) => [letter, 'flag' as const])),
      ...{ stdout: 'flag', decompress: 'flag', keep: 'flag', force: 'flag', best: 'flag', fast: 'flag' },
    })
    const has = (letter: string, long: string): boolean => flags.has(letter) || flags.has(long)
    const turned = unpacks || has('d', 'decompress') ? unpacked : packed
    if (rest.length === 0 || rest[0] === '-') {
      io.out(turned(await allText(io, name, []), 'stdin', io))
      return 0
    }
    const isShown = shows || has('c', 'stdout')
    let status = 0
    for (const file of rest) status = Math.max(status, turnFile(io, name, file, turned, isShown, has('k', 'keep')))
    return status
  })
}

type Turn = (text: string, file: string, io: ToolIo) => string

function turnFile(io: ToolIo, name: string, file: string, turned: Turn, isShown: boolean, keeps: boolean): number {
  const problem = (text: string, status: number): number => {
    io.err(`${name}: ${file}${text}\n`)
    return status
  }
  const text = io.readFile(file)
  if (text === undefined) return problem(': No such file or directory', 1)
  if (isShown) {
    io.out(turned(text, file, io))
    return 0
  }
  const isPacked = file.endsWith('.gz') || file.endsWith('.tgz')
  if (turned === packed && isPacked)
    return problem(` already has ${file.slice(file.lastIndexOf('.'))} suffix -- unchanged`, 2)
  if (turned === unpacked && !isPacked) return problem(': unknown suffix -- ignored', 2)
  const target = turned === packed ? `${file}.gz` : file.replace(/\.gz$/, '').replace(/\.tgz$/, '.tar')
  const failure = io.writeFile(target, turned(text, file, io))
  if (failure !== undefined) throw new ToolProblem(`${target}: ${failure}`)
  if (!keeps) io.removeFile(file)
  return 0
}

export function packed(text: string, file: string, io: ToolIo): string {
  const name = file === 'stdin' ? {} : { filename: file.slice(file.lastIndexOf('/') + 1), mtime: io.nowMs }
  return fromUtf8(gzipSync(Uint8Array.from(utf8Bytes(text)), { mtime: 0, ...name }))
}

/** Several archives, one after the other, are one. */
export function unpacked(text: string, file: string): string {
  if (text === '') return ''
  const bytes = Uint8Array.from(utf8Bytes(text))
  if (bytes[0] !== 0x1f || bytes[1] !== 0x8b) throw new ToolProblem(`${file}: not in gzip format`)
  const pieces: Uint8Array[] = []
  let length = 0
  const archive = new Gunzip((piece) => {
    pieces.push(piece)
    length += piece.length
  })
  try {
    // Little by little: a few bytes may stand for very many.
    for (let at = 0; at < bytes.length; at += step) {
      archive.push(bytes.subarray(at, at + step), at + step >= bytes.length)
      if (length > mostUnpacked) throw new ToolProblem(`${file}: unpacks to more than ${mostUnpacked} bytes`)
    }
  } catch (error) {
    if (error instanceof ToolProblem) throw error
    throw new ToolProblem(
      `${file}: ${/EOF/.test(String(error)) ? 'unexpected end of file' : 'invalid compressed data'}`,
    )
  }
  return fromUtf8(pieces.flatMap((piece) => [...piece]))
}
