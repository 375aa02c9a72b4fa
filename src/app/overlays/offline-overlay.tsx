import type { ReactNode } from 'react'
import { OfflineDialog } from '../../features/offline/offline-dialog.tsx'
import { keepForOffline } from '../offline.ts'
import type { OverlayProps } from './overlay-props.ts'

export function OfflineOverlay({ onClose }: OverlayProps): ReactNode {
  return <OfflineDialog register={keepForOffline} onClose={onClose} />
}
