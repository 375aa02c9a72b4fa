import { ArrowLeft, ArrowRight, RotateCw, X } from 'lucide-react'
import { type ReactNode, useEffect, useState } from 'react'
import { browserText } from '../../i18n/panels/browser.ts'
import { useText } from '../../i18n/text.ts'
import { useRequestHandler } from '../../state/requests.ts'
import { usePlayback } from '../../state/time/playback.ts'
import { Button } from '../../ui/button.tsx'
import { IconButton } from '../../ui/icon-button.tsx'
import { moveInHistory, navigate, stopLoading, useBrowser } from './browser-store.ts'
import { maxResources, type Page } from './load-page.ts'
import { PageFrame } from './page-frame.tsx'
import { resolveUrl } from './prepare-html.ts'
import { StandInPage } from './stand-in-page.tsx'
import './browser-panel.css'

/** A web browser on the simulated laptop. */
export function BrowserPanel(): ReactNode {
  const text = useText(browserText)
  const page = useBrowser(({ entries, index }) => entries[index]?.page)
  const isLoading = useBrowser(({ loading }) => loading !== undefined)
  const isPaused = usePlayback(({ playing }) => !playing)
  useRequestHandler('browserUrl', visitAddress)
  return (
    <div className="browser">
      <AddressBar />
      <div className="browser-notices" role="status">
        {isLoading && isPaused && <p>{text.paused}</p>}
        {page && <Notices page={page} />}
      </div>
      {page ? <Content page={page} /> : !isLoading && <p className="browser-message">{text.empty}</p>}
    </div>
  )
}

function visitAddress(address: string): void {
  const url = /^\w+:\/\//.test(address) ? address : `http://${address}`
  void navigate({ url: resolveUrl(url, url) })
}

function AddressBar(): ReactNode {
  const text = useText(browserText)
  const { entries, index, loading } = useBrowser()
  const [draft, setDraft] = useState<string>()
  useEffect(() => useBrowser.subscribe((next, before) => (next.loading || !before.loading) && setDraft(undefined)), [])
  const { visit, page } = entries[index] ?? {}
  const address = draft ?? loading?.url ?? visit?.url ?? ''
  return (
    <div className="browser-bar">
      <IconButton label={text.back} icon={<ArrowLeft />} disabled={index < 1} onClick={() => moveInHistory(-1)} />
      <IconButton
        label={text.forward}
        icon={<ArrowRight />}
        disabled={!entries[index + 1]}
        onClick={() => moveInHistory(1)}
      />
      {loading ? (
        <IconButton label={text.stop} icon={<X />} onClick={stopLoading} />
      ) : (
        <IconButton
          label={visit?.post ? text.resubmit : text.reload}
          icon={<RotateCw />}
          disabled={!visit}
          onClick={() => visit && void navigate(visit)}
        />
      )}
      <input
        aria-label={text.address}
        placeholder={text.address}
        value={address}
        inputMode="url"
        enterKeyHint="go"
        autoCapitalize="off"
        spellCheck={false}
        onChange={({ target }) => setDraft(target.value)}
        onKeyDown={({ key }) => key === 'Enter' && address.trim() && visitAddress(address.trim())}
      />
      <output>{loading ? text.loading : page?.result.type === 'response' && `HTTP ${page.result.status}`}</output>
    </div>
  )
}

function Notices({ page: { result, html, missing = [], isOverLimit } }: { readonly page: Page }): ReactNode {
  const text = useText(browserText)
  const refresh = html?.refresh ? resolveUrl(html.refresh, html.base) : html?.refresh === '' && result.url
  return (
    <>
      {result.type === 'response' && result.isStandIn && <p>{text.standIn}</p>}
      {html?.hasScripts && <p>{text.scripts}</p>}
      {missing.length > 0 && <p>{text.missing(missing.join(', '))}</p>}
      {isOverLimit && <p>{text.overLimit(maxResources)}</p>}
      {refresh && (
        <p>
          {text.refresh(refresh)}{' '}
          <Button size="small" onClick={() => void navigate({ url: refresh })}>
            {text.follow}
          </Button>
        </p>
      )}
    </>
  )
}

function Content({ page: { result, html, text: body } }: { readonly page: Page }): ReactNode {
  const text = useText(browserText)
  if (result.type === 'failure')
    return (
      <p className="browser-message" role="alert">
        {text.failures[result.cause]} {result.detail && <code>{result.detail}</code>}
      </p>
    )
  if (result.facts) return <StandInPage facts={result.facts} body={body ?? ''} />
  if (html) return <PageFrame html={html} url={result.url} title={text.page} />
  if (!body) return <p className="browser-message">{body === '' ? text.noBody : text.binary}</p>
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a long text scrolls, also with the keyboard.
    <pre translate="no" tabIndex={0}>
      {body}
    </pre>
  )
}
