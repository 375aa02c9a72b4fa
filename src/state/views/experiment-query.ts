import { create } from 'zustand'
import type { ExperimentQuery } from '#workers/contract/experiment.ts'
import { openOverlay } from '../workspace.ts'

/** What the dialog was last opened on. */
export const useExperimentQuery = create<{ readonly query?: ExperimentQuery }>(() => ({}))

export function openExperiment(query: ExperimentQuery): void {
  useExperimentQuery.setState({ query })
  openOverlay('experiment')
}
