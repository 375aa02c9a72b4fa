import type { ReactNode } from 'react'
import type { ViewResult } from '#workers/contract/view-models/view-result.ts'
import { kitText } from '../../i18n/explain/views/kit.ts'
import { useText } from '../../i18n/text.ts'
import { usePageLayout } from '../../state/mode/use-can.ts'
import type { FocusedType } from './catalog.ts'
import { ChartPanel } from './chart/chart-panel.tsx'
import { Stage } from './kit/stage.tsx'
import type { ViewDefinition } from './kit/view-definition.ts'
import { useVisibleProblems } from './use-visible-problems.ts'

export type ViewPictureProps = {
  readonly definition: ViewDefinition<FocusedType>
  readonly result: ViewResult
  /** Names the subject if it is missing. */
  readonly label: string
}

/** One branch's picture, with its chart below. */
export function ViewPicture({
  definition: { Body, Placeholder, isChart },
  result,
  label,
}: ViewPictureProps): ReactNode {
  const text = useText(kitText)
  const problems = useVisibleProblems(result)
  const hasInstructions = usePageLayout('instructions') !== undefined
  const { content, traffic, chart, atMs } = result
  return (
    <>
      {content ? (
        <Stage>
          <Body
            model={content.model as never}
            atMs={atMs}
            traffic={traffic}
            chart={chart}
            problems={problems}
            report={result?.report}
          />
        </Stage>
      ) : (
        <div className="view-empty" role="status">
          {!(hasInstructions && Placeholder) && (
            <>
              <strong>{text.missing(label)}</strong>
              <span>{text.missingHint}</span>
            </>
          )}
          {Placeholder && <Placeholder result={result} />}
        </div>
      )}
      <ChartPanel result={result} size={isChart && content ? 'whole' : 'usual'} />
    </>
  )
}
