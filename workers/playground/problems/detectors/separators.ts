// Two objects without `---` between them. kubectl keeps the last value of each key, so the first is lost without an error.
import { normalizeLines } from '../../../apimachinery/yaml-lines.ts'
import { readManifests } from '../../../clients/kubectl/resource/manifest-reader.ts'
import type { ObjectKey } from '../../../contract/problems.ts'
import type { ManifestReport } from '../../../protocols/manifest-report.ts'
import { code, type Finding, keyText, kubectl, sentence } from '../finding.ts'
import { documentKey } from '../manifest-lines.ts'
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
      survey.rejected.add(keyText(object))
      const name = code(`${object.kind}/${object.name}`)
      yield {
        cause: 'missing-separator',
        object,
        title: sentence(
          `${name} was not created, because no \`---\` follows it.`,
          `뒤에 \`---\` 구분선이 없어 ${name}이(가) 생성되지 않았습니다.`,
        ),
        advice: sentence('The next object overwrites its fields.', '다음 오브젝트가 그 필드를 덮어씁니다.'),
        evidence: '',
        ...(report.file !== 'STDIN' && { source: { file: report.file, line } }),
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
