// Two objects without `---` between them. kubectl keeps the last value of each key, so the first is lost without an error.

import { normalizeLines } from '#workers/apimachinery/yaml-lines.ts'
import { readManifests } from '#workers/clients/kubectl/resource/manifest-reader.ts'
import type { ObjectKey } from '#workers/contract/problems.ts'
import type { ManifestReport } from '#workers/protocols/manifest-report.ts'
import { because } from '../causes/table.ts'
import { type Finding, keyText, kubectl } from '../finding.ts'
import { documentKey, isDeletedSince, isOpenable } from '../manifest-lines.ts'
import { quote } from '../stand-ins.ts'
import type { Survey } from '../survey.ts'

/** `line` is where the next object starts. */
type LostObject = { readonly object: ObjectKey; readonly line: number }

const lostByReport = new WeakMap<ManifestReport, readonly LostObject[]>()

export function* separatorProblems(survey: Survey): Iterable<Finding> {
  for (const report of survey.context.viewState.manifests.values()) {
    const lost = lostByReport.get(report) ?? [...lostObjects(report)]
    lostByReport.set(report, lost)
    for (const { object, line } of lost) {
      if (survey.get(object.kind, object.namespace, object.name) ?? survey.get(object.kind, '', object.name)) continue
      if (isDeletedSince(survey.context, object, report)) continue
      survey.rejected.add(keyText(object))
      yield {
        ...because('missing-separator', { object: `${object.kind}/${object.name}` }),
        object,
        evidence: '',
        ...(isOpenable(report) && { source: { file: report.file, line } }),
        command: kubectl(`get ${quote(object.kind.toLowerCase())}`, quote(object.namespace)),
      }
    }
  }
}

/** Scans lines, so that a correct file is never parsed. */
function* lostObjects({ text, namespace }: ManifestReport): Iterable<LostObject> {
  const lines = normalizeLines(text).split('\n')
  const seen = new Set<string>()
  let start = 0
  for (const [index, line] of lines.entries()) {
    const [key] = /^(---|apiVersion:|kind:)/.exec(line) ?? []
    if (!key) continue
    if (key !== '---' && seen.has(key)) {
      const [document] = readManifests(lines.slice(start, index).join('\n')).documents
      const object = document && documentKey(document, namespace)
      if (object?.kind && object.name) yield { object, line: index + 1 }
    }
    if (key === '---' || seen.has(key)) {
      seen.clear()
      start = index
    }
    seen.add(key)
  }
}
