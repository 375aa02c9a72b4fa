import { LessonError } from '../../../../lesson/lesson-files.ts'

const maxRetries = 4
const maxRetryDelayMs = 60_000

/** There was no response. */
export class UnreachableError extends LessonError {}

/** Undefined for a missing file. Sends no cookies to other sites and stops at `maxBytes`. */
export async function downloadIfPresent(
  url: string,
  maxBytes: number,
  signal?: AbortSignal,
  { accept = '*/*', absentStatuses = [404] }: { accept?: string; absentStatuses?: readonly number[] } = {},
): Promise<Uint8Array | undefined> {
  const response = await fetchWithRetries(url, accept, signal)
  if (absentStatuses.includes(response.status)) return undefined
  if (!response.ok) throw new LessonError(url, `the server responded with HTTP ${response.status}`)
  const chunks: Uint8Array<ArrayBuffer>[] = []
  let length = 0
  const reader = response.body?.getReader()
  for (let chunk = await reader?.read(); chunk?.value; chunk = await reader?.read()) {
    chunks.push(chunk.value)
    length += chunk.value.length
    if (length <= maxBytes) continue
    await reader?.cancel()
    throw new LessonError(url, `the file exceeds the limit of ${maxBytes / 1e6} MB`)
  }
  return new Uint8Array(await new Blob(chunks).arrayBuffer())
}

/** Waits out a rate limit: for as long as `Retry-After` says, or else for 1, 2, 4 and 8 seconds. */
async function fetchWithRetries(url: string, accept: string, signal?: AbortSignal): Promise<Response> {
  for (let retries = 0; ; retries++) {
    const options = { signal: signal ?? null, referrerPolicy: 'no-referrer', headers: { accept } } as const
    const response = await fetch(url, options).catch((error: unknown) => {
      if (signal?.aborted) throw error
      throw new UnreachableError(
        url,
        'the request failed. The server is unreachable or does not allow cross-origin requests (CORS)',
      )
    })
    const { status, headers } = response
    const isQuotaUsed = headers.get('x-ratelimit-remaining') === '0'
    // GitHub also reports its limits with 403.
    if (status !== 429 && !(status === 403 && (isQuotaUsed || headers.has('retry-after')))) return response
    const delayMs = 1000 * (Number(headers.get('retry-after')) || 2 ** retries)
    if (isQuotaUsed || retries === maxRetries || delayMs > maxRetryDelayMs)
      throw new LessonError(url, 'the rate limit is used up. Try again later, or download the repository as a zip')
    await sleep(delayMs, signal)
  }
}

function sleep(ms: number, signal?: AbortSignal): Promise<void> {
  return new Promise((resolve, reject) => {
    signal?.throwIfAborted()
    const timer = setTimeout(resolve, ms)
    signal?.addEventListener('abort', () => {
      clearTimeout(timer)
      reject(signal.reason)
    })
  })
}

export async function download(url: string, maxBytes: number, signal?: AbortSignal): Promise<Uint8Array> {
  const bytes = await downloadIfPresent(url, maxBytes, signal)
  if (!bytes) throw new LessonError(url, 'not found (HTTP 404)')
  return bytes
}
