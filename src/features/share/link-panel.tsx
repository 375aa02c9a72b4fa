import { Check, Copy, Download, Maximize } from 'lucide-react'
import { type ReactNode, useEffect, useMemo, useRef, useState } from 'react'
import { SharedCluster } from '../../explain/files/shared-cluster.tsx'
import { shareText } from '../../i18n/panels/share.ts'
import { useText } from '../../i18n/text.ts'
import type { Exercise } from '../../state/exercise.ts'
import { isLocalAddress } from '../../state/local-address.ts'
import { currentRun } from '../../state/route/history.ts'
import { usePlayback } from '../../state/time/playback.ts'
import { timeText } from '../../state/time/time-text.ts'
import { actionsIn } from '../../state/welcome.ts'
import { Button } from '../../ui/button.tsx'
import { copyText } from '../../ui/copy-text.ts'
import { maxQrLength, QrCode } from '../../ui/qr-code.tsx'
import { QrScreen } from '../../ui/qr-screen.tsx'
import { sizeText } from '../../ui/size-text.ts'
import { Toggle } from '../../ui/toggle.tsx'
import { Differences } from './differences.tsx'
import { linkOfRun, linkTo } from './link-of-run.ts'
import { PresentOptions } from './present-options.tsx'
import { longestLink, type SharedRun } from './run-link.ts'
import { runOfPresent } from './share-present.ts'
import { type PresentState, usePresent } from './use-present.ts'

export type RunSavers = {
  readonly saveFile: (run: SharedRun) => void
  /** Saves an SVG of the view that opens the run when it is dropped on the page. */
  readonly savePicture: (run: SharedRun) => Promise<void>
}

type Packed = { readonly link: string; readonly run: SharedRun; readonly omitted?: readonly string[] }

/** Slack cuts a longer message. */
const longestChatLink = 4000

export function LinkPanel(props: {
  readonly savers: RunSavers
  readonly exercise: Exercise
  readonly onExercise: (exercise: Exercise) => void
}): ReactNode {
  const { savers, exercise, onExercise } = props
  const text = useText(shareText)
  const [isLesson] = useState(() => currentRun().activity !== undefined)
  const [hasHistory, setHasHistory] = useState(false)
  const [hasView, setHasView] = useState(true)
  const isPast = usePlayback(({ isPast }) => isPast)
  const present = usePresent(!hasHistory && !isLesson, exercise.task.trim() !== '' || exercise.hidesProblems)
  const prepared = !hasHistory && present.progress.type === 'ready' ? present.progress.prepared : undefined
  const pack = useMemo((): (() => Promise<Packed>) | undefined => {
    if (hasHistory) return () => linkOfRun(hasView)
    if (!prepared) return undefined
    const task = exercise.task.trim()
    const run = runOfPresent(prepared, hasView, task || exercise.hidesProblems ? { ...exercise, task } : undefined)
    return async () => ({ link: await linkTo(run), run })
  }, [hasHistory, prepared, hasView, exercise])
  const packed = usePacked(pack, hasHistory || prepared)
  const { link = '', run, omitted = [] } = packed === 'failed' ? {} : (packed ?? {})
  const isTooLong = link.length > longestLink
  const isTooLongForChat = link.length > longestChatLink && !isTooLong
  const facts = run && [
    prepared
      ? text.objects(prepared.objectCount)
      : text.holds(text.actions(actionsIn(run.recording.inputs).length), timeText(run.recording.untilMs, 0)),
    !isTooLong && text.size(sizeText(link.length), sizeText(longestLink)),
    run.view.atMs !== undefined && text.atMoment(timeText(run.view.atMs, 1)),
  ]
  return (
    <div className="share">
      <div className="share-link">
        <p>{hasHistory ? text.introWithHistory : isLesson ? text.lesson : text.intro}</p>
        {!hasHistory && !isLesson && <Preparation present={present} />}
        {prepared && isPast && <p className="share-trouble">{text.notThePast}</p>}
        {prepared && prepared.differences.length > 0 && <Differences differences={prepared.differences} />}
        {packed === 'failed' && <p role="alert">{text.failed}</p>}
        {isTooLongForChat && <p className="share-trouble">{text.tooLongForChat}</p>}
        {run && <Address link={link} isPrimary={!isTooLongForChat} />}
        <SaveButtons
          {...savers}
          run={run}
          isPrimary={link.length > longestChatLink}
          hasPicture={!hasHistory && !isLesson}
        />
        {facts && <p className="share-facts">{facts.filter(Boolean).join(' · ')}</p>}
        <Toggle checked={hasHistory} onChange={setHasHistory}>
          {text.withHistory}
        </Toggle>
        {hasHistory && <SharedCluster />}
        {omitted.length > 0 && <p className="share-facts">{text.omitted(omitted.join(', '))}</p>}
        <Toggle checked={hasView} onChange={setHasView}>
          {text.withView}
        </Toggle>
        {!hasHistory && <PresentOptions present={present} exercise={exercise} onExercise={onExercise} />}
      </div>
      {run && <Code link={link} />}
    </div>
  )
}

function Preparation({ present: { progress, cancel, choose } }: { readonly present: PresentState }): ReactNode {
  const text = useText(shareText)
  if (progress.type === 'ready') return null
  const isWorking = progress.type === 'working'
  return (
    <div className="share-progress">
      <p role={progress.type === 'failed' ? 'alert' : 'status'}>
        {progress.type === 'failed' ? `${text.failed} ${progress.reason}` : isWorking ? text.preparing : text.canceled}
      </p>
      {isWorking && <progress aria-label={text.preparing} value={progress.fraction} />}
      {/* One button for both, so that it keeps the focus. */}
      <Button size="small" onClick={isWorking ? cancel : () => choose({})}>
        {isWorking ? text.cancel : text.retry}
      </Button>
    </div>
  )
}

function Address({ link, isPrimary }: { readonly link: string; readonly isPrimary: boolean }): ReactNode {
  const text = useText(shareText)
  const field = useRef<HTMLInputElement>(null)
  if (link.length > longestLink)
    return (
      <p className="share-trouble" role="status">
        {text.tooLong(sizeText(link.length))}
      </p>
    )
  return (
    <div className="share-address">
      <input ref={field} readOnly aria-label={text.address} value={link} onFocus={(event) => event.target.select()} />
      <CopyButton link={link} field={field} isPrimary={isPrimary} />
    </div>
  )
}

function CopyButton({
  link,
  field,
  isPrimary,
}: {
  readonly isPrimary: boolean
  readonly link: string
  readonly field: { readonly current: HTMLInputElement | null }
}) {
  const text = useText(shareText)
  const [state, setState] = useState<'ready' | 'copied' | 'failed'>('ready')
  const copy = async () => {
    try {
      await copyText(link)
      setState('copied')
      setTimeout(() => setState('ready'), 2500)
    } catch {
      field.current?.select()
      setState('failed')
    }
  }
  return (
    <>
      <Button
        variant={isPrimary ? 'primary' : 'normal'}
        icon={state === 'copied' ? <Check /> : <Copy />}
        onClick={() => void copy()}
      >
        {state === 'copied' ? text.copied : text.copy}
      </Button>
      <span className="sr-only" role="status">
        {state === 'copied' ? text.copied : ''}
      </span>
      {state === 'failed' && (
        <p className="share-trouble" role="alert">
          {text.notCopied}
        </p>
      )}
    </>
  )
}

function SaveButtons(
  props: RunSavers & { readonly run: SharedRun | undefined; readonly isPrimary: boolean; readonly hasPicture: boolean },
): ReactNode {
  const text = useText(shareText)
  const [error, setError] = useState('')
  const { run } = props
  const savePicture = (own: SharedRun): void => {
    setError('')
    props.savePicture(own).catch(({ message }: Error) => setError(message))
  }
  return (
    <div className="share-address">
      <Button
        icon={<Download />}
        variant={props.isPrimary ? 'primary' : 'normal'}
        disabled={!run}
        onClick={() => run && props.saveFile(run)}
      >
        {text.file}
      </Button>
      {props.hasPicture && (
        <Button icon={<Download />} disabled={!run} onClick={() => run && savePicture(run)}>
          {text.picture}
        </Button>
      )}
      {error && <p role="alert">{error}</p>}
    </div>
  )
}

function Code({ link }: { readonly link: string }): ReactNode {
  const text = useText(shareText)
  const [isEnlarged, setIsEnlarged] = useState(false)
  const hint = isLocalAddress() ? text.qrLocal : text.qrHint
  if (link.length > maxQrLength) return <p className="share-code">{text.noQr(sizeText(link.length))}</p>
  return (
    <>
      <figure className="share-code">
        <QrCode text={link} label={text.qr} />
        <Button size="small" icon={<Maximize />} onClick={() => setIsEnlarged(true)}>
          {text.enlargeQr}
        </Button>
        <figcaption>{hint}</figcaption>
      </figure>
      {isEnlarged && (
        <QrScreen link={link} title={text.qr} closeLabel={text.close} onClose={() => setIsEnlarged(false)}>
          <p>{hint}</p>
        </QrScreen>
      )}
    </>
  )
}

/** Undefined while a link is being encoded. The one before stays meanwhile only if it has the same `source`. */
function usePacked(pack: (() => Promise<Packed>) | undefined, source: unknown): Packed | 'failed' | undefined {
  const [last, setLast] = useState<{ readonly source: unknown; readonly packed: Packed | 'failed' }>()
  useEffect(() => {
    let isCurrent = true
    pack?.().then(
      (packed) => isCurrent && setLast({ source, packed }),
      () => isCurrent && setLast({ source, packed: 'failed' }),
    )
    return () => {
      isCurrent = false
    }
  }, [pack, source])
  return pack && last?.source === source ? last?.packed : undefined
}
