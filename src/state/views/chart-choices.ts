// What the user has chosen for the charts of this page.
import { create } from 'zustand'
import type { ChartModel } from '#workers/contract/chart.ts'

export const chartSpansMs = { recent: 120_000, usual: 900_000, whole: Number.POSITIVE_INFINITY } as const
export type ChartSpan = keyof typeof chartSpansMs

type ChartChoices = {
  readonly span: ChartSpan
  /** The lanes that were added or hidden. */
  readonly lanes: Readonly<Record<string, boolean>>
  /** How often the load's slider has been asked for. Above 0, it is shown under the diagram. */
  readonly loadRequests: number
}

export const useChartChoices = create<ChartChoices>(() => ({ span: 'usual', lanes: {}, loadRequests: 0 }))

export function chooseSpan(span: ChartSpan): void {
  useChartChoices.setState({ span })
}

export function chooseLane(name: string, isShown: boolean): void {
  useChartChoices.setState(({ lanes }) => ({ lanes: { ...lanes, [name]: isShown } }))
}

export function showLoad(): void {
  useChartChoices.setState(({ loadRequests }) => ({ loadRequests: loadRequests + 1 }))
}

export function hideLoad(): void {
  useChartChoices.setState({ loadRequests: 0 })
}

/** The view that gives a chart the whole pane. */
export function chartsViewOf({ subject, requests }: ChartModel): string | undefined {
  const name = subject?.name ?? /^service\/(.*)/.exec(requests?.target ?? '')?.[1]
  return name && `charts:${name.replace(/^default\//, '')}`
}
