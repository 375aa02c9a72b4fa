import { type ReactNode, useEffect, useEffectEvent } from 'react'
import { CommandText } from '#src/explain/command-text.tsx'
import { contains, type Point } from '#src/features/diagram/layout/geometry.ts'
import type { Layout } from '#src/features/diagram/layout/model.ts'
import { toDiagram } from '#src/features/diagram/viewport/viewport.ts'
import { actionText } from '#src/i18n/bundled/actions.ts'
import { useText } from '#src/i18n/text.ts'
import { currentCluster, useObject } from '#src/state/cluster/cluster-store.ts'
import { showPlacement, usePlacement } from '#src/state/views/placement.ts'
import { boxWithRoom, showActions } from '../action-popup-store.ts'
import { bindAction } from '../table/placement.ts'
import { dragPods } from './drag-pods.ts'
import { PlacementCard, runPlacementAction } from './placement-card.tsx'
import './placement.css'

/** The drag of a pod, the command that a drop would run, and the card that does the same without a drag. */
export function PlacementLayer({ layout }: { readonly layout: Layout }): ReactNode {
  const text = useText(actionText)
  const request = usePlacement((state) => state.request)
  const pod = useObject(request?.uid ?? '')
  const onMove = useEffectEvent((pane: HTMLElement, uid: string, at: Point): void => {
    const machine = machineAt(layout, pane, at)
    showActions(undefined)
    if (request?.uid !== uid || request.machine !== machine || request.box) showPlacement({ uid, machine })
  })
  const onEnd = useEffectEvent((pane: HTMLElement, uid: string, at: Point | undefined): boolean => {
    showPlacement(undefined)
    const cluster = currentCluster()
    const dropped = cluster.objects.get(uid)
    const machine = at && machineAt(layout, pane, at)
    if (!at || !dropped || !machine || machine === cluster.holdOf.get(uid)) return false
    // The card opens clear of the pointer.
    const box = new DOMRect(at.x - 16, at.y - 16, 32, 32)
    const action = bindAction(dropped, machine, cluster, text)
    // The result must not cover the ship on which the pod lands.
    const ship = document.getElementById(`machine:${machine}`)?.closest('.react-flow__node, .chart-node')
    if (action) runPlacementAction(uid, action, boxWithRoom(ship) ?? box)
    else showPlacement({ uid, machine, box })
    return action !== undefined
  })
  useEffect(() => {
    const pane = document.querySelector<HTMLElement>('.diagram-pane')
    if (!pane) return
    return dragPods(pane, { onMove: (uid, at) => onMove(pane, uid, at), onEnd: (uid, at) => onEnd(pane, uid, at) })
  }, [])
  useEffect(() => {
    if (request && !pod) showPlacement(undefined)
  }, [request, pod])
  if (!request || !pod) return null
  if (request.box) return <PlacementCard key={pod.uid} pod={pod} machine={request.machine} box={request.box} />
  const action = bindAction(pod, request.machine ?? '', currentCluster(), text)
  return (
    <p className="drag-hint" role="status">
      {action?.label ?? (pod.pod?.node ? text.placement.neverMoves : text.placement.dropHint)}
      {action && (
        <code>
          $ <CommandText>{action.line}</CommandText>
        </code>
      )}
    </p>
  )
}

/** The machine of the node at a point of the window. */
function machineAt({ machines }: Layout, pane: HTMLElement, at: Point): string | undefined {
  const box = pane.getBoundingClientRect()
  if (!contains(box, at)) return undefined
  const point = toDiagram({ x: at.x - box.x, y: at.y - box.y })
  return [...machines.values()].find((one) => contains(one, point) && currentCluster().nodes.has(one.name))?.name
}
