import type { ReactNode } from 'react'
import { resultSentence } from '#common/wording/results.ts'
import type { ActionResult } from '#workers/contract/chart.ts'
import { chartText } from '../i18n/explain/views/chart.ts'
import { useLanguage, useText } from '../i18n/text.ts'
import { openView } from '../state/views/shown-view.ts'
import { Button } from '../ui/button.tsx'

type Props = { readonly result: ActionResult; readonly view: string | undefined }

/** What the application's users noticed of the latest action. */
export function ResultCaption({ result, view }: Props): ReactNode {
  const text = useText(chartText)
  return (
    <section className="caption is-outcome" aria-label={text.result}>
      <p className="caption-text is-long" role="status">
        {resultSentence(result)[useLanguage()]}
      </p>
      {view && (
        <Button size="small" onClick={() => openView(view)}>
          {text.chart}
        </Button>
      )}
    </section>
  )
}
