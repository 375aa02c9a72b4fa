import { LessonError } from '../../../../lesson/lesson-files.ts'

const concurrency = 8

/** Undefined for a missing file. Sends no cookies to other sites and stops at `maxBytes`. */
export async function downloadIfPresent(
  url: string,
  maxBytes: number,
  signal?: AbortSignal,
): Promise<Uint8Array | undefined> {
  const response = await fetch(url, { signal: signal ?? null, referrerPolicy: 'no-referrer' }).catch(
    (error: unknown) => {
      if (signal?.aborted) throw error
      throw new LessonError(
        url,
        'the request failed. The server is unreachable or does not allow cross-origin requests (CORS)',
      )
    },
  )
  if (response.status === 404) return undefined
  if (response.headers.get('x-ratelimit-remaining') === '0' && !response.ok)
    throw new LessonError(url, 'the rate limit is used up. Try again later, or download the repository as a zip')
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

export async function download(url: string, maxBytes: number, signal?: AbortSignal): Promise<Uint8Array> {
  const bytes = await downloadIfPresent(url, maxBytes, signal)
  if (!bytes) throw new LessonError(url, 'not found (HTTP 404)')
  return bytes
}

export function urlOf(base: string, path: string): string {
  return base + path.split('/').map(encodeURIComponent).join('/')
}

/** Calls `task` for each item, a few at a time. The first failure stops the rest. */
export async function forEachLimited<T>(items: readonly T[], task: (item: T) => Promise<void>): Promise<void> {
  const queue = [...items]
  const work = async (): Promise<void> => {
    for (let item = queue.shift(); item !== undefined; item = queue.shift()) await task(item)
  }
  await Promise.all(Array.from({ length: concurrency }, work)).finally(() => queue.splice(0))
}
