import { gzipSync } from 'node:zlib'
import type { Page, Request } from '@playwright/test'
import { expect } from '../visit.ts'

type Budget = { readonly kib: number; readonly requests: number }

/** Returns the check of all files that the page, its frames and its workers have requested by then. Sizes are gzipped. */
export function watchDownloads(page: Page): (budget: Budget) => Promise<void> {
  // A prefetched file is requested again, from the cache.
  const urls = new Set<string>()
  const note = (request: Request): unknown => request.url().startsWith('http') && urls.add(request.url())
  page.on('request', note)
  return async ({ kib, requests }) => {
    page.off('request', note)
    let bytes = 0
    for (const url of urls) bytes += gzipSync(await (await page.request.get(url)).body()).length
    const summary = `${Math.round(bytes / 1024)} KiB in ${urls.size} requests:\n${[...urls].join('\n')}`
    expect(bytes / 1024, summary).toBeLessThanOrEqual(kib)
    expect(urls.size, summary).toBeLessThanOrEqual(requests)
  }
}
