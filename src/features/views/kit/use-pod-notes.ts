import type { PodNotes } from '#common/drawing/scene/pod-thing.ts'
import { diagramText } from '#src/i18n/core/diagram.ts'
import { useText } from '#src/i18n/text.ts'
import { currentCluster } from '#src/state/cluster/cluster-store.ts'
import { colorOf } from '#src/state/cluster/pod-color.ts'
import { useCan } from '#src/state/mode/use-can.ts'
import { useSubjects } from '#src/state/narration/spotlight.ts'
import { useWorkspace } from '#src/state/workspace.ts'
import type { PodSummary } from '#workers/contract/view-models/pod-summary.ts'

/** What a scene needs to know of a pod besides its model. */
export function usePodNotes(): (pod: PodSummary) => PodNotes {
  const { reasons } = useText(diagramText)
  const grouping = useWorkspace((workspace) => workspace.grouping)
  const seesCauses = useCan('seeCauses')
  const subjects = useSubjects()
  return (pod) => ({
    hue: colorOf(currentCluster(), grouping, pod),
    reason: seesCauses && pod.why ? reasons[pod.why] : undefined,
    isSubject: subjects.includes(`object:${pod.uid}`),
  })
}
