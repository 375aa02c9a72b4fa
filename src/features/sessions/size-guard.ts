// Pauses and saves a cluster that grows past the supported size, while there is still memory to do so.
import { create } from 'zustand'
import { keepRun, pause } from '../../bridge/commands.ts'
import { type Excess, excessOf } from '../../state/cluster/cluster-size.ts'
import { onFrame } from '../../state/cluster/cluster-store.ts'
import { useConnection } from '../../state/cluster/connection.ts'
import { usePlayback } from '../../state/time/playback.ts'

export const useSizeWarning = create<{ readonly excess: Excess | undefined }>(() => ({ excess: undefined }))

/** Warns each time the cluster crosses the limit. */
export function guardClusterSize(): void {
  let hasWarned = false
  onFrame((cluster) => {
    const { phase } = useConnection.getState().connection
    const isOpen = phase === 'live' || phase === 'restored'
    if (isOpen && usePlayback.getState().isPast) return
    const excess = isOpen ? excessOf(cluster) : undefined
    if (hasWarned === (excess !== undefined)) return
    hasWarned = !hasWarned
    useSizeWarning.setState({ excess })
    if (excess)
      pause()
        .then(keepRun)
        // The connection notice reports a worker that has stopped.
        .catch(() => undefined)
  })
}

export function dismissSizeWarning(): void {
  useSizeWarning.setState({ excess: undefined })
}
