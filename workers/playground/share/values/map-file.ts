// Visits the values of a file. A manifest's are replaced where they stand, so that the rest keeps its layout.
import { isScalar, parseAllDocuments, visit } from 'yaml'
import { isObject, listAt, stringAt } from '#workers/apimachinery/json-value.ts'
import { readYamlDocuments } from '#workers/apimachinery/yaml-reader.ts'
import { mapFields, mapValues, type Visitor } from './map-fields.ts'

const structuredFile = /\.(?:ya?ml|json)$/
const settingsFile = /(?:^|[/.])(?:env|properties|ini|toml|cfg)(?:\.\w+)?$/
/** Helm and npm interpret these. */
const projectFile = /(?:^|\/)(?:templates\/.*|Chart\.yaml|package(?:-lock)?\.json)$/

const commentAtStart = /^[ \t]*#.*\n?|[ \t]+#.*/gm
const commentAfterScalar = /(?<=\n)[ \t]*#.*\n?|[ \t]*#.*/g

/** The Kubernetes objects in a file. */
export function objectsIn(text: string): unknown[] {
  return /\bkind"?:/.test(text) ? readYamlDocuments(text).documents.flatMap(({ value }) => itemsOf(value)) : []
}

/** A file without a name, such as a command's input, counts as a manifest if it has objects. */
export function mapFile(name: string, text: string, visitor: Visitor): string {
  const place = { owner: name, field: '' }
  if (settingsFile.test(name)) return visitor.settings(text, place)
  if (projectFile.test(name) || !(structuredFile.test(name) || /^apiVersion:/m.test(text))) {
    visitor.program(text, place)
    return text
  }
  const documents = parseAllDocuments(text, { uniqueKeys: false })
  // A failed apply holds the same values as the corrected one.
  if (documents.some(({ errors }) => errors.length > 0)) return visitor.settings(text, place)
  const changes = new Map<string, unknown>()
  const recording: Visitor = {
    ...visitor,
    program: (program, { field }) => visitor.program(program, { ...place, field }),
  }
  for (const item of documents.flatMap((document) => itemsOf(document.toJS()))) {
    const isKustomization =
      /kustomization\.ya?ml$/.test(name) || /^kustomize\.config/.test(stringAt(item, 'apiVersion'))
    if (isKustomization) collectChanges(item, mapKustomization(item, recording, name), changes)
    else if (stringAt(item, 'kind')) collectChanges(item, mapFields(item, recording), changes)
    else collectChanges(item, mapValues(item, recording, place), changes)
  }
  let [result, end] = ['', 0]
  const copyUpTo = (to: number): void => {
    const between = text.slice(end, to)
    result += between.replace(end === 0 ? commentAtStart : commentAfterScalar, (comment) =>
      visitor.comment(comment, place),
    )
  }
  for (const document of documents)
    visit(document, (role, node) => {
      if (!isScalar(node) || !node.range) return
      const [from, to] = node.range
      copyUpTo(from)
      const replaced = role === 'key' ? undefined : changes.get(String(node.value))
      const source = text.slice(from, to)
      result += replaced === undefined ? source : scalarOf(replaced, source)
      end = to
    })
  copyUpTo(text.length)
  return result
}

function itemsOf(document: unknown): readonly unknown[] {
  return stringAt(document, 'kind').endsWith('List') ? listAt(document, 'items') : [document]
}

/** kustomize interprets all but the literals of its generators. */
function mapKustomization(kustomization: unknown, visitor: Visitor, owner: string): unknown {
  return JSON.parse(JSON.stringify(kustomization ?? null), (key, node: unknown) => {
    if (key === 'patch') visitor.program(String(node), { owner, field: key })
    if (key !== 'literals' || !Array.isArray(node)) return node
    return node.map((literal) =>
      String(literal).replace(
        /^([^=]*)=(.*)$/s,
        (_, field: string, value: string) => `${field}=${visitor.value(value, { owner, field })}`,
      ),
    )
  })
}

function collectChanges(before: unknown, after: unknown, changes: Map<string, unknown>): void {
  if (Array.isArray(before) || isObject(before))
    for (const [key, inner] of Object.entries(before))
      collectChanges(inner, (after as Record<string, unknown>)[key], changes)
  else if (before !== after) changes.set(String(before), after)
}

/** A block keeps its header and its indentation. */
function scalarOf(value: unknown, source: string): string {
  const [, header, indent = ''] = /^(\|[-+]?).*\n(?:[ \t]*\n)*( +)/.exec(source) ?? []
  const text = String(value)
  if (header) return `${header}\n${text.trim().replace(/^(?=.)/gm, indent)}\n`
  const isPlain =
    typeof value === 'number' || (/^[\w/][\w./:=@+-]*$/.test(text) && /[a-z]/i.test(text) && !/^["']/.test(source))
  return (isPlain ? text : JSON.stringify(text)) + (source.endsWith('\n') ? '\n' : '')
}
