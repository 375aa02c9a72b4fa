// What is secret in a run, and how it is kept out of sight. Everything that shows or publishes a run's text uses this module.
//
// An answer that the terminal hid, a Secret's value, and a credential in a command, a file or an output are masked wherever an
// audience looks: on slides, in captions, on the timeline, in pictures and in problems. What must still run gets other values
// instead: see workers/playground/share/values. e2e/runs/secrets.full.test.ts lists every output.

import type { RecordedInput, SecretList } from '../../workers/contract/recording.ts'
import type { TimedText } from '../../workers/contract/terminal.ts'
import { cacheByText } from '../../workers/simulation/cache-by-text.ts'
import { insertedSpans, type Span } from './credential-fields.ts'
import { credentialSpans, credentialValues, maskSpans, maxMaskedTexts } from './credentials.ts'
import { passwordPlaceholder } from './password-filter.ts'
import { typedFile } from './typed-file.ts'

declare const atob: (base64: string) => string
declare const TextDecoder: new () => { decode(bytes: Uint8Array): string }

/** Every line of the text keeps its number. */
export type SecretMask = (text: string) => string

/** What one input holds. An INSERT may take several inputs, but one of them has its `INTO`. */
type Findings = { readonly values: readonly string[]; readonly mayInsert: boolean }

/** A shorter value, such as `80`, occurs by chance. */
const minLength = 4
/** A shorter value is replaced only as a whole word. */
const distinctLength = 8
/** Masking such a word everywhere would give it away. */
const commonWord =
  /^(true|false|null|none|secret|password|example|admin|root|user|default|localhost|test|production|info|debug|error|https?|stand-in)$/i
/** The `base64` command wraps its output. */
export const base64Word = /^(?:[A-Za-z\d+/]{76}\r?\n)+[A-Za-z\d+/]+={0,2}$|[A-Za-z\d+/]{6,}={0,2}/gm
/** A command whose output is what `base64` has made, or a new random key. */
const printsSecret = /(?:(?:^|[|;&]) *base64|\bopenssl +rand)\b[^\n|;&>)]*(?:\| *tr [^\n|;&>)]*)?(?:$|[;&])/m
const publicPem = /-----BEGIN (CERTIFICATE|[A-Z ]*PUBLIC KEY)/
/** A line that opens or closes a section of a file. */
const structureOnly =
  /^((- )?["']?[\w./-]+["']?(: *[{[|>]?-?| *=? *[{[])|\[[\w. -]+\]|[-{}[\],;]*|-{5}(BEGIN|END) [A-Z ]+-{5})$/
const setting = /^(?:export |- )?["']?[\w./-]+["']?(?:: +| *= *)["']?(.*?)["']?,?$/
const findingsByInput = new WeakMap<RecordedInput, Findings>()
const insertedByLastInput = new WeakMap<RecordedInput, readonly string[]>()

/** Whether the unfinished last line of a program's output asks for a password. */
export function isPasswordPrompt(line: string): boolean {
  return /(?:^|: )(?:\S+ ){0,3}pass(?:word|phrase)(?: (?:for|of|again|\().*)?: ?$/i.test(line)
}

/** The line that an input typed, or '' if it typed none or the terminal hid it. */
export function visibleLine(input: RecordedInput): string {
  return input.type === 'exec' ? input.line : input.type === 'stdin' && !input.isHidden ? input.text : ''
}

/** What an audience may see of it. */
export function publicLine(input: RecordedInput): string {
  return input.type === 'stdin' && input.isUnprompted ? '' : visibleLine(input)
}

/** For what has to repeat a program's input. A single word that no known prompt asked for is no command and no line of a file. */
export function mayBePassword(input: RecordedInput): boolean {
  if (input.type !== 'stdin') return false
  return input.isHidden === true || (input.isUnprompted === true && /^(?!exit\s)\S{3,}[^\s:]\n$/.test(input.text))
}

/** The lines that the terminal hid, unless they were replaced before they were recorded. */
export function hiddenAnswers(input: RecordedInput): string[] {
  if (input.type !== 'stdin' || !input.isHidden) return []
  return input.text.split('\n').filter((line) => /\P{Cc}/u.test(line) && line !== passwordPlaceholder)
}

/** The secrets that inputs hold. The cluster's Secrets are known only to the worker, which adds their values. */
export function secretsIn(inputs: readonly RecordedInput[]): string[] {
  const findings = inputs.map(findingsOf)
  const own = findings.flatMap(({ values }) => values)
  return findings.some(({ mayInsert }) => mayInsert) ? [...own, ...insertedIn(inputs)] : own
}

function findingsOf(input: RecordedInput): Findings {
  let findings = findingsByInput.get(input)
  if (!findings) {
    const values = [...hiddenAnswers(input), ...credentialValues(textOf(input))]
    findings = { values, mayInsert: /\binto\b/i.test(visibleLine(input)) }
    findingsByInput.set(input, findings)
  }
  return findings
}

/** A statement may take several inputs, and an earlier one may have named its table's columns. */
function insertedIn(inputs: readonly RecordedInput[]): readonly string[] {
  const last = inputs.at(-1)
  if (!last) return []
  let values = insertedByLastInput.get(last)
  if (!values) {
    const typed = inputs.map(visibleLine).join('\n')
    values = insertedSpans(typed).map(({ from, to }) => typed.slice(from, to))
    insertedByLastInput.set(last, values)
  }
  return values
}

function textOf(input: RecordedInput): string {
  return input.type === 'apply' || input.type === 'save' ? input.text : (typedFile(input)?.text ?? visibleLine(input))
}

/** Adds what these commands give as credentials, and what they have piped to or from `base64`. */
export function withSecretsOf(
  { values, names }: SecretList,
  commands: readonly { readonly line: string; readonly output: string }[],
): SecretList {
  const more = commands.flatMap(({ line, output }) => {
    const printed = printsSecret.test(line)
      ? (output.replace(/^(\S{76})\r?\n/gm, '$1').match(/^\S+(?=\r?$)/gm) ?? [])
      : []
    const isPublic = [output, ...printed.map(decodeText)].some((text) => publicPem.test(text))
    return [
      ...credentialValues(line),
      ...(isPublic ? [] : printed.filter((word) => !/^\w[\w.]*\/[a-z\d.-]+$|:$/.test(word))),
    ]
  })
  return { values: [...values, ...more], names }
}

/** Whether a value gives nothing away. `names` are those of objects and images, which a picture shows in any case. */
export function isPublicValue(value: string, names?: ReadonlySet<string>): boolean {
  const name = value.replace(/(\.[\w-]+\.svc(\.cluster\.local)?)?(:\d+)?$/, '')
  return value.length < minLength || commonWord.test(value) || names?.has(name) === true
}

/** Matches any of these terms, and a short one only where it is neither a part of a name nor a port. */
export function termPattern(terms: readonly string[], flags: string): RegExp {
  const sources = terms
    .toSorted((a, b) => b.length - a.length)
    .map((term) => {
      const escaped = term.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&')
      const before = /^\d+$/.test(term) ? String.raw`[a-z\d:]` : String.raw`[a-z\d]-?`
      return term.length < distinctLength ? String.raw`(?<!${before})${escaped}(?!-?[a-z\d])` : escaped
    })
  return new RegExp(sources.join('|') || '(?!)', flags)
}

export function spansOf(text: string, pattern: RegExp, accepts: (match: string) => boolean = () => true): Span[] {
  return [...text.matchAll(pattern)].flatMap(({ 0: match, index }) =>
    accepts(match) ? { from: index, to: index + match.length } : [],
  )
}

/** Masks these values, and any credential that the text gives away by its form or its field's name, also inside base64. */
export function secretMask(values: Iterable<string>, names: ReadonlySet<string> = new Set()): SecretMask {
  const plain = [...new Set(values)].flatMap((value) => [value, decodeText(value), ...credentialValues(value)])
  const terms = [...new Set(plain.flatMap(termsOf))].filter((term) => !isPublicValue(term, names))
  const pattern = termPattern(terms, 'gi')
  const isEncoded: (word: string) => boolean = cacheByText((word) => {
    const text = decodeText(word)
    return text !== '' && secretSpans(text).length > 0
  }, maxMaskedTexts)
  const secretSpans = (text: string): Span[] => [
    ...credentialSpans(text),
    ...spansOf(text, pattern),
    ...spansOf(text, base64Word, isEncoded),
    ...cutSpans(text, terms),
  ]
  return cacheByText((text) => maskSpans(text, secretSpans(text)), maxMaskedTexts)
}

export function maskOf({ values, names }: SecretList): SecretMask {
  return secretMask(values, new Set(names))
}

/** The starts of terms whose ends an ellipsis has replaced. */
function cutSpans(text: string, terms: readonly string[]): Span[] {
  return [...text.matchAll(/…/g)].flatMap(({ index: to }) =>
    terms.flatMap((term) => {
      const from = text.lastIndexOf(term.slice(0, distinctLength), to - distinctLength)
      return from >= 0 && to - from >= distinctLength && term.startsWith(text.slice(from, to)) ? { from, to } : []
    }),
  )
}

/** The mask sees the whole output, because a value, a key or a table may be printed in parts. Parts of one line are joined. */
export function maskOutput<T extends TimedText>(output: readonly T[], mask: SecretMask): T[] {
  const joined: T[] = []
  for (const part of output) {
    const start = joined.at(-1)?.text.endsWith('\n') === false ? joined.pop()?.text : ''
    joined.push({ ...part, text: start + part.text })
  }
  const linesOf = (text: string): string[] => text.match(/[^\n]*\n|[^\n]+/g) ?? []
  const lines = linesOf(mask(joined.map(({ text }) => text).join('')))
  let end = 0
  return joined.map((part) => ({ ...part, text: lines.slice(end, (end += linesOf(part.text).length)).join('') }))
}

/** '' unless the word is the base64 of a text. */
export function decodeText(word: string): string {
  try {
    const text = new TextDecoder().decode(Uint8Array.from(atob(word), (byte) => byte.charCodeAt(0)))
    return /[^\P{C}\s]|\ufffd/u.test(text) ? '' : text
  } catch {
    return ''
  }
}

/** The values in JSON or in a file of settings, without their keys and punctuation. Other text counts line by line. */
function partsOf(value: string): string[] {
  const leaves = jsonLeaves(value).filter((leaf) => leaf.length >= minLength)
  if (leaves.length > 0) return leaves.flatMap(partsOf)
  const lines = value
    .trim()
    .split('\n')
    .map((line) => line.trim())
  if (lines.length === 1) return lines
  return lines
    .filter((line) => !structureOnly.test(line))
    .map((line) => {
      const [, part = ''] = setting.exec(line) ?? []
      return part.length < minLength ? line : part
    })
}

function jsonLeaves(text: string): string[] {
  if (!/^\s*[{[]/.test(text)) return []
  const leaves: string[] = []
  try {
    JSON.parse(text, (_key, value: unknown) => {
      if (typeof value === 'string' || typeof value === 'number') leaves.push(String(value))
      return value
    })
  } catch {
    return []
  }
  return leaves
}

/** The forms in which a value reaches a URL: each part, a variable's value, a URL's path, and each percent-encoded. */
function termsOf(value: string): string[] {
  return partsOf(value)
    .flatMap((line) => [line, /^(?:export )?\w+=["']?(.*?)["']?$/.exec(line)?.[1] ?? ''])
    .flatMap((text) => [text, text.replace(/^https?:\/\/[^/]*\/?|[?#].*/g, '')])
    .flatMap((text) => (/\p{Surrogate}/u.test(text) ? [text] : [text, encodeURI(text), encodeURIComponent(text)]))
}
