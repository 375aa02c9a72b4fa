import { MessageSign, Notation, PodSign } from '../../features/diagram/controls/legend-signs.tsx'
import { HelpDialog } from '../../features/help/help-dialog.tsx'
import type { OverlayProps } from './overlay-props.ts'

/** Help, with the symbols as the diagram draws them. */
export function HelpOverlay(props: OverlayProps) {
  return (
    <HelpDialog
      {...props}
      signs={{
        notation: <Notation />,
        message: (shape) => <MessageSign shape={shape} />,
        pod: (look) => <PodSign look={look} />,
      }}
    />
  )
}
