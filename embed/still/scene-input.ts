// What the page's hooks give a scene, for code that has no page.
import type { Language } from '#common/drawing/drawing.ts'
import { type Reader, type SceneContext, sceneContext } from '#src/features/views/kit/scene-picture.ts'
import type { ViewProps } from '#src/features/views/kit/view-definition.ts'
import type { TextPart, Translated } from '#src/i18n/part.ts'
import type { ReadonlyMirror } from '#src/state/cluster/cluster-store.ts'
import { resolveSubjects } from '#src/state/narration/resolve-subjects.ts'
import type { ViewResult, ViewType } from '#workers/contract/view-models/view-result.ts'
import type { Fence } from '../../common/figure/fence.ts'

/** `names` are those of an author's `focus` and `objects`. */
export function fileContext(
  language: Language,
  cluster: ReadonlyMirror,
  names: readonly string[] = [],
  text: Reader['text'] = <T>(part: TextPart<T>) => part[language] as Translated<T>,
): SceneContext {
  const subjects = resolveSubjects(names, cluster)
  return sceneContext({ language, text, subjects, seesCauses: true, hidesCause: false }, cluster, 'machine')
}

export function focusOf({ focus = '' }: Fence['attributes']): string[] {
  return focus.match(/[^\s,]+/g) ?? []
}

export function viewProps({ content, atMs, traffic, chart, problems, report }: ViewResult): ViewProps<ViewType> {
  return { model: content?.model, atMs, traffic, chart, problems, report }
}
