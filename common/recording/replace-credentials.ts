// Gives recognized credentials made-up values, for what leaves the user's hands and must still run. What is only looked at is masked
// instead. This is the first step of workers/playground/share/values, which also replaces what is not recognized.

import { strFromU8, strToU8 } from 'fflate'
import { isCredentialList, isCredentialName, isNestedCredential, type Span } from './credential-fields.ts'
import { argumentSpans, credentialSpans, replaceSpans, spansInParts } from './credentials.ts'
import { base64Word, decodeText, isPublicValue, spansOf, termPattern } from './secrets.ts'

declare const btoa: (bytes: string) => string

export type KnownSecrets = {
  /** Further values to replace wherever they occur, with their replacements. */
  readonly recurring?: ReadonlyMap<string, string>
  /** Passwords that no field names, such as the answers to prompts. A text that is one of them is replaced, however short. */
  readonly answers?: readonly string[]
  /** The credentials that stay as they are. */
  readonly released?: ReadonlySet<string>
  /** Such a credential is replaced only in its own field. */
  readonly isPublic?: (value: string) => boolean
}

type Fields = Readonly<Record<string, unknown>>
/**
 * `key` is set if the whole text is the value of a credential's field, or of that entry of a Secret.
 * `spans` are the credentials that only the text's neighbors give away, such as the argument after `-a`.
 */
type Visit = (text: string, key?: string, spans?: readonly Span[]) => string

const trailingSpace = /(?:\s|\\[nr])*$/
const canonicalBase64 = /^(?:[A-Za-z\d+/]{4})*(?:[A-Za-z\d+/]{4}|[A-Za-z\d+/]{3}=|[A-Za-z\d+/]{2}==)$/
const bootstrapToken = /^[a-z\d]{6}\.[a-z\d]{16}$/
/** Base64 of this length that holds no text is taken for a key. */
const minKeyLength = 24

/**
 * A copy of a text, or of any JSON value such as a list of objects or inputs, with `sample01`, `sample02` and so on for its credentials.
 *
 * It replaces the value of each field that is named like a credential, and each credential that a text gives away by its form.
 * Where such a value recurs outside a field, it is replaced too, unless it is short, a common word or public:
 * a password `postgres` leaves the image alone.
 *
 * Within one call:
 * - Equal values stay equal, and different ones different.
 * - Trailing whitespace stays, because it may be the mistake that is being shown.
 * - The base64 of a value becomes the base64 of its replacement, and a binary key keeps its length.
 * - A URL or a file of settings that has a credential loses only that.
 *
 * A hash no longer matches its password, and the replacement of a private key is no valid key.
 */
export function replaceCredentials<T>(
  subject: T,
  known: KnownSecrets = {},
): { subject: T; replacements: ReadonlyMap<string, string> } {
  const replacer = new Replacer(JSON.stringify(subject), known)
  walk(subject, (text, key, spans) => replacer.collect(text, key, spans))
  replacer.addKnown()
  const replaced = walk(subject, (text, key, spans) => replacer.replace(text, key, spans)) as T
  return { subject: replaced, replacements: replacer.replacements }
}

function walk(value: unknown, visit: Visit, key?: string, parent = ''): unknown {
  if (typeof value === 'string') return visit(value, key)
  if (typeof value === 'number' && isCredentialName(key ?? '')) {
    const replaced = visit(String(value), key)
    return replaced === String(value) ? value : replaced
  }
  if (isTextList(value))
    return isCredentialList(parent) ? value.map((item) => visit(item, 'password')) : walkArguments([], value, visit)
  if (Array.isArray(value)) return value.map((item) => walk(item, visit))
  if (typeof value !== 'object' || value === null) return value
  const { kind, name, command } = value as Fields
  return mapFields(value, (field, inner) => {
    if (kind === 'Secret' && /^(data|stringData)$/.test(field) && typeof inner === 'object' && inner !== null)
      return mapFields(inner, (entry, text) => walk(text, visit, entry))
    if (field === 'args' && isTextList(command) && isTextList(inner)) return walkArguments(command, inner, visit)
    const named = field === 'value' && typeof name === 'string' ? name : field
    // A lowercase `secret` mostly names a Secret.
    if (isCredentialName(named) && named !== 'secret') return walk(inner, visit, named)
    if (isNestedCredential(parent, field)) return walk(inner, visit, 'password')
    if (typeof inner === 'string' && /(?:authorization|_auth)$/i.test(named))
      return visit(inner, undefined, spansInParts([`${named}:`, inner])[1])
    return walk(inner, visit, undefined, field)
  })
}

function walkArguments(command: readonly string[], args: readonly string[], visit: Visit): string[] {
  const spans = argumentSpans([...command, ...args])
  return args.map((arg, at) => visit(arg, undefined, spans[command.length + at]))
}

function isTextList(value: unknown): value is string[] {
  return Array.isArray(value) && value.every((item) => typeof item === 'string')
}

function mapFields(fields: object, map: (name: string, value: unknown) => unknown): Fields {
  return Object.fromEntries(Object.entries(fields).map(([name, value]) => [name, map(name, value)]))
}

class Replacer {
  readonly #original: string
  readonly #known: KnownSecrets
  /** Decoded, and without trailing whitespace. */
  readonly #values = new Set<string>()
  readonly replacements = new Map<string, string>()
  #pattern = /(?!)/g
  #count = 0

  constructor(original: string, known: KnownSecrets) {
    this.#original = original
    this.#known = known
  }

  collect(text: string, key?: string, known: readonly Span[] = []): string {
    for (const { from, to, secretKey } of this.#fieldsIn(text, key, known)) this.#add(text.slice(from, to), secretKey)
    for (const word of text.match(base64Word) ?? []) if (decodeText(word)) this.collect(decodeText(word))
    return text
  }

  addKnown(): void {
    for (const value of this.#known.answers ?? []) this.#add(value)
    for (const [value, replacement] of this.#known.recurring ?? [])
      if (!this.#has(value)) {
        this.#values.add(value)
        this.replacements.set(value, replacement)
      }
    const terms = [...this.#values].filter(
      (value) => !isPublicValue(value) && !this.#known.isPublic?.(value) && !/^\d{1,5}$/.test(value),
    )
    const encoded = terms.filter((term) => !/\p{Surrogate}/u.test(term)).map((term) => encodeURIComponent(term))
    // A key of YAML stays, whatever the password is.
    this.#pattern = new RegExp(`(?:${termPattern([...terms, ...encoded], '').source})(?!:\\s)`, 'g')
  }

  replace(text: string, key?: string, known: readonly Span[] = []): string {
    const isChanged = (word: string): boolean => decodeText(word) !== '' && this.#inside(word) !== word
    const spans = [
      ...this.#fieldsIn(text, key, known).filter(({ from, to, secretKey }) =>
        this.#isWhole(text.slice(from, to), secretKey),
      ),
      ...spansOf(text, this.#pattern),
      ...spansOf(text, base64Word, isChanged),
    ]
    return replaceSpans(text, spans, (value) => this.#replacementOf(value))
  }

  #fieldsIn(text: string, key: string | undefined, known: readonly Span[]): Span[] {
    const own = { from: 0, to: text.length, ...(key !== undefined && { secretKey: key }) }
    const isField = key !== undefined || this.#known.answers?.includes(text.trimEnd())
    return [...(isField && !/^(true|false|\$\(\w+\))?$/.test(text) ? [own] : []), ...known, ...credentialSpans(text)]
  }

  /** An entry of a Secret that is not named like a credential is replaced only if its value is known as one. */
  #isWhole(value: string, secretKey: string | undefined): boolean {
    const isNamed = secretKey === undefined || isCredentialName(secretKey)
    return this.#has(value) && (isNamed || !this.#known.isPublic?.(plainOf(value)))
  }

  #has(value: string): boolean {
    return this.#values.has(plainOf(value))
  }

  #add(written: string, secretKey?: string): void {
    const value = plainOf(written)
    if (value === '' || this.#values.has(value) || this.#known.released?.has(value)) return
    const isNamed = secretKey === undefined || isCredentialName(secretKey)
    if (credentialSpans(value).some(({ from, to }) => !isNamed || to - from < value.length)) this.collect(value)
    else if (isNamed) this.#values.add(value)
  }

  #inside(word: string): string {
    const text = decodeText(word)
    const replaced = this.replace(text)
    return replaced === text ? word : encode(replaced)
  }

  #replacementOf(written: string): string {
    const [space = ''] = trailingSpace.exec(written) ?? []
    const value = written.slice(0, written.length - space.length)
    const text = textIn(value)
    if (text !== '' && this.#has(text)) return encode(this.#replacementOf(text)) + space
    if (!this.#values.has(value) && decodeText(value) !== '') return this.#inside(value) + space
    const plain = [...this.#values].find((one) => one !== value && isPercentEncoded(value, one)) ?? value
    // The password of Basic authentication is also used without its user.
    const [, user, password = ''] = /^([\w.@-]+:)(.+)$/.exec(plain) ?? []
    if (user && this.#values.has(password)) return user + this.#replacementOf(password) + space
    const replacement = this.replacements.get(plain) ?? this.#invent(plain)
    this.replacements.set(plain, replacement)
    return replacement + space
  }

  /** The result is itself valid base64, as an entry of a Secret's `data` must be. */
  #invent(value: string): string {
    const number = String(++this.#count)
    const name = `sample${number.padStart(number.length > 2 ? 6 : 2, '0')}`
    if (this.#original.includes(name)) return this.#invent(value)
    if (bootstrapToken.test(value)) return `${number.padStart(6, '0')}.${name.padEnd(16, 'x')}`
    const isKey = value.length >= minKeyLength && canonicalBase64.test(value)
    return isKey ? name + value.slice(name.length).replace(/[^=]/g, 'A') : name
  }
}

/** '' unless the whole value is the base64 of a text. */
function textIn(value: string): string {
  const text = canonicalBase64.test(value) ? decodeText(value) : ''
  return text.trim() === '' ? '' : text
}

function plainOf(written: string): string {
  const value = written.replace(trailingSpace, '')
  const text = textIn(value)
  return text === '' ? value : plainOf(text)
}

function isPercentEncoded(text: string, plain: string): boolean {
  return text.includes('%') && !/\p{Surrogate}/u.test(plain) && encodeURIComponent(plain) === text
}

function encode(text: string): string {
  return btoa(strFromU8(strToU8(text), true))
}
