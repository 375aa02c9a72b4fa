// storage:CLAIM. A chain of references leads from the path in a container, through the claim and the volume, to a disk.

import type { ReactNode } from 'react'
import { usePlainSentence } from '#src/explain/problems/sentence-text.ts'
import { kitText } from '#src/i18n/explain/views/kit.ts'
import { storageText } from '#src/i18n/explain/views/storage.ts'
import { useText } from '#src/i18n/text.ts'
import { classNames } from '#src/ui/class-names.ts'
import type { StorageModel, StorageState } from '#workers/contract/view-models/storage.ts'
import { Headline } from '../kit/headline.tsx'
import { SceneView } from '../kit/scene-view.tsx'
import { useStage } from '../kit/stage.tsx'
import { Status, type Tone } from '../kit/status.tsx'
import { usePodNotes } from '../kit/use-pod-notes.ts'
import type { ViewDefinition, ViewProps } from '../kit/view-definition.ts'
import { useHidesCause } from '../use-visible-problems.ts'
import { layOutStorage } from './lay-out-storage.ts'
import { storageScene } from './storage-scene.ts'
import { storageSentence } from './storage-sentence.ts'
import './storage.css'

export const storageView: ViewDefinition<'storage'> = { Body: StorageBody }

const tones: Readonly<Record<StorageState, Tone>> = {
  'in-use': 'neutral',
  'not-written': 'neutral',
  unused: 'neutral',
  'pod-waiting': 'waiting',
  'node-down': 'bad',
  'waiting-for-pod': 'waiting',
  'waiting-for-scheduler': 'waiting',
  'scheduler-bypassed': 'bad',
  provisioning: 'waiting',
  'provisioning-failed': 'bad',
  'no-volume': 'bad',
  'no-class': 'bad',
  'named-volume': 'bad',
  terminating: 'waiting',
  finalizing: 'waiting',
  lost: 'bad',
  released: 'neutral',
  'no-claim': 'bad',
}

function StorageBody({ model, problems }: ViewProps<'storage'>): ReactNode {
  const plain = usePlainSentence()
  const text = { ...useText(kitText), ...useText(storageText) }
  const { width, height } = useStage()
  const { state, claim, onDelete } = model
  const isNarrow = width < 660
  const lines = width < 440 && height >= 330 ? 3 : height < 190 ? 1 : 2
  const effectsHeight = height >= (isNarrow ? 460 : 255) ? (isNarrow ? 84 : 42) : 0
  const hidesCause = useHidesCause()
  // The other states name their cause themselves.
  const cause = tones[state] === 'waiting' ? plain(problems?.[0]?.title) : ''
  const scene = storageScene(model, text, usePodNotes())
  return (
    <div className={classNames('storage', isNarrow && 'is-narrow')}>
      <Headline
        tone={cause ? 'bad' : tones[state]}
        lines={lines}
        sentence={hidesCause ? `${claim.name}: ${claim.phase}` : storageSentence(model, text, cause)}
      />
      <SceneView layout={layOutStorage(scene, { width, height: height - Math.max(26, lines * 19) - effectsHeight })} />
      {effectsHeight > 0 && onDelete && <DeletionEffects onDelete={onDelete} />}
    </div>
  )
}

function DeletionEffects({ onDelete: { pod, claim } }: { readonly onDelete: NonNullable<StorageModel['onDelete']> }) {
  const text = useText(storageText)
  const takesClaim = pod === 'claim-deleted' || pod === 'claim-terminating'
  const isLostWithClaim = claim === 'deleted' || claim === 'recycled'
  const effect = (title: string, isLost: boolean, why: string): ReactNode => (
    <div>
      <dt>
        {title} <Status tone={isLost ? 'bad' : 'good'}>{isLost ? text.dataLost : text.dataStays}</Status>
      </dt>
      <dd className="view-note">{why}</dd>
    </div>
  )
  return (
    <dl className="storage-effects view-rule">
      {effect(text.ifPodDeleted, takesClaim && isLostWithClaim, text.podEffects[pod])}
      {effect(text.ifClaimDeleted, isLostWithClaim, text.claimEffects[claim])}
    </dl>
  )
}
