import { useEffect } from 'react'
import { useCluster } from '../../state/cluster/cluster-store.ts'

/** In virtual ms. A shorter replay takes little more time than starting a worker does. */
const minReplayMs = 300_000

/** Keeps a standby worker for rewinds once the run is long. Its code is loaded only then. */
export function useStandby(): void {
  const isLong = useCluster(({ headMs }) => headMs >= minReplayMs)
  useEffect(() => {
    if (!isLong) return undefined
    const started = import('../../bridge/standby/keep-standby.ts')
      .then(({ keepStandby }) => keepStandby(minReplayMs))
      .catch(() => undefined)
    return () => void started.then((stop) => stop?.())
  }, [isLong])
}
