// Keeps the topics and parts that a lesson has not taught yet out of the narration.
import { allParts, isDrawn, type Parts } from '#lesson/parts.ts'
import type { Fact } from '#workers/contract/causes.ts'
import type { Captions, Part } from '#workers/contract/lesson.ts'
import type { WalkthroughStepKey } from '#workers/contract/walkthrough.ts'
import type { SimplerSentences } from '../../i18n/en/steps.ts'
import type { LazyMessages } from '../../i18n/lazy-text.ts'

type Step = { readonly key: WalkthroughStepKey; readonly values: Fact['values'] }
type Text = LazyMessages['steps']

/** Steps that happen wholly inside a part. */
const innerSteps: Partial<Record<WalkthroughStepKey, Part>> = { admit: 'kube-apiserver', bind: 'kube-scheduler' }
/** These say that one component runs or is down, which would be false of its whole machine. */
const aboutComponent = /^(component-\w+|node-(kubelet-down|unready|restored)|machine)$/
/** Values that name an actor. Any other may be the user's own text. */
const actorValues = ['actor', 'source', 'kind', 'ownerKind']

/** Whether a step gets no caption of its own. */
export function isMerged({ key }: Step, parts: Parts): boolean {
  return !isDrawn(parts, innerSteps[key] ?? '')
}

export function stepSentence(step: Step, text: Text, captions: Captions | undefined, parts?: Parts): string {
  const { key, values } = step
  const without: SimplerSentences = text.without
  const closed = closedParts(parts).map((part) => (part === 'ReplicaSet' ? 'replicasets' : part))
  const simpler = [...(captions?.omitted ?? []), ...closed].map((topic) => without[topic]?.[key]).find(Boolean)
  return renameParts((simpler ?? text.sentences[key].text)(values), step, text, parts)
}

export function stepTitle({ key }: Step, text: Text, parts: Parts): string {
  return renameParts(text.sentences[key].title, { key, values: {} }, text, parts)
}

function renameParts(sentence: string, { key, values }: Step, text: Text, parts: Parts): string {
  if (aboutComponent.test(key)) return sentence
  const quoted = Object.entries(values).flatMap(([name, value]) =>
    actorValues.includes(name) || !sentence.includes(String(value)) ? [] : String(value),
  )
  return closedParts(parts).reduce(
    // A pod called etcd keeps its name, and an error its text.
    (result, part) =>
      quoted.some((value) => text.renamePart(part, value) !== value) ? result : text.renamePart(part, result),
    sentence,
  )
}

function closedParts(parts: Parts): readonly Part[] {
  return allParts.filter((part) => !isDrawn(parts, part))
}
