// Asks the user for consent and fetches. The worker decides when to ask, and remembers the answers.
import { create } from 'zustand'
import { fetchFile } from '../../../download/fetch-file.ts'
import type { Consent, Downloader, DownloadRequest } from '../../../workers/contract/download.ts'
import { useConnection } from '../../state/connection.ts'

export type DownloadState = { readonly cancel: () => void } & (
  | { readonly phase: 'asking'; readonly request: DownloadRequest; readonly allow: (consent: Consent) => void }
  | { readonly phase: 'fetching'; readonly url: string }
)

export const useDownload = create<{ readonly current?: DownloadState | undefined }>(() => ({}))

/** A faster download shows no dialog. */
const progressAfterMs = 400

const show = (current: DownloadState | undefined): void => useDownload.setState({ current })

// The question belongs to a worker that has been replaced.
useConnection.subscribe(({ connection }, before) => {
  if (connection.phase !== before.connection.phase && connection.phase !== 'live')
    useDownload.getState().current?.cancel()
})

export const downloader: Required<Downloader> = {
  ask: (request) =>
    new Promise((resolve) => {
      const allow = (consent: Consent): void => {
        show(undefined)
        resolve(consent)
      }
      show({ phase: 'asking', request, allow, cancel: () => allow('denied') })
    }),
  fetch: async (url) => {
    const controller = new AbortController()
    const timer = setTimeout(() => show({ phase: 'fetching', url, cancel: () => controller.abort() }), progressAfterMs)
    const result = await fetchFile(url, { fetch: (...args) => fetch(...args), signal: controller.signal })
    clearTimeout(timer)
    show(undefined)
    // A browser reports a CORS failure like any other network error.
    if (result && 'failure' in result && result.failure === 'failed')
      return { failure: navigator.onLine ? 'blocked' : 'offline' }
    return result
  },
}
