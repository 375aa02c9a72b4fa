// The only code that requests a real URL for the simulation: a GET over HTTPS, without credentials, within a size and time limit.
import type { DownloadResult } from '../workers/contract/download.ts'
import { maxDownloadBytes, publicHostOf } from './url-policy.ts'

export type FetchOptions = {
  readonly fetch: (url: string, init: RequestInit) => Promise<Response>
  /** Aborting it cancels the download. */
  readonly signal?: AbortSignal
  /** Called before each request, redirects included. A result ends the download. */
  readonly checkHost?: (host: string) => Promise<DownloadResult>
}

const timeoutMs = 30_000
const maxRedirects = 5

export async function fetchFile(url: string, options: FetchOptions): Promise<DownloadResult> {
  const controller = new AbortController()
  const abort = (): void => controller.abort()
  const timer = setTimeout(abort, timeoutMs)
  options.signal?.addEventListener('abort', abort)
  try {
    return await follow(url, { ...options, signal: controller.signal })
  } catch {
    if (options.signal?.aborted) return undefined
    return { failure: controller.signal.aborted ? 'timeout' : 'failed' }
  } finally {
    clearTimeout(timer)
    // Drops a body that was not read to its end.
    abort()
  }
}

async function follow(first: string, { fetch, signal, checkHost }: FetchOptions): Promise<DownloadResult> {
  let url = first
  for (let redirects = 0; redirects <= maxRedirects; redirects++) {
    const host = publicHostOf(url)
    const rejection = host === undefined ? ({ failure: 'private' } as const) : await checkHost?.(host)
    if (rejection) return rejection
    const init = { method: 'GET', credentials: 'omit', referrerPolicy: 'no-referrer', redirect: 'manual' } as const
    const response = await fetch(url, { ...init, cache: 'no-cache', signal: signal ?? null })
    if (response.ok) return readBody(response)
    if (response.status >= 400) return { failure: `${response.status}` }
    // A browser hides the target of a redirect, so it cannot be checked.
    const location = checkHost && response.headers.get('location')
    if (!location) break
    url = new URL(location, url).href
  }
  return { failure: 'redirect' }
}

/** Counts as it reads: Content-Length may be missing, wrong, or that of the compressed body. */
async function readBody({ body }: Response): Promise<DownloadResult> {
  const reader = body?.getReader()
  const bytes = new Uint8Array(maxDownloadBytes)
  let length = 0
  for (let chunk = await reader?.read(); chunk?.value; chunk = await reader?.read()) {
    if (length + chunk.value.length > maxDownloadBytes) return { failure: 'too-large' }
    bytes.set(chunk.value, length)
    length += chunk.value.length
  }
  return { bytes: bytes.slice(0, length) }
}
