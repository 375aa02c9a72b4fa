// Pictures get published, and a shell expands `curl web/hooks/$TOKEN` before the request is traced.
import { decodeBase64 } from '../../apimachinery/base64.ts'
import type { ViewContext } from './view-context.ts'

export type SecretMask = (text: string) => string

/** A shorter value, such as `80`, occurs by chance. */
const minLength = 4
/** A shorter value is replaced only as a whole word. */
const distinctLength = 8

export function secretMaskOf({ requestLog, viewState }: Pick<ViewContext, 'requestLog' | 'viewState'>): SecretMask {
  const names = new Set([...viewState.objects.values()].map(({ object }) => object.metadata.name))
  return secretMask(requestLog?.secretValues.keys() ?? [], names)
}

/** Replaces Secrets' values with an ellipsis. `names` are those of objects, which a picture shows in any case. */
export function secretMask(base64Values: Iterable<string>, names: ReadonlySet<string>): SecretMask {
  const isPublic = (term: string): boolean =>
    /^(true|false|secret)$/i.test(term) || names.has(term.replace(/(\.[\w-]+\.svc(\.cluster\.local)?)?(:\d+)?$/, ''))
  const patterns = [...new Set([...base64Values].flatMap((value) => termsOf(decodeBase64(value) ?? '')))]
    .filter((term) => term.length >= minLength && !isPublic(term))
    .sort((a, b) => b.length - a.length)
    .map((term) => {
      const escaped = term.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&')
      return term.length < distinctLength ? `(?<![a-z\\d:])${escaped}(?![a-z\\d])` : escaped
    })
  const pattern = new RegExp(patterns.join('|'), 'gi')
  return (text) => (patterns.length > 0 ? text.replace(pattern, '…') : text)
}

export function maskValues<T extends { readonly values: object }>(sentence: T, mask: SecretMask): T {
  const entries = Object.entries(sentence.values).map(([key, text]) => [
    key,
    key === 'port' || typeof text !== 'string' ? text : mask(text),
  ])
  return { ...sentence, values: Object.fromEntries(entries) }
}

/** The forms in which a value reaches a URL: a line, an env file's value, a URL's path, and each percent-encoded. */
function termsOf(value: string): string[] {
  return value
    .split('\n')
    .map((line) => line.trim())
    .flatMap((line) => [line, /^(?:export )?\w+=["']?(.*?)["']?$/.exec(line)?.[1] ?? ''])
    .flatMap((text) => [text, text.replace(/^https?:\/\/[^/]*\/?|[?#].*/g, '')])
    .flatMap((text) => (/\p{Surrogate}/u.test(text) ? [text] : [text, encodeURI(text), encodeURIComponent(text)]))
}
