// The Browser panel's history, which outlasts the panel. Back and Forward show stored pages and fetch nothing.
import { create } from 'zustand'
import { WorkerStoppedError } from '../../bridge/guarded-link.ts'
import { useConnection } from '../../state/cluster/connection.ts'
import { showRejection } from '../../state/storage/page-problems.ts'
import { loadPage, type Page, type Visit } from './load-page.ts'

type BrowserState = {
  /** `visit` is what Reload sends. */
  readonly entries: readonly { readonly page: Page; readonly visit: Visit }[]
  readonly index: number
  readonly loading: { readonly url: string; readonly controller: AbortController } | undefined
}

const maxEntries = 30

export const useBrowser = create<BrowserState>(() => ({ entries: [], index: -1, loading: undefined }))

// Another run has other Services. A branch of this one keeps the picture.
useConnection.subscribe(({ connection }) => {
  if (connection.phase === 'starting' && !connection.keepsPicture) useBrowser.setState({ entries: [], index: -1 })
})

export async function navigate(visit: Visit): Promise<void> {
  stopLoading()
  const controller = new AbortController()
  const { signal } = controller
  useBrowser.setState({ loading: { url: visit.url, controller } })
  try {
    const page = await loadPage(visit, signal)
    if (signal.aborted) return
    const { url, method } = page.result
    const entry = { page, visit: method === 'GET' ? { url } : { ...visit, url } }
    useBrowser.setState(({ entries, index }) => {
      if (JSON.stringify(entries[index]?.visit) === JSON.stringify(entry.visit))
        return { entries: entries.with(index, entry) }
      const next = [...entries.slice(0, index + 1), entry].slice(-maxEntries)
      return { entries: next, index: next.length - 1 }
    })
  } catch (error) {
    if (!signal.aborted && error instanceof Error && !(error instanceof WorkerStoppedError))
      showRejection(error.message)
  }
  if (!signal.aborted) stopLoading()
}

export function stopLoading(): void {
  useBrowser.getState().loading?.controller.abort()
  useBrowser.setState({ loading: undefined })
}

export function moveInHistory(offset: 1 | -1): void {
  stopLoading()
  useBrowser.setState(({ entries, index }) => (entries[index + offset] ? { index: index + offset } : {}))
}
