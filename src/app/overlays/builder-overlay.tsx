import { BuilderDialog } from '../../features/builder/builder-dialog.tsx'
import { openFresh } from '../../features/sessions/open-run.ts'
import { defaultRecording } from '../runs/default-recording.ts'
import type { OverlayProps } from './overlay-props.ts'

export function BuilderOverlay({ onClose }: OverlayProps) {
  return (
    <BuilderDialog onClose={onClose} onStart={(topology) => void openFresh({ ...defaultRecording(''), topology })} />
  )
}
