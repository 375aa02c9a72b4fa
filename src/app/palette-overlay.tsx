import type { ComponentProps, ReactNode } from 'react'
import { useExampleActions } from '../features/manifest-editor/use-example-actions.ts'
import { Palette } from '../features/palette/palette.tsx'

/** The palette with the examples, whose texts are no part of the first load. */
export function PaletteOverlay({ actions, onClose }: ComponentProps<typeof Palette>): ReactNode {
  const examples = useExampleActions()
  return <Palette actions={[...actions, ...examples]} onClose={onClose} />
}
