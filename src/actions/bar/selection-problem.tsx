import { type ReactNode, useEffect, useState } from 'react'
import type { Target } from '#workers/contract/target.ts'
import { actionText } from '../../i18n/explain/actions.ts'
import { useLanguage, useText } from '../../i18n/text.ts'
import { currentCluster, useCluster } from '../../state/cluster/cluster-store.ts'
import { useCan } from '../../state/mode/use-can.ts'
import { Button } from '../../ui/button.tsx'
import { chooseAction } from '../choose-action.tsx'
import { lineOf } from '../direct-action.ts'
import { useReceipts } from '../run-action.ts'
import { objectOf } from '../table/actions-of.ts'
import { LastingNotice } from './lasting-notice.tsx'
import { remedyOf } from './remedy-of.ts'
import { useProblems } from './use-problems.ts'

const resultMs = 6000

/** Why the selection does not work, in the words of Problems, and the remedy. */
export function SelectionProblem({ target }: { readonly target: Target }): ReactNode {
  const text = useText(actionText)
  const language = useLanguage()
  const uid = useCluster((cluster) => objectOf(target, cluster)?.uid)
  const [problem] = useProblems(useCan('openPanels') && uid !== undefined, uid)
  const hasSuggestions = useCan('seeSuggestions')
  const hasNewResult = useHasNewResult()
  if (!problem) return null
  const { title, advice, effects, evidence } = problem
  const [message = '', ...rest] = [title, advice, ...effects.map((effect) => effect.text)].flatMap(
    (sentence) => sentence?.[language].replaceAll('`', '') ?? [],
  )
  const remedy = hasSuggestions ? remedyOf(problem, currentCluster(), text) : undefined
  // Reconnect becomes a main action only after the buttons have their places.
  const hasButton =
    remedy?.action.isMain && remedy.action.name !== 'network' && objectOf(remedy.target, currentCluster())?.uid === uid
  const details = (
    <>
      <strong>{message}</strong>
      {rest.length > 0 && <p>{rest.join(' ')}</p>}
      {evidence && (
        <samp translate="no" lang="en">
          {evidence}
        </samp>
      )}
    </>
  )
  return (
    <LastingNotice tone="problem" className={hasNewResult ? 'is-quiet' : ''} message={message} details={details}>
      {remedy && (
        <Button
          size="small"
          className={hasButton ? 'is-dialog-only' : ''}
          title={lineOf(remedy.action)}
          onClick={() => chooseAction(remedy.target, remedy.action)}
        >
          {remedy.action.label}
        </Button>
      )}
    </LastingNotice>
  )
}

/** Whether an action has ended since the selection, so recently that its result may be unread. */
function useHasNewResult(): boolean {
  const id = useReceipts((all) => Object.values(all).find(({ isLast, state }) => isLast && state === 'done')?.id)
  const [readId, setReadId] = useState(id)
  useEffect(() => {
    const timer = setTimeout(() => setReadId(id), resultMs)
    return () => clearTimeout(timer)
  }, [id])
  return id !== readId
}
