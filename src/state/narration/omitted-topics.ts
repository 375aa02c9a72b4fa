// Keeps the topics that a lesson has not taught yet out of the narration.
import type { Fact } from '../../../workers/contract/causes.ts'
import type { Captions, Topic } from '../../../workers/contract/lesson.ts'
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

export function isOmittedEvent(fact: Fact, captions: Captions | undefined): boolean {
  return captions?.omitted.some((topic) => topic === topicOf(fact)) ?? false
}

function topicOf({ key, values }: Fact): Topic | undefined {
  // The scheduler's message lists the control plane's taint, whatever the pod lacks.
  if (key === 'taint' || key === 'evict' || key === 'unschedulable') return 'taints'
  return values['kind'] === 'ReplicaSet' || values['replicaSet'] !== undefined ? 'replicasets' : undefined
}
