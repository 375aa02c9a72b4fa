// grep, with basic, extended, fixed and Perl patterns.
import { byteLength } from '#workers/apimachinery/bytes-in-text.ts'
import type { Program } from '#workers/simulation/host.ts'
import type { Commands } from '../../admin/command.ts'
import { ErrnoError } from '../../fs/errno.ts'
import { type Context, isStandardInput, splitLines, tool } from '../context.ts'
import { joinPath, lastComponent, maxTreeDepth } from '../files/tree-walk.ts'
import { fnmatch } from '../format/fnmatch.ts'
import { escapeRegex, Regex } from '../regex/regex.ts'

type Span = { readonly start: number; readonly end: number }
/** The leftmost, longest match at or after `from`. */
type Matcher = (line: string, from: number) => Span | undefined

function compile({ options }: Context, patterns: readonly string[]): Matcher {
  const kind = options.last('G', 'E', 'F', 'P') ?? 'G'
  const syntax = ({ G: 'basic', E: 'extended', F: 'extended', P: 'perl' } as const)[kind]
  const regexes = patterns.map((pattern) => {
    const source = kind === 'F' ? escapeRegex(pattern) : pattern
    return new Regex(options.has('x') && kind === 'P' ? `^(?:${source})$` : source, syntax, options.has('i'))
  })
  const [isWholeLine, isWholeWord] = [options.has('x'), options.has('w')]
  const find = (regex: Regex, line: string, from: number): Span | undefined => {
    for (let found = regex.exec(line, from); found; found = regex.exec(line, found.start + 1)) {
      if (isWholeLine) return found.start === 0 && found.end === line.length ? found : undefined
      if (!isWholeWord || !/\w/.test(line.charAt(found.start - 1) + line.charAt(found.end))) return found
    }
    return undefined
  }
  return (line, from) =>
    regexes.reduce<Span | undefined>((best, regex) => {
      const found = find(regex, line, from)
      return found && (!best || (found.start - best.start || best.end - found.end) < 0) ? found : best
    }, undefined)
}

function* spansOf(match: Matcher, line: string): Generator<Span> {
  for (let found = match(line, 0); found; found = match(line, Math.max(found.end, found.start + 1)))
    if (found.end > found.start) yield found
}

class Search {
  readonly #io: Context
  readonly #match: Matcher
  #hasPrinted = false
  hasMatched = false
  hasFailed = false

  constructor(io: Context, match: Matcher) {
    this.#io = io
    this.#match = match
  }

  /** `path` is '' for the working directory, whose files are named without `./`. */
  async visit(path: string, showsName: boolean, depth = 0): Promise<void> {
    const { fs, options } = this.#io
    if (this.hasMatched && options.has('q')) return
    const isListed = (option: string): boolean =>
      options.all(option).some((pattern) => fnmatch(pattern, lastComponent(path)))
    try {
      const follows = depth === 0 || options.has('R')
      const type = isStandardInput(path) ? 'file' : (follows ? fs.stat(path || '.') : fs.lstat(path)).type
      if (type === 'directory' && options.has('r', 'R')) {
        if (depth > maxTreeDepth) throw this.#io.failure(`${path}: recursive directory loop`)
        if (path === '' || !isListed('exclude-dir'))
          for (const name of fs.readdir(path || '.'))
            await this.visit(path ? joinPath(path, name) : name, true, depth + 1)
      } else if (
        (depth === 0 || type === 'file') &&
        !isListed('exclude') &&
        (!options.has('include') || isListed('include'))
      )
        await this.#search(path, (options.last('H', 'h') ?? (showsName ? 'H' : 'h')) === 'H')
    } catch (error) {
      if (!(error instanceof ErrnoError)) throw error
      this.hasFailed = true
      if (!options.has('s')) this.#io.warn(`${path}: ${error.message}`, 0)
    }
  }

  async #search(path: string, showsName: boolean): Promise<void> {
    const io = this.#io
    const { options } = io
    const name = path === '-' ? (options.get('label') ?? '(standard input)') : path
    const around = io.count('C', 0, 'context length argument')
    const [before, after] = [
      io.count('B', around, 'context length argument'),
      io.count('A', around, 'context length argument'),
    ]
    const limit = options.has('q', 'l', 'L') ? 1 : io.count('m', Infinity, 'max count')
    const terminator = options.has('z') ? '\0' : '\n'
    const [isInverted, isSilent, isOnly, hasContext] = [
      options.has('v'),
      options.has('q', 'l', 'L', 'c'),
      options.has('o'),
      options.has('A', 'B', 'C'),
    ]
    const [isNumbered, showsOffset, isColored] = [options.has('n'), options.has('b'), options.get('color') === 'always']
    const separator = options.has('no-group-separator') ? '' : `${options.get('group-separator') ?? '--'}\n`
    const mayBeBinary = !options.has('a', 'z') && options.get('binary-files') !== 'text' && !io.isBusybox
    let isBinary = mayBeBinary && !isStandardInput(path) && io.fs.readFile(path).includes('\0')
    if (isBinary && options.has('I')) return
    let [matches, number, offset, pending, lastShown] = [0, 0, 0, 0, -1]
    const held: (readonly [string, number, number])[] = []
    const paint = (text: string): string => (isColored ? `\x1b[01;31m\x1b[K${text}\x1b[m\x1b[K` : text)
    const show = (line: string, at: number, byte: number, mark: string): void => {
      if (hasContext && this.#hasPrinted && at !== lastShown + 1) io.out(separator)
      ;[lastShown, this.#hasPrinted] = [at, true]
      const prefix = (start: number): string =>
        (showsName ? name + (options.has('Z') ? '\0' : mark) : '') +
        (isNumbered ? at + mark : '') +
        (showsOffset ? byte + start + mark : '')
      let [text, copied] = ['', 0]
      if (mark === ':' && (isOnly || isColored))
        for (const { start, end } of spansOf(this.#match, line)) {
          text += isOnly
            ? prefix(start) + paint(line.slice(start, end)) + terminator
            : line.slice(copied, start) + paint(line.slice(start, end))
          copied = end
        }
      io.out(isOnly ? text : prefix(0) + text + line.slice(copied) + terminator)
    }
    const visit = (line: string): boolean => {
      const place = [line, ++number, offset] as const
      if (showsOffset) offset += byteLength(line) + 1
      isBinary ||= mayBeBinary && line.includes('\0')
      if (matches < limit && (this.#match(line, 0) !== undefined) !== isInverted) {
        matches++
        if (isSilent) return matches < limit
        if (isBinary) {
          io.warn(`${name}: binary file matches`, 0)
          return false
        }
        for (const earlier of held.splice(0)) show(...earlier, '-')
        show(...place, ':')
        pending = after
      } else if (pending > 0) {
        pending--
        show(...place, '-')
      } else if (before > 0 && held.push(place) > before) held.shift()
      return matches < limit || pending > 0
    }
    await io.eachLine(path, visit, terminator)
    this.hasMatched ||= matches > 0
    if (options.has('q')) return
    if (options.has('l', 'L')) io.out(options.has('l') === matches > 0 ? name + (options.has('Z') ? '\0' : '\n') : '')
    else if (options.has('c')) io.print(showsName ? `${name}:${matches}` : `${matches}`)
  }
}

function grep(...implied: string[]): Program {
  const flags = `E|extended-regexp F|fixed-strings G|basic-regexp P|perl-regexp e|regexp= f|file= i|ignore-case v|invert-match
    w|word-regexp x|line-regexp z|null-data c|count l|files-with-matches L|files-without-match m|max-count= o|only-matching
    q|quiet|silent s|no-messages b|byte-offset H|with-filename h|no-filename n|line-number Z|null label= A|after-context=
    B|before-context= C|context= group-separator= no-group-separator a|text I binary-files= r|recursive R|dereference-recursive
    include= exclude= exclude-dir= color|colour=?`
  const spec = {
    usage: 'PATTERNS [FILE]...',
    flags,
    harmless: 'line-buffered',
    numeric: 'C',
    program: 'grep',
    failureCode: 2,
    version: 'grep (GNU grep) 3.11',
  }
  return tool({ ...spec, rewrite: (args) => [...implied, ...args] }, async (io) => {
    const { options } = io
    const files = [...io.operands]
    const given = options.has('e', 'f') ? options.all('e') : files.splice(0, 1)
    if (given.length === 0 && !options.has('f')) throw io.usageFailure('no pattern given')
    const patterns = given.flatMap((text) => text.split('\n'))
    for (const file of options.all('f')) patterns.push(...splitLines(await io.mustRead(file)))
    const search = new Search(io, compile(io, patterns))
    for (const file of files.length > 0 ? files : [options.has('r', 'R') ? '' : '-'])
      await search.visit(file, files.length > 1)
    return search.hasFailed && !(search.hasMatched && options.has('q')) ? 2 : search.hasMatched ? 0 : 1
  })
}

export const commands: Commands = { egrep: grep('-E'), fgrep: grep('-F'), grep: grep() }
