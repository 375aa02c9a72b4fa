// How a request finds its rule. Follows the precedence rules of the Gateway API specification.
import { goRegExp } from '../../lib/go-regexp.ts'
import type { HttpRequest } from '../../protocols/http.ts'
import type { HeaderModifier, Match, PathModifier, ProxyListener, ProxyRule, ValueMatch } from './types.ts'

/** '' covers every name, and `*.example.com` every name below example.com, including other wildcards. */
export function covers(pattern: string, name: string): boolean {
  return pattern === '' || pattern === name || (pattern.startsWith('*.') && name.endsWith(pattern.slice(1)))
}

/** The names of a route that a listener serves. */
export function intersect(listener: string, route: readonly string[]): string[] {
  return (route.length === 0 ? [''] : route).flatMap((name) =>
    covers(listener, name) ? [name] : covers(name, listener) ? [listener] : [],
  )
}

const specificity = (hostname: string): number =>
  hostname.length + (hostname === '' || hostname.startsWith('*') ? 0 : 1000)

/** Header names ignore case, and only the first entry of a name counts. */
function distinct(headers: readonly ValueMatch[]): ValueMatch[] {
  const names = headers.map(({ name }) => name.toLowerCase())
  return headers.filter(({ name }, index) => names.indexOf(name.toLowerCase()) === index)
}

/** The sort is stable, so older routes and earlier rules win ties. */
export function byPrecedence(a: ProxyRule, b: ProxyRule): number {
  const rank = ({ hostname, match: { path, method, headers = [], queryParams = [] } }: ProxyRule): number[] => [
    specificity(hostname),
    Number(path?.type === 'Exact'),
    path?.value?.length ?? 1,
    Number(method !== undefined),
    distinct(headers).length,
    queryParams.length,
  ]
  const [left, right] = [rank(a), rank(b)]
  return right.map((value, index) => value - (left[index] ?? 0)).find(Boolean) ?? 0
}

export function listenerFor(listeners: readonly ProxyListener[], hostname: string): ProxyListener | undefined {
  return listeners
    .filter((one) => covers(one.hostname, hostname))
    .sort((a, b) => specificity(b.hostname) - specificity(a.hostname))[0]
}

function split(target: string): readonly [path: string, query: string] {
  const mark = target.indexOf('?')
  return mark < 0 ? [target, ''] : [target.slice(0, mark), target.slice(mark)]
}

const prefixOf = ({ path }: Match): string => (path?.value ?? '/').replace(/\/$/, '')

function matchesValue({ type, value }: Omit<ValueMatch, 'name'>, found: string | undefined): boolean {
  return (
    found !== undefined &&
    (type === 'RegularExpression' ? (goRegExp(value)?.matcher(found).matches() ?? false) : found === value)
  )
}

export function matches(match: Match, { method, path: target, headers }: HttpRequest): boolean {
  const [path, query] = split(target)
  const { type = 'PathPrefix', value = '/' } = match.path ?? {}
  const parameter = (name: string): string | undefined =>
    query
      .slice(1)
      .split('&')
      .find((pair) => pair.startsWith(`${name}=`))
      ?.slice(name.length + 1)
  return (
    // A prefix matches whole segments: /app matches /app/x but not /apple.
    (type === 'PathPrefix' ? `${path}/`.startsWith(`${prefixOf(match)}/`) : matchesValue({ type, value }, path)) &&
    (match.method ?? method) === method &&
    distinct(match.headers ?? []).every((one) => matchesValue(one, headers[one.name.toLowerCase()])) &&
    (match.queryParams ?? []).every((one) => matchesValue(one, parameter(one.name)))
  )
}

export function rewritePath(target: string, match: Match, modifier: PathModifier | undefined): string {
  const [path, query] = split(target)
  if (modifier?.replacePrefixMatch === undefined) return (modifier?.replaceFullPath ?? path) + query
  return (modifier.replacePrefixMatch.replace(/\/$/, '') + path.slice(prefixOf(match).length) || '/') + query
}

export function modifyHeaders(
  headers: HttpRequest['headers'],
  { set = [], add = [], remove = [] }: HeaderModifier = {},
): HttpRequest['headers'] {
  const result = new Map(Object.entries(headers))
  for (const { name, value } of distinct(set)) result.set(name.toLowerCase(), value)
  for (const { name, value } of distinct(add))
    result.set(name.toLowerCase(), [result.get(name.toLowerCase()), value].filter(Boolean).join(','))
  for (const name of remove) result.delete(name.toLowerCase())
  return Object.fromEntries(result)
}
