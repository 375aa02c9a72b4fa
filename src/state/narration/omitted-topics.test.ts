import { expect, it } from 'vitest'
import type { Captions } from '../../../workers/contract/lesson.ts'
import type { WalkthroughStepKey } from '../../../workers/contract/walkthrough.ts'
import { steps as en } from '../../i18n/en/steps.ts'
import { steps as ko } from '../../i18n/ko/steps.ts'
import { stepSentence } from './omitted-topics.ts'

const captions: Captions = { isShown: true, omitted: ['probes', 'replicasets', 'taints'] }
const values = { ownerKind: 'ReplicaSet', message: '1 node(s) had untolerated taint(s)' }
const keys: readonly WalkthroughStepKey[] = [
  'create-replica-set',
  'create-pod',
  'replace',
  'new-replica-set',
  'scale-up',
  'scale-down',
  'unschedulable',
  'taint',
  'shrink',
  'delete-pod',
  'collect',
  'release',
  'adopt',
]

it.each(keys)('words the step %s without an omitted topic, in both languages', (key) => {
  const terms = /ReplicaSet|레플리카셋|taint|테인트/
  for (const text of [en, ko]) {
    expect(stepSentence({ key, values }, text, undefined)).toMatch(terms)
    expect(stepSentence({ key, values }, text, captions)).not.toMatch(terms)
  }
})
