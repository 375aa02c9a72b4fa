// The one HTTP client for real URLs: a GET with one retry policy and a size limit. Callers decide which addresses and
// redirects are allowed, and word the failures.
import { sleep } from './sleep.ts'

export type HttpOptions = {
  readonly fetch: (url: string, init: RequestInit) => Promise<Response>
  readonly init: Omit<RequestInit, 'method' | 'signal'>
  readonly maxBytes: number
  /** Aborting it rejects the request with the signal's reason. */
  readonly signal?: AbortSignal | undefined
}

export type HttpResult =
  | { readonly type: 'ok'; readonly bytes: Uint8Array }
  /** Any other status, including a redirect that was not followed. */
  | { readonly type: 'status'; readonly status: number; readonly headers: Headers }
  | { readonly type: 'rate-limited' | 'too-large' | 'unreachable' }

const maxRetries = 4
const maxRetryDelayMs = 60_000

/** Waits out a rate limit: for as long as `Retry-After` says, or else for 1, 2, 4 and 8 seconds. */
export async function httpGet(url: string, { fetch, init, maxBytes, signal }: HttpOptions): Promise<HttpResult> {
  try {
    for (let retries = 0; ; retries++) {
      const response = await fetch(url, { ...init, method: 'GET', signal: signal ?? null })
      if (response.ok) return await readBody(response, maxBytes)
      await response.body?.cancel()
      const { status, headers } = response
      const isQuotaUsed = headers.get('x-ratelimit-remaining') === '0'
      // GitHub also reports its limits with 403.
      if (status !== 429 && !(status === 403 && (isQuotaUsed || headers.has('retry-after'))))
        return { type: 'status', status, headers }
      const delayMs = 1000 * (Number(headers.get('retry-after')) || 2 ** retries)
      if (isQuotaUsed || retries === maxRetries || delayMs > maxRetryDelayMs) return { type: 'rate-limited' }
      await sleep(delayMs, signal)
    }
  } catch {
    signal?.throwIfAborted()
    return { type: 'unreachable' }
  }
}

/** Counts as it reads: Content-Length may be missing, wrong, or that of the compressed body. */
async function readBody({ body }: Response, maxBytes: number): Promise<HttpResult> {
  const chunks: Uint8Array<ArrayBuffer>[] = []
  let length = 0
  const reader = body?.getReader()
  for (let chunk = await reader?.read(); chunk?.value; chunk = await reader?.read()) {
    chunks.push(chunk.value)
    length += chunk.value.length
    if (length <= maxBytes) continue
    await reader?.cancel()
    return { type: 'too-large' }
  }
  return { type: 'ok', bytes: new Uint8Array(await new Blob(chunks).arrayBuffer()) }
}
