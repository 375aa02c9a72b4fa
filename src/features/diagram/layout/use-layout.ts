import { type RefObject, useMemo } from 'react'
import { currentCluster, type ReadonlyMirror, useCluster } from '../../../state/cluster-store.ts'
import { useWorkspace } from '../../../state/workspace.ts'
import { type Layout, layOut } from './layout.ts'
import { useVariant } from './use-variant.ts'

export const zoneLabel = 'topology.kubernetes.io/zone'

/** Where everything lies, for the machines that there are, the room there is, and what is to lie together. */
export function useLayout(root: RefObject<HTMLElement | null>): Layout {
  const variant = useVariant(root)
  const names = useCluster((cluster) => cluster.machineNames)
  const grouping = useWorkspace((workspace) => workspace.grouping)
  // One string, so that the chart is laid out anew only when a node changed its zone.
  const zones = useCluster((cluster) => (grouping === 'zone' ? names.map((name) => zoneOf(cluster, name)).join() : ''))
  return useMemo(() => {
    const { machines } = currentCluster()
    const known = names.flatMap((name) => machines.get(name) ?? [])
    const zoneList = zones.split(',')
    return layOut(known, variant, grouping, new Map(names.map((name, index) => [name, zoneList[index] ?? ''])))
  }, [names, variant, grouping, zones])
}

/** '' where there is no node, or it is in no zone. */
export function zoneOf({ objects, nodes }: ReadonlyMirror, machine: string): string {
  return objects.get(nodes.get(machine) ?? '')?.labels[zoneLabel] ?? ''
}
