import { lazy, type ReactNode } from 'react'
import { BarNotice } from '../../actions/bar/bar-notice.tsx'
import { LastingNotice } from '../../actions/bar/lasting-notice.tsx'
import { snapshot, stopWorker } from '../../bridge/commands.ts'
import { dropLastInput, lastInputOf } from '../../features/sessions/drop-last-input.ts'
import { mayBeInputFault } from '../../features/sessions/may-be-input-fault.ts'
import { openFresh, retryOpening } from '../../features/sessions/open-run.ts'
import { ReloadButton, SaveButton } from '../../features/sessions/problem-notices.tsx'
import { useSizeWarning } from '../../features/sessions/size-guard.ts'
import { commonText } from '../../i18n/core/common.ts'
import { recoveryText } from '../../i18n/core/recovery.ts'
import { useText } from '../../i18n/text.ts'
import { nodeCountOf } from '../../state/cluster/cluster-size.ts'
import { isWasmFailure, type StopReason, setConnection, useConnection } from '../../state/cluster/connection.ts'
import { describeInput } from '../../state/input/describe-input.ts'
import { useLongTask } from '../../state/long-task.ts'
import { isLoadFailure } from '../../state/storage/page-problems.ts'
import { useWelcome } from '../../state/welcome.ts'
import { Button } from '../../ui/button.tsx'
import { LazyBoundary } from '../../ui/lazy-boundary.tsx'
import { defaultRecording } from '../runs/default-recording.ts'

const loadSizeNotices = () => import('../../features/sessions/size-notices.tsx')
const BootProgress = lazy(async () => ({ default: (await loadSizeNotices()).BootProgress }))
const SizeWarning = lazy(async () => ({ default: (await loadSizeNotices()).SizeWarning }))

/** A smaller cluster is up before a progress bar could be read. */
const minNodesForProgress = 20

/** Shows that the cluster is opening, restarting or stopped, and what the user can do about it. */
export function ConnectionNotice(): ReactNode {
  const text = useText(commonText)
  const recovery = useText(recoveryText)
  const { connection, progress, isSlow } = useConnection()
  const { task } = useLongTask()
  const isTooLarge = useSizeWarning(({ excess }) => excess !== undefined)
  const isWelcome = useWelcome(({ stage }) => stage === 'invitation')
  const progressBar = (why: StopReason): ReactNode => (
    <>
      <progress aria-label={recovery.opening} value={progress || undefined} />
      <Button size="small" onClick={() => stopWorker(why)}>
        {recovery.cancel}
      </Button>
    </>
  )
  const sizeWarning = <LazyBoundary>{isTooLarge && <SizeWarning />}</LazyBoundary>
  if (task && connection.phase === 'live')
    return (
      <BarNotice className="recovery is-opening">
        <span>{task.label}</span>
        <progress aria-label={task.label} />
        <Button size="small" onClick={task.cancel}>
          {recovery.cancel}
        </Button>
      </BarNotice>
    )
  if (isSlow && connection.phase === 'live')
    return (
      <BarNotice>
        <span>{recovery.slow}</span>
      </BarNotice>
    )
  switch (connection.phase) {
    case 'live':
      return sizeWarning
    case 'starting':
      if (connection.keepsPicture && progress !== undefined)
        return (
          <BarNotice className="is-replaying">
            <span>{recovery.replaying}</span>
            {progressBar('canceled')}
          </BarNotice>
        )
      if (progress === undefined || isWelcome)
        return (
          <LazyBoundary>{nodeCountOf(snapshot().topology) >= minNodesForProgress && <BootProgress />}</LazyBoundary>
        )
      return (
        <BarNotice className="recovery is-opening">
          <span>{recovery.opening}</span>
          {progressBar('canceled')}
        </BarNotice>
      )
    case 'restarting':
      return (
        <LastingNotice
          tone="warning"
          className="recovery"
          message={connection.why === 'hung' ? text.hung : text.crashed}
        >
          {progressBar(connection.why)}
        </LastingNotice>
      )
    case 'restored':
      if (isTooLarge) return sizeWarning
      return <LastingNotice message={text.restored} isPassing onClose={() => setConnection({ phase: 'live' })} />
    case 'failed':
      // The exam has a dialog for this.
      if (connection.why === 'moved') return null
      return <Stopped why={connection.why} message={connection.message} />
  }
}

type StoppedProps = { readonly why: Exclude<StopReason, 'moved'> | undefined; readonly message: string }

function Stopped({ why, message }: StoppedProps): ReactNode {
  const app = useText(commonText)
  const text = useText(recoveryText)
  const isChunkMissing = isLoadFailure(message)
  const run = snapshot()
  const last = mayBeInputFault(run, message) ? lastInputOf(run) : undefined
  const isBoot = run.untilMs === 0
  const reason = why === 'canceled' && isBoot ? text.bootCanceled : why ? text.stopped[why] : app.failed
  const startFresh = (): void => {
    const query = new URLSearchParams(location.search)
    // The URL may ask for the very cluster that did not start.
    if (isBoot) query.delete('workers')
    void openFresh(defaultRecording(String(query)))
  }
  const cause = isChunkMissing ? text.chunkMissing : isWasmFailure(message) ? text.noWasm : `${reason} ${message}`
  const input = last ? ` ${text.lastInput} ${describeInput(last) || last.type}` : ''
  // Nothing is known to be wrong with the run, and a narrow bar has room only for the first button.
  const isIntact = why === 'canceled' || why === 'interrupted'
  const retry = (
    <Button size="small" variant={isIntact ? 'primary' : 'normal'} onClick={() => void retryOpening()}>
      {text.retry}
    </Button>
  )
  return (
    <LastingNotice tone="warning" className="recovery" message={cause + input}>
      {isChunkMissing && <ReloadButton />}
      {isIntact && retry}
      {last && (
        <Button
          size="small"
          variant={isIntact || isChunkMissing ? 'normal' : 'primary'}
          onClick={() => void dropLastInput()}
        >
          {text.dropLastInput}
        </Button>
      )}
      {!isIntact && retry}
      {(!isBoot || last) && <SaveButton />}
      <Button size="small" onClick={startFresh}>
        {app.fresh}
      </Button>
    </LastingNotice>
  )
}
