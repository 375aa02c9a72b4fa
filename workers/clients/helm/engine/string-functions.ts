// Sprig's string, regular expression, path and URL functions.
import { sliceBytes } from '#workers/apimachinery/bytes-in-text.ts'
import { goQuote } from '#workers/apimachinery/go-string.ts'
import { type GoRegExp, goRegExp, goRegExpError } from '#workers/lib/go-regexp.ts'
import type { TemplateFunctions } from '#workers/lib/go-template/builtins.ts'
import { goText } from '#workers/lib/go-template/text.ts'
import { isNothing } from '#workers/lib/go-template/values.ts'
import type { Values } from '../chart/values.ts'
import { countOf, define, problem } from './define.ts'

const present = (values: readonly unknown[]): string[] => values.filter((one) => !isNothing(one)).map(goText)
const stringsOf = (value: unknown): string[] => present(Array.isArray(value) ? value : [value])
const indexed = (parts: readonly string[]): Values =>
  Object.fromEntries(parts.map((part, index) => [`_${index}`, part]))

function indent(width: bigint, text: string): string {
  const padding = ' '.repeat(countOf(width))
  return padding + text.replaceAll('\n', `\n${padding}`)
}

function trimAll(cutset: string, text: string): string {
  const characters = [...text]
  const isKept = (character: string): boolean => !cutset.includes(character)
  return characters.slice(characters.findIndex(isKept), characters.findLastIndex(isKept) + 1).join('')
}

function splitN(separator: string, count: bigint, text: string): string[] {
  const parts = text.split(separator)
  if (count < 0n || parts.length <= count) return parts
  return count === 0n ? [] : [...parts.slice(0, Number(count) - 1), parts.slice(Number(count) - 1).join(separator)]
}

function delimited(text: string, delimiter: string): string {
  const separated = text.replace(/(\p{Ll})(?=\p{Lu})|(\p{Lu}|\d)(?=\p{Lu}\p{Ll})/gu, `$&${delimiter}`)
  return separated.replace(/[-_\s]/g, delimiter).toLowerCase()
}

function wrapWith(width: bigint, newline: string, text: string): string {
  const lines: string[] = []
  for (const word of text.split(' ')) {
    const last = lines.at(-1)
    if (last !== undefined && last.length + word.length < width) lines[lines.length - 1] = `${last} ${word}`
    else lines.push(word)
  }
  return lines.join(newline)
}

const compile = (pattern: string): GoRegExp => goRegExp(pattern) ?? problem(goRegExpError(pattern) ?? '')

type Match = { readonly from: number; readonly to: number; readonly text: string }

/** `text` is the match, or what `expand` makes of its groups. As in Go, an empty match next to the previous one does not count. */
function findAll(pattern: string, text: string, expand = (group: (name: string) => string) => group('0')): Match[] {
  const expression = compile(pattern)
  const matcher = expression.matcher(text)
  const group = (name: string): string => {
    const index = /^\d+$/.test(name) ? Number(name) : expression.namedGroups()[name]
    return index === undefined || index > expression.groupCount() ? '' : (matcher.group(index) ?? '')
  }
  const found: Match[] = []
  while (matcher.find())
    if (matcher.end() !== found.at(-1)?.to)
      found.push({ from: matcher.start(), to: matcher.end(), text: expand(group) })
  return found
}

function replaced(text: string, matches: readonly Match[]): string {
  const pieces = matches.map((match, index) => text.slice(matches[index - 1]?.to ?? 0, match.from) + match.text)
  return pieces.join('') + text.slice(matches.at(-1)?.to ?? 0)
}

function regexSplit(pattern: string, text: string, count: bigint): string[] {
  if (count === 0n) return []
  const matches = findAll(pattern, text).filter(({ from, to }) => to > 0 && from < text.length)
  const used = count < 0n ? matches : matches.slice(0, Number(count) - 1)
  return [
    ...used.map(({ from }, index) => text.slice(used[index - 1]?.to ?? 0, from)),
    text.slice(used.at(-1)?.to ?? 0),
  ]
}

/** Like path.Clean. */
function clean(path: string): string {
  const parts: string[] = []
  for (const part of path.split('/')) {
    if (part === '..' && (path.startsWith('/') || (parts.at(-1) ?? '..') !== '..')) parts.pop()
    else if (part !== '' && part !== '.') parts.push(part)
  }
  return (path.startsWith('/') ? '/' : '') + parts.join('/') || '.'
}

function urlParse(url: string): Values {
  const [, scheme = '', userinfo = '', host = '', rest = '', query = '', fragment = ''] =
    /^(?:([a-zA-Z][\w+.-]*):)?(?:\/\/(?:([^/@]*)@)?([^/?#]*))?([^?#]*)(?:\?([^#]*))?(?:#(.*))?$/s.exec(url) ?? []
  const isOpaque = scheme !== '' && host === '' && !rest.startsWith('/')
  const hostname = host.replace(/:\d*$/, '').replace(/^\[|\]$/g, '')
  return { scheme, host, hostname, path: isOpaque ? '' : rest, query, opaque: isOpaque ? rest : '', fragment, userinfo }
}

function urlJoin({
  scheme,
  userinfo,
  host,
  path,
  query,
  fragment,
}: Readonly<Record<string, string | undefined>>): string {
  const authority = scheme || host ? `//${userinfo ? `${userinfo}@` : ''}${host ?? ''}` : ''
  const slash = host && path && !path.startsWith('/') ? '/' : ''
  return `${scheme ? `${scheme}:` : ''}${authority}${slash}${path ?? ''}${query ? `?${query}` : ''}${fragment ? `#${fragment}` : ''}`
}

const pathFunctions: TemplateFunctions = {
  base: define('s', (path: string) => path.split('/').findLast(Boolean) ?? (path === '' ? '.' : '/')),
  dir: define('s', (path: string) => clean(path.slice(0, path.lastIndexOf('/') + 1))),
  clean: define('s', clean),
  ext: define('s', (path: string) => /\.[^./]*$/.exec(path)?.[0] ?? ''),
  isAbs: define('s', (path: string) => path.startsWith('/')),
}

export const stringFunctions: TemplateFunctions = {
  ...pathFunctions,
  ...Object.fromEntries(
    Object.entries(pathFunctions).map(([name, one]) => [`os${name.replace(/./, (first) => first.toUpperCase())}`, one]),
  ),
  trim: define('s', (text: string) => text.trim()),
  trimAll: define('ss', trimAll),
  trimPrefix: define('ss', (prefix: string, text: string) =>
    text.startsWith(prefix) ? text.slice(prefix.length) : text,
  ),
  trimSuffix: define('ss', (suffix: string, text: string) =>
    text.endsWith(suffix) ? text.slice(0, text.length - suffix.length) : text,
  ),
  upper: define('s', (text: string) => text.toUpperCase()),
  lower: define('s', (text: string) => text.toLowerCase()),
  title: define('s', (text: string) => text.replace(/(?<![\p{L}\p{N}_])\p{L}/gu, (first) => first.toUpperCase())),
  untitle: define('s', (text: string) => text.replace(/(?<!\S)\S/gu, (first) => first.toLowerCase())),
  swapcase: define('s', (text: string) =>
    text.replace(/\p{L}/gu, (one) => (one === one.toLowerCase() ? one.toUpperCase() : one.toLowerCase())),
  ),
  camelcase: define('s', (text: string) =>
    text.replace(/(?:^|[-_\s])([^-_\s])/gu, (_, first: string) => first.toUpperCase()),
  ),
  snakecase: define('s', (text: string) => delimited(text, '_')),
  kebabcase: define('s', (text: string) => delimited(text, '-')),
  repeat: define('is', (count: bigint, text: string) => text.repeat(countOf(count))),
  substr: define('iis', (from: bigint, to: bigint, text: string) =>
    sliceBytes(text, Math.max(0, Number(from)), to < 0n ? undefined : Number(to)),
  ),
  trunc: define('is', (count: bigint, text: string) =>
    count < 0n ? sliceBytes(text, Number(count)) : sliceBytes(text, 0, Number(count)),
  ),
  abbrev: define('is', (width: bigint, text: string) =>
    width < 4n || text.length <= width ? text : `${text.slice(0, Number(width) - 3)}...`,
  ),
  initials: define('s', (text: string) => text.replace(/\s*(\S)\S*\s*/gu, '$1')),
  nospace: define('s', (text: string) => text.replace(/\s/g, '')),
  wrap: define('is', (width: bigint, text: string) => wrapWith(width, '\n', text)),
  wrapWith: define('iss', wrapWith),
  contains: define('ss', (part: string, text: string) => text.includes(part)),
  hasPrefix: define('ss', (prefix: string, text: string) => text.startsWith(prefix)),
  hasSuffix: define('ss', (suffix: string, text: string) => text.endsWith(suffix)),
  quote: define('a*', (...values: unknown[]) => present(values).map(goQuote).join(' ')),
  squote: define('a*', (...values: unknown[]) =>
    present(values)
      .map((text) => `'${text}'`)
      .join(' '),
  ),
  cat: define('a*', (...values: unknown[]) => present(values).join(' ')),
  indent: define('is', indent),
  nindent: define('is', (width: bigint, text: string) => `\n${indent(width, text)}`),
  replace: define('sss', (from: string, to: string, text: string) => text.replaceAll(from, () => to)),
  plural: define('ssi', (one: string, many: string, count: bigint) => (count === 1n ? one : many)),
  toString: define('a', goText),
  toStrings: define('a', stringsOf),
  join: define('sa', (separator: string, list: unknown) => stringsOf(list).join(separator)),
  sortAlpha: define('a', (list: unknown) => stringsOf(list).sort()),
  splitList: define('ss', (separator: string, text: string) => text.split(separator)),
  split: define('ss', (separator: string, text: string) => indexed(text.split(separator))),
  splitn: define('sis', (separator: string, count: bigint, text: string) => indexed(splitN(separator, count, text))),
  regexMatch: define('ss', (pattern: string, text: string) => goRegExp(pattern)?.matcher(text).find() ?? false),
  mustRegexMatch: define('ss', (pattern: string, text: string) => compile(pattern).matcher(text).find()),
  regexFind: define('ss', (pattern: string, text: string) => findAll(pattern, text)[0]?.text ?? ''),
  regexFindAll: define('ssi', (pattern: string, text: string, count: bigint) =>
    findAll(pattern, text)
      .slice(0, count < 0n ? undefined : Number(count))
      .map((match) => match.text),
  ),
  regexReplaceAll: define('sss', (pattern: string, text: string, to: string) =>
    replaced(
      text,
      findAll(pattern, text, (group) =>
        to.replace(/\$(?:\$|(\w+)|\{(\w+)\})/g, (all, bare = '', braced = '') =>
          all === '$$' ? '$' : group(bare + braced),
        ),
      ),
    ),
  ),
  regexReplaceAllLiteral: define('sss', (pattern: string, text: string, to: string) =>
    replaced(
      text,
      findAll(pattern, text, () => to),
    ),
  ),
  regexSplit: define('ssi', regexSplit),
  regexQuoteMeta: define('s', (text: string) => text.replace(/[\\.+*?()|[\]{}^$]/g, '\\$&')),
  urlParse: define('s', urlParse),
  urlJoin: define('m', urlJoin),
}
