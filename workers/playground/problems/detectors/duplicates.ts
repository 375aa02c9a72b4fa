// Two documents for one object. kubectl applies the second as an update of the first, or fails on an immutable field.
import { stringAt } from '#workers/apimachinery/json-value.ts'
import { parseApiVersion } from '#workers/apimachinery/object.ts'
import type { ManifestDocument } from '#workers/clients/kubectl/resource/manifest-reader.ts'
import type { ManifestReport } from '#workers/protocols/manifest-report.ts'
import { because } from '../causes/table.ts'
import { type Finding, keyText, kubectl } from '../finding.ts'
import { documentKey, documentsOf, isOpenable, sameInputMs } from '../manifest-lines.ts'
import { quote } from '../stand-ins.ts'
import type { Survey } from '../survey.ts'

type Definition = { readonly report: ManifestReport; readonly document: ManifestDocument }

const namesByReport = new WeakMap<ManifestReport, readonly string[]>()

export function* duplicateProblems(survey: Survey): Iterable<Finding> {
  for (const report of survey.context.viewState.manifests.values()) yield* duplicatesIn(survey, [report])
}

export function duplicateWarnings(survey: Survey): Iterable<Finding> {
  return duplicatesIn(survey, [...survey.context.viewState.manifests.values()])
}

function* duplicatesIn(survey: Survey, reports: readonly ManifestReport[]): Iterable<Finding> {
  const names = reports.flatMap(scanNames)
  if (new Set(names).size === names.length) return
  const seen = new Map<string, Definition>()
  for (const report of reports)
    for (const document of documentsOf(report)) {
      const object = documentKey(document, report.namespace)
      // A hook is deleted before its successor is created, and many files repeat their Namespace.
      if (
        !object.name ||
        object.kind === 'Namespace' ||
        stringAt(document.value, 'metadata', 'annotations', 'helm.sh/hook')
      )
        continue
      const key = `${parseApiVersion(stringAt(document.value, 'apiVersion')).group} ${keyText(object)}`
      const first = seen.get(key)
      seen.set(key, { report, document })
      if (
        !first ||
        bodyOf(first.document) === bodyOf(document) ||
        Math.abs(report.atMs - first.report.atMs) > sameInputMs
      )
        continue
      if (!survey.get(object.kind, object.namespace, object.name) && !survey.get(object.kind, '', object.name)) continue
      const isSameFile = first.report === report
      if (isSameFile) for (const keys of [survey.rejected, survey.duplicated]) keys.add(keyText(object))
      yield {
        ...because('duplicate-object', {
          object: `${object.kind}/${object.name}`,
          first: `${first.report.file}:${first.document.lineOf('metadata.name')}`,
          isSameFile,
        }),
        object,
        evidence: `metadata.name: ${object.name}`,
        ...(isOpenable(report) && { source: { file: report.file, line: document.lineOf('metadata.name') } }),
        command: kubectl(
          `get ${quote(object.kind.toLowerCase())} ${quote(object.name)} -o yaml`,
          quote(object.namespace),
        ),
      }
    }
}

function bodyOf({ value }: ManifestDocument): string {
  return JSON.stringify({ ...value, metadata: undefined })
}

/** The kind and name of each document, without parsing. Documents in an unusual style look alike, and so are parsed. */
function scanNames(report: ManifestReport): readonly string[] {
  const names =
    namesByReport.get(report) ??
    report.text.split(/^---/m).flatMap((text) => {
      const kind = /^(?:kind|\{[^{]*"kind"): *["']?(\w+)/m.exec(text)?.[1]
      const metadata = text.slice(text.search(/^metadata:/m))
      const indent = /\n( +)\w/.exec(metadata)?.[1] ?? ''
      const name = new RegExp(`(?:^metadata: *\\{ *|\\n${indent})name: *["']?([\\w.:-]+)`).exec(metadata)?.[1]
      return kind ? `${kind}/${name ?? ''}` : []
    })
  namesByReport.set(report, names)
  return names
}
