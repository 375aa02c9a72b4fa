import { Check, Copy, Download, Maximize } from 'lucide-react'
import { type ReactNode, useEffect, useRef, useState } from 'react'
import { SharedCluster } from '../../explain/files/shared-cluster.tsx'
import { shareText } from '../../i18n/panels/share.ts'
import { useText } from '../../i18n/text.ts'
import { isLocalAddress } from '../../state/local-address.ts'
import { timeText } from '../../state/time/time-text.ts'
import { actionsIn } from '../../state/welcome.ts'
import { Button } from '../../ui/button.tsx'
import { copyText } from '../../ui/copy-text.ts'
import { Dialog } from '../../ui/dialog.tsx'
import { maxQrLength, QrCode } from '../../ui/qr-code.tsx'
import { QrScreen } from '../../ui/qr-screen.tsx'
import { sizeText } from '../../ui/size-text.ts'
import { Tabs } from '../../ui/tabs.tsx'
import { Toggle } from '../../ui/toggle.tsx'
import { linkOfRun } from './link-of-run.ts'
import { longestLink, type SharedRun } from './run-link.ts'
import './share.css'

/** An alternative way to share, shown as a tab next to the link. */
export type ShareTab = {
  readonly name: string
  readonly label: string
  readonly icon?: ReactNode
  readonly panel: ReactNode
}

/** Shares the current run as a link and a QR code, plus any additional options. */
export function ShareDialog(props: {
  readonly onClose: () => void
  /** Saves the run as a file. */
  readonly onSave: (run: SharedRun) => void
  readonly more?: readonly ShareTab[]
  readonly initialTab?: string
}) {
  const text = useText(shareText)
  const [selected, setSelected] = useState(props.initialTab ?? 'link')
  const link = <LinkPanel onSave={props.onSave} />
  const more = props.more ?? []
  return (
    <Dialog title={text.title} closeLabel={text.close} onClose={props.onClose} width={760}>
      {more.length === 0 ? (
        link
      ) : (
        <Tabs
          label={text.ways}
          tabs={[{ name: 'link', label: text.link }, ...more]}
          selected={selected}
          onSelect={setSelected}
        >
          {more.find(({ name }) => name === selected)?.panel ?? link}
        </Tabs>
      )}
    </Dialog>
  )
}

function LinkPanel({ onSave }: { readonly onSave: (run: SharedRun) => void }) {
  const text = useText(shareText)
  const [hasView, setHasView] = useState(true)
  const [isEnlarged, setIsEnlarged] = useState(false)
  const { link, run, omitted = [], hasFailed } = useLink(hasView)
  const field = useRef<HTMLInputElement>(null)
  if (hasFailed) return <p role="alert">{text.failed}</p>
  if (link === undefined || !run) return <p role="status">{text.packing}</p>
  const isTooLong = link.length > longestLink
  const { recording: shared, view } = run
  return (
    <div className="share">
      <div className="share-link">
        <p>{text.intro}</p>
        {isTooLong ? (
          <p className="share-trouble" role="status">
            {text.tooLong(sizeText(link.length))}
          </p>
        ) : (
          <div className="share-address">
            <input
              ref={field}
              readOnly
              aria-label={text.address}
              value={link}
              onFocus={(event) => event.target.select()}
            />
            <CopyButton link={link} field={field} />
          </div>
        )}
        <p className="share-facts">
          {text.holds(text.actions(actionsIn(shared.inputs).length), timeText(shared.untilMs, 0))}
          {!isTooLong && ` · ${text.size(sizeText(link.length), sizeText(longestLink))}`}
          {view.atMs !== undefined && ` · ${text.atMoment(timeText(view.atMs, 1))}`}
        </p>
        <SharedCluster />
        {omitted.length > 0 && <p className="share-facts">{text.omitted(omitted.join(', '))}</p>}
        <Toggle checked={hasView} onChange={setHasView}>
          {text.withView}
        </Toggle>
        <Button icon={<Download />} variant={isTooLong ? 'primary' : 'normal'} onClick={() => onSave(run)}>
          {text.file}
        </Button>
      </div>
      <figure className="share-code">
        {link.length <= maxQrLength ? (
          <QrCode text={link} label={text.qr} />
        ) : (
          <p>{text.noQr(sizeText(link.length))}</p>
        )}
        {link.length <= maxQrLength && (
          <Button size="small" icon={<Maximize />} onClick={() => setIsEnlarged(true)}>
            {text.enlargeQr}
          </Button>
        )}
        {link.length <= maxQrLength && <figcaption>{isLocalAddress() ? text.qrLocal : text.qrHint}</figcaption>}
      </figure>
      {isEnlarged && (
        <QrScreen link={link} title={text.qr} closeLabel={text.close} onClose={() => setIsEnlarged(false)}>
          <p>{isLocalAddress() ? text.qrLocal : text.qrHint}</p>
        </QrScreen>
      )}
    </div>
  )
}

function CopyButton({
  link,
  field,
}: {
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
      <Button variant="primary" icon={state === 'copied' ? <Check /> : <Copy />} onClick={() => void copy()}>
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

/** The full link; undefined while it is being encoded. */
function useLink(hasView: boolean) {
  const [packed, setPacked] = useState<{
    link?: string
    run?: SharedRun
    omitted?: readonly string[]
    hasFailed: boolean
  }>({ hasFailed: false })
  useEffect(() => {
    let isCurrent = true
    linkOfRun(hasView).then(
      (found) => isCurrent && setPacked({ ...found, hasFailed: false }),
      () => isCurrent && setPacked({ hasFailed: true }),
    )
    return () => {
      isCurrent = false
    }
  }, [hasView])
  return packed
}
