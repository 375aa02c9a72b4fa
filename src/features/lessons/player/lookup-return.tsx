import { ArrowLeft } from 'lucide-react'
import type { ReactNode } from 'react'
import { lessonText } from '#src/i18n/lessons/lessons.ts'
import { useText } from '#src/i18n/text.ts'
import { returnFromLookup } from '#src/state/route/history.ts'
import { usePlace } from '#src/state/route/place.ts'
import { Button } from '#src/ui/button.tsx'

/** Leads back from a look-up, as the browser's Back does. */
export function LookupReturn(): ReactNode {
  const text = useText(lessonText).player.entry
  const origin = usePlace(({ lookup }) => lookup)
  if (!origin) return null
  const { title, hasCatalog } = origin
  return (
    <div className="lesson-return">
      <Button size="small" icon={<ArrowLeft />} onClick={returnFromLookup}>
        <span>{title ? text.backTo(title) : hasCatalog ? text.backToCatalog : text.backToCluster}</span>
      </Button>
    </div>
  )
}
