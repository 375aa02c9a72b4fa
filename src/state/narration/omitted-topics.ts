// Keeps the topics that a lesson has not taught yet out of the narration.
import type { Fact } from '../../../workers/contract/causes.ts'
import type { Captions } from '../../../workers/contract/lesson.ts'
import type { WalkthroughStepKey } from '../../../workers/contract/walkthrough.ts'
import type { SimplerSentences } from '../../i18n/en/steps.ts'
import type { LazyMessages } from '../../i18n/lazy-text.ts'

export function stepSentence(
  { key, values }: { readonly key: WalkthroughStepKey; readonly values: Fact['values'] },
  text: LazyMessages['steps'],
  captions: Captions | undefined,
): string {
  const without: SimplerSentences = text.without
  const simpler = captions?.omitted.map((topic) => without[topic]?.[key]).find(Boolean)
  return (simpler ?? text.sentences[key].text)(values)
}
