import type { PodLook } from '../../../../../workers/contract/views.ts'
import { podSigns } from '../../../../state/views/pod-signs.ts'
import { Glyph } from '../../../../ui/glyph.tsx'

export function PodGlyph({ look }: { readonly look: PodLook | 'orphan' }) {
  return <Glyph className="pod-glyph" path={podSigns[look]} isSolid={look === 'running'} />
}
