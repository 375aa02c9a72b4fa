// Finds the document and line that an object came from, in the files that were applied.

import { stringAt } from '../../apimachinery/json-value.ts'
import {
  type ManifestDocument,
  type ManifestFile,
  manifestItems,
  readManifests,
} from '../../clients/kubectl/resource/manifest-reader.ts'
import type { ObjectKey, Problem } from '../../contract/problems.ts'
import type { ManifestReport, Rejection } from '../../protocols/manifest-report.ts'
import type { ViewContext } from '../views/view-context.ts'

/** A file is parsed when a problem first needs it. */
const parsed = new WeakMap<ManifestReport, ManifestFile>()

function parse(report: ManifestReport): ManifestFile {
  const known = parsed.get(report)
  if (known) return known
  const { documents, errors } = readManifests(report.text)
  const file = { documents: manifestItems(documents), errors }
  parsed.set(report, file)
  return file
}

/** With the items of a List in its place. */
export function documentsOf(report: ManifestReport): readonly ManifestDocument[] {
  return parse(report).documents
}

/** In a terminal, kubectl counts the line of a syntax error from the start of its document. */
export function withSyntaxLine(report: ManifestReport, rejection: Rejection): Rejection {
  const faultLine =
    rejection.faultLine ?? parse(report).errors.find(({ message }) => rejection.message.includes(message))?.line
  return faultLine === undefined ? rejection : { ...rejection, faultLine }
}

export function documentKey({ value }: ManifestDocument, defaultNamespace: string): ObjectKey {
  const namespace = stringAt(value, 'metadata', 'namespace') || defaultNamespace
  return { kind: stringAt(value, 'kind'), namespace, name: stringAt(value, 'metadata', 'name') }
}

/** Standard input and the output of Kustomize have no line that the user could open. */
export function isOpenable({ file, isKustomization }: ManifestReport): boolean {
  return file !== 'STDIN' && !isKustomization
}

/** The latest file that has the object wins. A field that the file lacks gives the line of its nearest parent. */
export function sourceOf(context: ViewContext, object: ObjectKey, field: string): Problem['source'] {
  for (const report of [...context.viewState.manifests.values()].reverse()) {
    if (!isOpenable(report) || !report.text.includes(object.name)) continue
    const document = documentsOf(report).findLast((one) => {
      const { kind, namespace, name } = documentKey(one, report.namespace)
      return kind === object.kind && name === object.name && (object.namespace === '' || namespace === object.namespace)
    })
    if (document) return { file: report.file, line: document.lineOf(field) }
  }
  return undefined
}

/** Whether a document's object or its namespace has been deleted since the file was applied. */
export function isDeletedSince(
  { viewState }: ViewContext,
  { kind, namespace, name }: ObjectKey,
  { atMs }: ManifestReport,
): boolean {
  return [`Namespace//${namespace}`, `${kind}/${namespace}/${name}`, `${kind}//${name}`].some(
    (key) => (viewState.deletions.get(key) ?? 0) > atMs,
  )
}

/** Files that are applied further apart are versions of an application, and not parts of it. */
export const sameInputMs = 10_000
