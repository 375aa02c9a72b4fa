// charts:NAME. How much, and for how long? The chart panel takes the whole pane, so this is only its headline.
import type { ReactNode } from 'react'
import { Headline } from '../kit/headline.tsx'
import { useStage } from '../kit/stage.tsx'
import { useSceneContext } from '../kit/use-scene-context.ts'
import type { ViewDefinition, ViewProps } from '../kit/view-definition.ts'
import { chartPicture } from './chart-picture.ts'

export const chartsView: ViewDefinition<'charts'> = { Body: ChartsHeadline, isChart: true }

function ChartsHeadline(view: ViewProps<'charts'>): ReactNode {
  const sentence = chartPicture.caption(view, useSceneContext())
  return <Headline tone="neutral" lines={useStage().height >= 60 ? 4 : 2} sentence={sentence} />
}
