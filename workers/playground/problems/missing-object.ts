// The wording for a reference that does not resolve, with the nearest thing that does exist.
import type { KubeObject } from '../../apimachinery/object.ts'
import { distance } from '../../clients/kubectl/suggestions.ts'
import type { ObjectKey, Sentence } from '../../contract/problems.ts'
import { code, type Finding, kubectl, sentence } from './finding.ts'
import type { Survey } from './survey.ts'

const koreanKinds: Readonly<Record<string, string>> = {
  ConfigMap: '컨피그맵',
  Secret: '시크릿',
  Service: '서비스',
  ServiceAccount: '서비스 어카운트',
  PersistentVolumeClaim: '퍼시스턴트볼륨클레임',
  StorageClass: '스토리지클래스',
  Namespace: '네임스페이스',
  Deployment: '디플로이먼트',
}

export function koreanKind(kind: string): string {
  return koreanKinds[kind] ?? kind
}

/** The candidate that `wanted` is most likely a misspelling of. */
export function nearest(wanted: string, candidates: readonly string[]): string | undefined {
  const fold = (text: string): string => text.toLowerCase().replace(/[-_.]/g, '')
  const allowed = wanted.length > 4 ? 2 : 1
  return candidates
    .map((candidate) => ({ candidate, edits: distance(fold(wanted), fold(candidate)) }))
    .filter(
      ({ candidate, edits }) =>
        edits <= allowed || wanted.startsWith(`${candidate}-`) || candidate.startsWith(`${wanted}-`),
    )
    .sort((a, b) => a.edits - b.edits)[0]?.candidate
}

/** `isSuitable` limits the objects that are suggested in its place. */
export function missingObject(
  survey: Survey,
  missing: ObjectKey,
  isSuitable: (object: KubeObject) => boolean = () => true,
): Pick<Finding, 'cause' | 'missing' | 'title' | 'advice' | 'command'> {
  const { kind, namespace, name } = missing
  return {
    cause: 'missing-object',
    missing,
    title: sentence(`There is no ${kind} ${code(name)}.`, `${koreanKind(kind)} ${code(name)}이(가) 없습니다.`),
    advice: nearMatch(survey, missing, isSuitable),
    command: kubectl(`get ${kind === 'PersistentVolumeClaim' ? 'pvc' : kind.toLowerCase()}`, namespace),
  }
}

function nearMatch(
  { context }: Survey,
  { kind, namespace, name }: ObjectKey,
  isSuitable: (object: KubeObject) => boolean,
): Sentence | undefined {
  const elsewhere = context
    .list(kind)
    .filter(isSuitable)
    .find(({ metadata }) => metadata.name === name)?.metadata.namespace
  if (elsewhere)
    return sentence(
      `One of that name is in the namespace ${code(elsewhere)}, but it is looked for in ${code(namespace)}.`,
      `같은 이름이 ${code(elsewhere)} 네임스페이스에 있지만, ${code(namespace)}에서 찾고 있습니다.`,
    )
  const local = context
    .list(kind, namespace || undefined)
    .filter(isSuitable)
    .map(({ metadata }) => metadata.name)
  const similar = nearest(name, local)
  return similar
    ? sentence(`Did you mean ${code(similar)}?`, `비슷한 이름으로 ${code(similar)}이(가) 있습니다.`)
    : undefined
}
