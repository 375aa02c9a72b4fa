// The only comlink on the page.
// biome-ignore lint/style/noRestrictedImports: one of the two ends of the worker's channel
import { proxy, wrap } from 'comlink'
import clusterWorker from '../../workers/cluster.worker.ts?worker&url'
import type { ClusterApi } from '../../workers/contract/cluster-api.ts'
import type { ProgramMark } from '../../workers/contract/recording.ts'
import type { SharingApi } from '../../workers/contract/sharing.ts'
import { missingWorker } from '../state/cluster/connection.ts'
import { pageDownloader } from './downloads.ts'
import { moduleWorker } from './module-worker.ts'

export type ClusterLink = {
  readonly api: ClusterApi
  terminate(): void
  onCrash(handler: (message?: string) => void): void
  /** Reports the user's program that the worker is about to run, and undefined when that has returned. */
  onProgram?(handler: (program: ProgramMark | undefined) => void): void
  /** Opens another cluster in the same worker, whose code is already compiled. The two share its thread and its heap. */
  openBeside?(): ClusterLink | undefined
  /** Whether the worker has run a user's program, which can block its thread, and whose memory is freed only with it. */
  hasRunPrograms?(): boolean
}

/** Caches of a worker's modules outlast its clusters. */
const maxClustersPerWorker = 12

/** Starts a Web Worker with a cluster in it, or takes over the one that build/early-worker.ts has started. */
export function openWorker(): ClusterLink {
  const page = globalThis as { wheelhouseWorker?: Worker | undefined }
  const worker = page.wheelhouseWorker ?? moduleWorker(clusterWorker)
  page.wheelhouseWorker = undefined
  const open = new Set<MessagePort>()
  let clustersLeft = maxClustersPerWorker
  let hasRunPrograms = false
  worker.addEventListener('message', () => (hasRunPrograms = true))
  const openCluster = (): ClusterLink => {
    const { port1, port2 } = new MessageChannel()
    const remote = wrap<ClusterApi & SharingApi & { close(): void }>(port1)
    const listening = new AbortController()
    const { signal } = listening
    const start: ClusterApi['start'] = (recording, onFrame, downloader = pageDownloader) =>
      remote.start(recording, proxy(onFrame), proxy(downloader))
    const stagePresent: SharingApi['stagePresent'] = (present, options, onProgress) =>
      remote.stagePresent(present, options, proxy(onProgress))
    const withCallbacks = { start, stagePresent }
    clustersLeft--
    open.add(port1)
    worker.postMessage(null, [port2])
    return {
      api: new Proxy({} as ClusterApi, {
        get: (_, name) =>
          name === 'start' || name === 'stagePresent' ? withCallbacks[name] : remote[name as keyof ClusterApi],
      }),
      terminate: () => {
        if (!open.delete(port1)) return
        listening.abort()
        if (open.size > 0) void remote.close()
        else worker.terminate()
      },
      onProgram: (handler) => worker.addEventListener('message', ({ data }) => handler(data.program), { signal }),
      // The event has no message when the script itself could not be fetched.
      onCrash: (handler) =>
        worker.addEventListener('error', ({ message }) => handler(message ?? missingWorker), {
          signal,
        }),
      openBeside: () => (clustersLeft > 0 && !hasRunPrograms && open.has(port1) ? openCluster() : undefined),
      hasRunPrograms: () => hasRunPrograms,
    }
  }
  return openCluster()
}
