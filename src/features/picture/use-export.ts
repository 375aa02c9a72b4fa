import { useEffect, useRef, useState } from 'react'
import { saveFile } from '../../ui/save-file.ts'

type ExportState =
  | { readonly type: 'idle' | 'canceled' }
  | { readonly type: 'working'; readonly done: number; readonly total: number }
  | { readonly type: 'saved'; readonly name: string; readonly bytes: number }
  | { readonly type: 'failed'; readonly reason: string }

type ExportJob = (signal: AbortSignal, onProgress: (done: number, total: number) => void) => Promise<Blob>

/** Runs one export at a time and saves its file. Unmounting cancels it. */
export function useExport(): { state: ExportState; start: (job: ExportJob) => Promise<void>; cancel: () => void } {
  const [state, setState] = useState<ExportState>({ type: 'idle' })
  const running = useRef<AbortController>(undefined)
  useEffect(() => () => running.current?.abort(), [])
  const start = async (job: ExportJob): Promise<void> => {
    running.current = new AbortController()
    const { signal } = running.current
    setState({ type: 'working', done: 0, total: 0 })
    try {
      const file = await job(signal, (done, total) => setState({ type: 'working', done, total }))
      signal.throwIfAborted()
      // The subtypes of image/gif, image/png, image/svg+xml, video/mp4 and video/webm start with their extensions.
      const name = `wheelhouse.${/\/(\w+)/.exec(file.type)?.[1]}`
      saveFile(file, name)
      setState({ type: 'saved', name, bytes: file.size })
    } catch (error) {
      const reason = error instanceof Error ? error.message : String(error)
      setState(signal.aborted ? { type: 'canceled' } : { type: 'failed', reason })
    }
  }
  return { state, start, cancel: () => running.current?.abort() }
}
