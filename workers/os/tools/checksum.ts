// sha256sum, sha1sum and md5sum: digests of files, and whether files still have those that a list says.
import { md5, sha1, sha256 } from '../../lib/hash.ts'
import { allText, guarded, readOptions, type Tool, type ToolIo, ToolProblem } from './tool.ts'

export const sha256sum = checksum('sha256sum', sha256)
export const sha1sum = checksum('sha1sum', sha1)
export const md5sum = checksum('md5sum', md5)

function checksum(name: string, digest: (text: string) => string): Tool {
  return guarded(name, async (io) => {
    const { flags, rest } = readOptions(io.args, {
      ...{ c: 'flag', check: 'flag', b: 'flag', t: 'flag', s: 'flag', status: 'flag', quiet: 'flag' },
    })
    const files = rest.length > 0 ? rest : ['-']
    if (flags.has('c') || flags.has('check')) {
      const isSilent = flags.has('status') || flags.has('s')
      return check(io, name, files, digest, isSilent, isSilent || flags.has('quiet'))
    }
    let status = 0
    for (const file of files) {
      const text = file === '-' ? await allText(io, name, []) : io.readFile(file)
      if (text !== undefined) io.out(`${digest(text)}  ${file}\n`)
      else {
        io.err(`${name}: ${file}: No such file or directory\n`)
        status = 1
      }
    }
    return status
  })
}

async function check(
  io: ToolIo,
  name: string,
  lists: readonly string[],
  digest: (text: string) => string,
  isSilent: boolean,
  onlyFailures: boolean,
): Promise<number> {
  const lines = (await allText(io, name, lists)).split('\n')
  const wanted = lines.flatMap((line) => {
    const [, sum, file] = /^([0-9a-fA-F]+) [ *](.+)$/.exec(line) ?? []
    return sum?.length !== digest('').length || file === undefined ? [] : [{ sum: sum.toLowerCase(), file }]
  })
  if (wanted.length === 0) throw new ToolProblem(`${lists[0]}: no properly formatted checksum lines found`)
  let [unlike, unread] = [0, 0]
  for (const { sum, file } of wanted) {
    const text = io.readFile(file)
    if (text === undefined) {
      io.err(`${name}: ${file}: No such file or directory\n`)
      unread++
    } else if (digest(text) !== sum) unlike++
    const verdict = text === undefined ? 'FAILED open or read' : digest(text) === sum ? 'OK' : 'FAILED'
    if (!isSilent && (verdict !== 'OK' || !onlyFailures)) io.out(`${file}: ${verdict}\n`)
  }
  const warn = (count: number, one: string, more: string): void => {
    if (count > 0 && !isSilent) io.err(`${name}: WARNING: ${count} ${count === 1 ? one : more}\n`)
  }
  warn(unread, 'listed file could not be read', 'listed files could not be read')
  warn(unlike, 'computed checksum did NOT match', 'computed checksums did NOT match')
  return unlike + unread > 0 ? 1 : 0
}
