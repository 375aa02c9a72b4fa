import { lazy, type ReactNode, useEffect, useState } from 'react'
import { setDownloader } from '../../bridge/downloads.ts'
import { LazyBoundary } from '../../ui/lazy-boundary.tsx'

const loadDialog = () => import('./download-dialog.tsx')
const DownloadDialog = lazy(async () => ({ default: (await loadDialog()).DownloadDialog }))

/** Enables real downloads in this page. The rest of the feature loads with the first request. */
export function DownloadPrompt(): ReactNode {
  const [isLoaded, setIsLoaded] = useState(false)
  useEffect(() => {
    setDownloader(async () => {
      // The worker waits for an answer, so it must not be asked unless the dialog can be shown.
      const [{ downloader }] = await Promise.all([import('./downloader.ts'), loadDialog()])
      setIsLoaded(true)
      return downloader
    })
    return () => setDownloader(undefined)
  }, [])
  return <LazyBoundary>{isLoaded && <DownloadDialog />}</LazyBoundary>
}
