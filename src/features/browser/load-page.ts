// Fetches a page and what it refers to. Each fetch is a recorded input.
import type { BrowserPurpose, BrowserResult } from '#workers/contract/browser.ts'
import { browse } from '../../bridge/commands.ts'
import type { LoadResource, Resource } from './inline-css.ts'
import { type PreparedHtml, prepareHtml, resolveUrl } from './prepare-html.ts'

/** With `post`, a submitted form. */
export type Visit = { readonly url: string; readonly post?: { readonly contentType: string; readonly body: string } }

export type Page = {
  readonly result: BrowserResult
  /** A response with neither `html` nor `text` cannot be shown. */
  readonly html?: PreparedHtml
  readonly text?: string
  /** The URLs of the styles and images that failed. */
  readonly missing?: readonly string[]
  readonly isOverLimit?: boolean
}

type Response = Extract<BrowserResult, { type: 'response' }>

export const maxResources = 100

export async function loadPage(visit: Visit, signal: AbortSignal): Promise<Page> {
  const result = await send(visit, 'page')
  if (result.type === 'failure') return { result }
  const { text, dataUrl } = resourceOf(result)
  const type = mediaType(result)
  const isImage = type.startsWith('image/')
  // Like a real browser, guess only if the server names no type.
  const isHtml = type
    ? type.includes('html')
    : /^\s*<(!doctype html|!--|(html|head|body|script|style|title|table|div|h1|br|[abp])[ >])/i.test(text)
  if (!isHtml && !isImage)
    return text.includes('\0') ? { result } : { result, text: type.endsWith('json') ? indentJson(text) : text }
  const requests = new Map<string, Promise<BrowserResult>>()
  const missing = new Set<string>()
  let isOverLimit = false
  const load: LoadResource = async (reference, base) => {
    signal.throwIfAborted()
    const url = resolveUrl(reference, base)
    if (!requests.has(url) && requests.size < maxResources) requests.set(url, send({ url }, 'resource'))
    const response = await requests.get(url)
    if (response?.type === 'response' && response.status < 400) return resourceOf(response)
    if (response) missing.add(url)
    else isOverLimit = true
    return undefined
  }
  const html = await prepareHtml(isImage ? `<img src="${dataUrl}">` : text, result.url, load)
  return { result, html, missing: [...missing], isOverLimit }
}

function send({ url, post }: Visit, purpose: BrowserPurpose): Promise<BrowserResult> {
  const headers = {
    'user-agent': 'Mozilla/5.0 (X11; Linux x86_64) Wheelhouse',
    accept: purpose === 'page' ? 'text/html,*/*;q=0.8' : '*/*',
    ...(post && { 'content-type': post.contentType, 'content-length': String(new Blob([post.body]).size) }),
  }
  return browse({ method: post ? 'POST' : 'GET', path: url, headers, ...(post && { body: post.body }) }, purpose)
}

function mediaType({ contentType }: Response): string {
  return /^[\w.+-]+\/[\w.+-]+/.exec(contentType.toLowerCase())?.[0] ?? ''
}

function resourceOf(response: Response): Resource {
  const { url, base64 } = response
  const text = new TextDecoder().decode(Uint8Array.from(atob(base64), (char) => char.charCodeAt(0)))
  return { url, text, dataUrl: `data:${mediaType(response)};base64,${base64}` }
}

/** Leaves the text alone if parsing would change it, as it does a large integer. */
function indentJson(text: string): string {
  try {
    const value: unknown = JSON.parse(text)
    return JSON.stringify(value) === text.trim() ? JSON.stringify(value, undefined, 2) : text
  } catch {
    return text
  }
}
