import { podSigns } from '#src/state/views/pod-signs.ts'
import { Glyph } from '#src/ui/glyph.tsx'
import type { PodLook } from '#workers/contract/views.ts'

export function PodGlyph({ look }: { readonly look: PodLook | 'orphan' }) {
  return <Glyph className="pod-glyph" path={podSigns[look]} isSolid={look === 'running'} />
}
