import { lazy, type ReactNode, useEffect, useState } from 'react'
import { createPortal } from 'react-dom'
import type { Target } from '#workers/contract/target.ts'
import { actionText } from '../../i18n/explain/actions.ts'
import { useText } from '../../i18n/text.ts'
import { useObject } from '../../state/cluster/cluster-store.ts'
import { useLesson } from '../../state/lessons/lesson.ts'
import { useCan } from '../../state/mode/use-can.ts'
import { useSession } from '../../state/storage/session.ts'
import { usePlacement } from '../../state/views/placement.ts'
import { select, targetKey, useSelection } from '../../state/views/selection.ts'
import { announceText } from '../../ui/announce.ts'
import { LazyBoundary } from '../../ui/lazy-boundary.tsx'
import { chooseAction } from '../choose-action.tsx'
import { ContextMenu } from '../context-menu.tsx'
import { lineOf } from '../direct-action.ts'
import { pictureIn } from '../picture-in.ts'
import { PlacementChoice } from '../placement/placement-choice.tsx'
import { useReceipts } from '../run-action.ts'
import { useActions } from '../use-actions.ts'
import { ActionButtons } from './action-buttons.tsx'
import { stopAsking, useBar } from './bar-store.ts'
import { BarSubject } from './bar-subject.tsx'
import { Preview } from './preview.tsx'
import { ProblemCount } from './problem-count.tsx'
import { PromptForm } from './prompt-form.tsx'
import { ReceiptLine } from './receipt-line.tsx'
import { SelectionProblem } from './selection-problem.tsx'
import { useClusterProblems } from './use-cluster-problems.ts'
import { useFollowedSelection } from './use-followed-selection.ts'

export { ProblemCount }

const UndoAction = lazy(async () => ({ default: (await import('./undo-action.tsx')).UndoAction }))

type Props = {
  /** The element that holds the picture and the bar. */
  readonly root: HTMLElement
  readonly resultSlot: HTMLElement
  readonly early: { current: Event | undefined }
  readonly invitation: ReactNode
}

export function BarContent({ root, resultSlot, early, invitation }: Props): ReactNode {
  const hasHeaderUndo = useCan('undo')
  const placement = usePlacement(({ request }) => request)
  const placed = useObject(placement?.uid ?? '')
  const subject = useBar((bar) => bar.subject)
  const selection = useSelection((state) => state.target)
  const selected = selection ?? subject
  const target: Target | undefined = placed ? { type: 'object', uid: placed.uid } : selected
  const key = targetKey(target)
  // A view gives its subject more main actions, which need places of their own.
  const hasContext = useBar(({ contexts }) => key in contexts)
  const actionsId = useSession(({ id }) => `${id} ${key} ${hasContext}`)
  // An earlier command would seem to explain the present state.
  const receipt = useReceipts((all) =>
    all[key]?.state === 'running' ? all[key] : Object.values(all).find(({ isLast }) => isLast),
  )
  const counts = useClusterProblems()
  const isGone = useFollowedSelection()
  useEffect(clearOutdatedSelection, [])
  return (
    <>
      <div ref={announceText} className="bar-subject">
        {target && <BarSubject key={key} target={target} />}
      </div>
      {placement && placed ? (
        <PlacementChoice pod={placed} request={placement} root={root} />
      ) : target && !(isGone && counts.problems > 0) ? (
        <Actions key={actionsId} id={actionsId} target={target} root={root} />
      ) : (
        <ProblemCount {...counts}>{invitation}</ProblemCount>
      )}
      {createPortal(
        <>
          {receipt && <ReceiptLine key={receipt.id} receipt={receipt} />}
          <LazyBoundary>{receipt && !hasHeaderUndo && <UndoAction action={receipt.action} />}</LazyBoundary>
        </>,
        resultSlot,
      )}
      {selection && !placed && <SelectionProblem key={key} target={selection} />}
      <ContextMenu root={root} early={early} />
    </>
  )
}

type ActionsProps = { readonly id: string; readonly target: Target; readonly root: HTMLElement }

function Actions({ id, target, root }: ActionsProps): ReactNode {
  const text = useText(actionText)
  const actions = useActions(target)
  const askingName = useBar(({ asking }) => asking)
  const [pointedName, setPointed] = useState('')
  const [pointed, asking] = [pointedName, askingName].map((name) => actions.find((one) => one.name === name))
  const leave = (): void => {
    pictureIn(root).focus({ preventScroll: true })
    stopAsking()
  }
  if (asking && 'prompt' in asking)
    return (
      <PromptForm
        key={asking.name}
        prompt={asking.prompt}
        onCancel={leave}
        onSubmit={(effect, value) => {
          leave()
          chooseAction(target, { name: asking.name, label: asking.label, value, ...effect })
        }}
      />
    )
  return (
    <>
      <ActionButtons id={id} target={target} actions={actions} onPoint={setPointed} onLeave={leave} />
      {pointed && !('open' in pointed) && (
        <Preview line={lineOf(pointed)} note={'fault' in pointed ? text.noCommand : ''} />
      )}
    </>
  )
}

/** A selection would outlast its run, or look like a subject of a lesson's next step. */
function clearOutdatedSelection(): () => void {
  const stops = [
    useLesson.subscribe(({ stepStartMs }, before) => stepStartMs !== before.stepStartMs && select(undefined)),
    useSession.subscribe(({ id }, before) => id !== before.id && select(undefined)),
  ]
  return () => {
    for (const stop of stops) stop()
  }
}
