import type { ReactNode } from 'react'
import { useCluster } from '../../state/cluster/cluster-store.ts'
import { timeText } from '../../state/time/time-text.ts'
import { usePictureMode } from '../../state/views/picture-mode.ts'

/** A clip is rarely in real time, so it shows the virtual time beside its caption. */
export function PictureClock(): ReactNode {
  const nowMs = useCluster((cluster) => cluster.nowMs)
  const clipRate = usePictureMode((mode) => mode.clipRate)
  return clipRate > 0 && <span className="picture-clock">{timeText(nowMs, clipRate < 1 ? 3 : 1)}</span>
}
