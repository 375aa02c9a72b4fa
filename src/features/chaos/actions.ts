// Chaos from the palette: opening the panel, and repairing all at once. Single faults are offered by what they are about.
import type { Action } from '../../state/action.ts'
import { currentCluster } from '../../state/cluster/cluster-store.ts'

export const chaosActions: readonly Action[] = [
  { name: 'mend', label: (text) => text.app.actionRestoreAll, group: 'chaos', perform: () => void restoreAll() },
]

export async function restoreAll(): Promise<void> {
  const [{ performFault }, { repairsOf }] = await Promise.all([import('../../bridge/faults.ts'), import('./broken.ts')])
  for (const choice of repairsOf(currentCluster())) await performFault(choice)
}
