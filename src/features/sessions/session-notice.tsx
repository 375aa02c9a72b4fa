import type { ReactNode } from 'react'
import { rebuildableBase } from '#common/recording/history-gap.ts'
import { LastingNotice } from '../../actions/bar/lasting-notice.tsx'
import { snapshot } from '../../bridge/commands.ts'
import { sessionsText } from '../../i18n/panels/sessions.ts'
import { useText } from '../../i18n/text.ts'
import { useWhen } from '../../i18n/use-when.ts'
import { useCluster } from '../../state/cluster/cluster-store.ts'
import { useRunProblems } from '../../state/storage/run-problems.ts'
import { type RunNotice, setRunNotice, useSession } from '../../state/storage/session.ts'
import { timeText } from '../../state/time/time-text.ts'
import { Button } from '../../ui/button.tsx'

import { MovedDialog } from './moved-dialog.tsx'
import { openSession } from './open-run.ts'
import { UnsavedRunDialog } from './unsaved-run-dialog.tsx'

const maxMissing = 4

/** Reports the result of opening a run, or offers the previous one. */
export function SessionNotice() {
  const notice = useSession((session) => session.notice)
  return notice ? <Notice notice={notice} /> : null
}

function Notice({ notice }: { readonly notice: RunNotice }) {
  const text = useText(sessionsText)
  const when = useWhen(notice.type === 'last' ? notice.session.savedAt : 0)
  const historyFromMs = useCluster((cluster) => cluster.recordedFromMs)
  const hasUnreadableCheckpoint = useRunProblems(({ original }) => original !== undefined)
  switch (notice.type) {
    case 'opened': {
      const { previous, replayed, gap, missing = [] } = notice
      const result = [
        text.replayed[replayed](text.actions(notice.actions)),
        historyFromMs > 0 ? text.historyFrom(timeText(historyFromMs, 0)) : replayed !== 'different' && text.fullHistory,
        gap && gap !== 'changed' && rebuildableBase(snapshot(), historyFromMs) && text.rebuildable,
        historyFromMs > 0 && gap && text.historyGap[gap],
      ]
      const hasNoHistory = notice.actions === 0 && !gap && replayed !== 'different'
      // An unreadable checkpoint has its own warning, and is the cause of any difference or gap.
      const sentences = [
        text.opened[notice.from](notice.name),
        ...(hasUnreadableCheckpoint || hasNoHistory ? [] : result),
        missing.length > 0 && text.missing(missing.slice(0, maxMissing).join(', '), missing.length - maxMissing),
        previous && text.ownKept,
      ]
      return (
        <Message
          isPassing={!previous && missing.length === 0}
          isBad={missing.length > 0 || (replayed === 'different' && !hasUnreadableCheckpoint)}
          message={sentences.filter(Boolean).join(' ')}
        >
          {previous && (
            <Button size="small" onClick={() => void openSession(previous.id)}>
              {text.backToOwn}
            </Button>
          )}
        </Message>
      )
    }
    case 'unreadable':
      return <Message isBad message={text.unreadable[notice.from](notice.at)} />
    case 'incomplete-link':
      return <Message isBad message={text.incompleteLink} />
    case 'files':
      return (
        <Message isPassing={!notice.offer} isBad={notice.isBad} message={notice.message}>
          {notice.offer && (
            <Button size="small" variant="primary" data-tooltip={notice.offer.line} onClick={notice.offer.run}>
              {notice.offer.label}
            </Button>
          )}
        </Message>
      )
    case 'would-lose':
      return <UnsavedRunDialog onDiscard={notice.go} />
    case 'moved':
      return <MovedDialog />
    case 'copied':
      return <Message isPassing message={text.moved.copied} />
    case 'recovered':
    case 'last': {
      const { id, name, contents } = notice.session
      const called = name || contents || text.untitled
      const hasCrashed = notice.type === 'last' && notice.hasCrashed
      return (
        <Message isBad={hasCrashed} message={hasCrashed ? text.crashed(called) : text[notice.type](called, when)}>
          <Button
            size="small"
            variant="primary"
            onClick={() => {
              setRunNotice(undefined)
              void openSession(id)
            }}
          >
            {text.open}
          </Button>
        </Message>
      )
    }
  }
}

function Message({
  isBad,
  ...props
}: {
  readonly message: string
  readonly isBad?: boolean
  readonly isPassing?: boolean
  readonly children?: ReactNode
}): ReactNode {
  return (
    <LastingNotice
      {...props}
      className="session-notice"
      tone={isBad ? 'warning' : 'info'}
      onClose={() => setRunNotice(undefined)}
    />
  )
}
