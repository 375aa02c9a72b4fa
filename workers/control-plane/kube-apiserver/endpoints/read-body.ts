// Parses request bodies that arrive as text, and collects the strict decoding errors, such as duplicate fields, that
// the parsed value no longer shows. Like Decode and unmarshal in apimachinery/pkg/runtime/serializer/json.
import { inOrderOfText, jsonFindings } from '#workers/apimachinery/json-findings.ts'
import { badRequestStatus } from '#workers/apimachinery/status-error.ts'
import { readYamlDocuments } from '#workers/apimachinery/yaml-reader.ts'
import { unknownField } from '#workers/apis/decode.ts'
import { reject } from '../status-error.ts'

/** Returns all strict decoding errors, given the fields that are unknown to the kind. */
export type Findings = (unknownFields: readonly string[]) => readonly string[]
export type ReadBody = { readonly value: unknown; readonly findings: Findings }

const shownBytes = 30

/** Parses JSON. `kind` is the expected kind. For a custom resource, duplicates count even within unknown fields. */
export function readJson(text: string, kind: string, isCustom: boolean): ReadBody {
  const { error, duplicates } = jsonFindings(text)
  if (error !== undefined) {
    const reason = `couldn't get version/kind; json parse error: ${error}`
    reject(badRequestStatus(unrecognized(kind, reason, text)))
  }
  const value = JSON.parse(text) as unknown
  return { value, findings: (unknown) => findingsOf(text, duplicates, unknown, isCustom) }
}

/** Parses the first document of a YAML text. */
export function readYaml(text: string, kind: string): ReadBody {
  const { value, error, duplicates } = readYamlText(text)
  if (error !== undefined) return reject(badRequestStatus(unrecognized(kind, error, text)))
  const own = duplicates.length === 0 ? [] : [`yaml: unmarshal errors:\n${duplicates.join('\n')}`]
  return { value, findings: (unknown) => [...own, ...unknown.map(unknownField)] }
}

export type YamlText = {
  readonly value: unknown
  readonly error: string | undefined
  /** Lines like `  line 4: key "name" already set in map`. */
  readonly duplicates: readonly string[]
}

/** Parses the first document of a text, without checking its type. */
export function readYamlText(text: string): YamlText {
  // JSON is valid YAML, and faster to parse.
  if (/^[[{]/.test(text)) {
    const { error, duplicates } = jsonFindings(text)
    if (error === undefined && duplicates.length === 0)
      return { value: JSON.parse(text) as unknown, error: undefined, duplicates: [] }
  }
  const { documents, errors } = readYamlDocuments(text)
  const [error] = errors
  if (error?.index === 0)
    return { value: null, error: error.message.replace(/^error converting YAML to JSON: /, ''), duplicates: [] }
  const [document] = documents
  if (document === undefined || document.index > 0) return { value: null, error: undefined, duplicates: [] }
  const duplicates = document.duplicates.map(({ key, line }) => {
    return `  line ${line}: key ${JSON.stringify(key)} already set in map`
  })
  return { value: document.value, error: undefined, duplicates }
}

function duplicateField(path: string): string {
  return `duplicate field ${JSON.stringify(path)}`
}

function findingsOf(
  text: string,
  duplicates: readonly string[],
  unknown: readonly string[],
  isCustom: boolean,
): readonly string[] {
  // A custom resource is first decoded as a map, and only then checked against its schema.
  if (isCustom) return [...duplicates.map(duplicateField), ...unknown.map(unknownField)]
  const twice = new Set(duplicates.filter((path) => !unknown.some((field) => isWithin(path, field))))
  if (twice.size === 0) return unknown.map(unknownField)
  const all = inOrderOfText(text, [...new Set([...unknown, ...twice])])
  return all.map((path) => (twice.has(path) ? duplicateField(path) : unknownField(path)))
}

/** The decoder does not descend into unknown fields. */
function isWithin(path: string, field: string): boolean {
  return path === field || path.startsWith(`${field}.`) || path.startsWith(`${field}[`)
}

function unrecognized(kind: string, error: string, text: string): string {
  return `the object provided is unrecognized (must be of type ${kind}): ${error} (${summary(text)})`
}

/** Like summarizeData: text that looks like JSON is shown as it is, and anything else in hexadecimal. */
function summary(text: string): string {
  if (text === '') return '<empty>'
  let [size, shown, bytes] = [0, '', '']
  for (const char of text.slice(0, shownBytes + 1)) {
    const hex = encodeURIComponent(/[\ud800-\udfff]/u.test(char) ? '\ufffd' : char)
    const own = hex.startsWith('%') ? hex.slice(1).split('%') : [hex.charCodeAt(0).toString(16)]
    size += own.length
    bytes += own.join('')
    if (size <= shownBytes) shown += char
  }
  if (text.startsWith('{')) return size > shownBytes ? `${shown} ...` : shown
  return size > shownBytes ? `${bytes.slice(0, 2 * shownBytes).toLowerCase()} ...` : bytes.toLowerCase()
}
