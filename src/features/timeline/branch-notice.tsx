import { X } from 'lucide-react'
import { useEffect } from 'react'
import { BarNotice } from '../../actions/bar/bar-notice.tsx'
import { returnTo } from '../../bridge/fork.ts'
import { timeBarText } from '../../i18n/core/time-bar.ts'
import { useText } from '../../i18n/text.ts'
import { useConnection } from '../../state/cluster/connection.ts'
import { useLesson } from '../../state/lessons/lesson.ts'
import { dismissNotice, useBranches } from '../../state/time/branches.ts'
import { timeText } from '../../state/time/time-text.ts'
import { Button } from '../../ui/button.tsx'
import { IconButton } from '../../ui/icon-button.tsx'
import { compareWith } from './compared.ts'

/** The notice takes the place of an action's result, and the menu offers the same actions. */
const shownMs = 20_000

/** Reports that the run has branched, and that the previous branch is kept. */
export function BranchNotice() {
  const text = useText(timeBarText)
  const { notice: latest, others, current } = useBranches()
  const notice = latest?.type === 'displaced' ? undefined : latest
  const kept = others.at(-1)
  const isLive = useConnection(({ connection }) => connection.phase === 'live')
  useEffect(() => {
    if (!notice || !isLive || notice.type === 'trial') return undefined
    const timer = setInterval(
      () => document.querySelector('.branch-notice:is(:hover, :focus-within)') || dismissNotice(),
      shownMs,
    )
    return () => clearInterval(timer)
  }, [notice, isLive])
  useEffect(() => useLesson.subscribe((now, before) => now.stepStartMs !== before.stepStartMs && dismissNotice()), [])
  if (!notice || !kept || !isLive) return null
  const said = {
    forked: `${text.forked(timeText(notice.atMs))} ${text.kept(kept.name)}`,
    recovered: text.recovered(kept.name),
    returned: text.returned(current),
    trial: 'change' in notice && text.watchingTrial(notice.change, kept.name),
  }[notice.type]
  return (
    <BarNotice className="branch-notice">
      <span>{said}</span>
      {notice.type !== 'returned' && (
        <>
          <Button size="small" onClick={() => compareWith(kept.name)}>
            {text.compare}
          </Button>
          <Button size="small" onClick={() => void returnTo(kept)}>
            {text.goBack}
          </Button>
        </>
      )}
      <IconButton size="small" label={text.close} icon={<X />} onClick={dismissNotice} />
    </BarNotice>
  )
}
