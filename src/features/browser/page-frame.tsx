// Shows a prepared page. Sanitizing, the frame's own policy and its sandbox each keep scripts from running.
import { type ReactNode, useEffect, useState } from 'react'
import { navigate } from './browser-store.ts'
import { formVisit } from './form-visit.ts'
import { type PreparedHtml, resolveUrl, targetAttribute } from './prepare-html.ts'

const policy =
  "default-src 'none'; style-src 'unsafe-inline'; img-src data:; font-src data:; base-uri 'none'; form-action 'none'"
/** A policy stays in force after its element is removed. */
const emptyPage = `<!doctype html><meta http-equiv="Content-Security-Policy" content="${policy}">`

type Props = { readonly html: PreparedHtml; readonly url: string; readonly title: string }

export function PageFrame({ html, url, title }: Props): ReactNode {
  const [content, setContent] = useState<Document>()
  // Without allow-scripts, WebKit does not call even the parent's listeners. There, the other two defenses remain.
  const [blocksListeners, setBlocksListeners] = useState(false)
  useEffect(() => content && showPage(content, html, url), [content, html, url])
  const sandbox = `allow-same-origin allow-forms${blocksListeners ? ' allow-scripts' : ''}`
  return (
    <iframe
      key={sandbox}
      title={title}
      sandbox={sandbox}
      srcDoc={emptyPage}
      onLoad={({ currentTarget: { contentDocument } }) => {
        // The initial about:blank has no policy.
        if (contentDocument?.URL !== 'about:srcdoc') return
        if (callsListeners(contentDocument)) setContent(contentDocument)
        else setBlocksListeners(true)
      }}
    />
  )
}

function callsListeners(content: Document): boolean {
  content.addEventListener('probe', (event) => event.preventDefault())
  return !content.dispatchEvent(new Event('probe', { cancelable: true }))
}

/** Returns the function that removes its listeners. */
function showPage(content: Document, { root, base }: PreparedHtml, url: string): () => void {
  const scrollTo = (address: string): void => {
    const anchor = [...content.querySelectorAll('[id], a[name]')].find((one) =>
      address.endsWith(resolveUrl(`#${one.getAttribute('id') ?? one.getAttribute('name')}`, url)),
    )
    content.defaultView?.scrollBy(0, (anchor ?? content.documentElement).getBoundingClientRect().top)
  }
  const onClick = (event: MouseEvent): void => {
    const link = (event.target as Element).closest('a[href], area[href]')
    if (!link) return
    event.preventDefault()
    const target = resolveUrl(link.getAttribute(targetAttribute) ?? '', base)
    if (target.startsWith(resolveUrl('#', url))) scrollTo(target)
    else void navigate({ url: target })
  }
  const onSubmit = (event: SubmitEvent): void => {
    event.preventDefault()
    void navigate(formVisit(event.target as HTMLFormElement, event.submitter, url, base))
  }
  content.documentElement.replaceWith(content.importNode(root, true))
  scrollTo(url)
  content.addEventListener('click', onClick)
  content.addEventListener('submit', onSubmit)
  return () => {
    content.removeEventListener('click', onClick)
    content.removeEventListener('submit', onSubmit)
  }
}
