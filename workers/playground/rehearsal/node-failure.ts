// Powers off the node on which the application depends most, and waits until its pods have been replaced.
// Kubernetes never releases a StatefulSet's pod or a disk from a node that is off. If that leaves a Service down, the scenario takes the
// documented step for a non-graceful node shutdown, and reports it.
import { controllerOf } from '../../apimachinery/object.ts'
import type { Pod } from '../../apis/core/types.ts'
import type { RehearsalSession } from './rehearsal-session.ts'
import { type Scenario, workloadView } from './scenario.ts'
import { sentences } from './sentences.ts'
import { attachedDisks } from './volumes.ts'

/** More than the node controller needs to notice, followed by the default toleration of five minutes. */
const evictionLimitMs = 600_000

export const nodeFailure: Scenario = {
  requestsPerSecond: 2,
  async run(session) {
    const atMs = session.nowMs
    const node = mostCriticalNode(session)
    if (node === undefined) return { end: 'skipped', sentences: [sentences.nothingToRehearse] }
    const podsOnNode = (): readonly Pod[] =>
      session.application.pods().filter((pod) => pod.spec.nodeName === node && controllerOf(pod)?.kind !== 'DaemonSet')
    const unmanaged = podsOnNode().filter((pod) => !controllerOf(pod))
    const workloads = session.healthy.filter(({ kind }) => kind !== 'DaemonSet')
    session.outages.beginStep()
    await session.playground.chaos({ type: 'power', machine: session.playground.machineOfNode(node), on: false })
    session.outages.loseNode(node, atMs)
    const awaitsEviction = (): boolean => podsOnNode().some(({ metadata }) => !metadata.deletionTimestamp)
    const canBeHeld = podsOnNode().some(isHardToReplace)
    const isRecovered = (): boolean => session.notReady(workloads).length === 0
    await session.waitUntil(
      () => isRecovered() || (canBeHeld && !awaitsEviction() && heldPodsOfOutages(session, podsOnNode()).length > 0),
      () => (awaitsEviction() ? evictionLimitMs : 0),
    )
    const released = heldPodsOfOutages(session, podsOnNode())
    const notes = released.length > 0 ? [sentences.markedOutOfService(released)] : []
    if (released.length > 0) {
      await session.exec(`kubectl taint node ${node} node.kubernetes.io/out-of-service=nodeshutdown:NoExecute`)
      await session.waitUntil(isRecovered)
    }
    const stuck = session.notReady(workloads)
    const lost = unmanaged.length > 0 ? [sentences.notReplaced(unmanaged)] : []
    if (!stuck[0] && lost.length === 0)
      return { end: 'recovered', sentences: [sentences.recovered(node, session.nowMs - atMs), ...notes] }
    const byWorkload = session.application.podsByWorkload()
    const left = stuck
      .flatMap(({ metadata }) => byWorkload.get(metadata.uid) ?? [])
      .filter(({ spec }) => spec.nodeName === node)
    const held = left.filter((pod) => pod.metadata.deletionTimestamp && controllerOf(pod)?.kind === 'StatefulSet')
    const tolerant = left.filter(({ metadata }) => !metadata.deletionTimestamp)
    return {
      end: 'pods-missing',
      sentences: [
        sentences.notRecovered([...stuck, ...unmanaged], node),
        ...lost,
        ...notes,
        ...(held.length > 0 ? [sentences.statefulSetWaits(held)] : []),
        ...(tolerant.length > 0 ? [sentences.notEvicted(tolerant)] : []),
        ...(await session.reasons()),
      ],
      moment: { atMs, view: stuck[0] ? workloadView(stuck[0]) : `node:${node}` },
    }
  },
  explain: ({ podsBefore }) =>
    podsBefore.length === 1 ? sentences.singleReplica : sentences.sameNode(podsBefore.length),
}

/** Those of the lost node's evicted pods whose name or disk a replacement needs, and whose Service is down. */
function heldPodsOfOutages({ outages, simulation }: RehearsalSession, podsOnNode: readonly Pod[]): readonly Pod[] {
  // With `nodeName`, each replacement would be bound to the lost node again.
  const movable = outages.ongoing.filter(({ workload }) => !workload?.spec.template?.spec?.nodeName)
  const uids = new Set(movable.flatMap(({ podsBefore }) => podsBefore.map(({ metadata }) => metadata.uid)))
  return podsOnNode
    .filter((pod) => pod.metadata.deletionTimestamp && uids.has(pod.metadata.uid) && controllerOf(pod))
    .filter((pod) => controllerOf(pod)?.kind === 'StatefulSet' || attachedDisks(simulation, pod).length > 0)
}

function isHardToReplace(pod: Pod): boolean {
  return (
    [undefined, 'StatefulSet'].includes(controllerOf(pod)?.kind) ||
    (pod.spec.volumes ?? []).some(({ persistentVolumeClaim }) => persistentVolumeClaim)
  )
}

/**
 * A node whose loss takes a Service down comes first. Then the one with the most pods that are hard to replace, with the most Services
 * that run nowhere else, and with the most pods.
 */
function mostCriticalNode({ application, outages }: RehearsalSession): string | undefined {
  const pods = application.pods().filter((pod) => outages.isServing(pod))
  const ranked = [...new Set(pods.flatMap(({ spec }) => spec.nodeName ?? []))].sort().map((node) => {
    const own = pods.filter(({ spec }) => spec.nodeName === node)
    const movable = own.filter((pod) => controllerOf(pod)?.kind !== 'DaemonSet')
    return { node, hard: own.filter(isHardToReplace).length, sole: outages.servicesOnlyOn(node), count: movable.length }
  })
  return ranked.sort(
    (a, b) => Math.sign(b.sole) - Math.sign(a.sole) || b.hard - a.hard || b.sole - a.sole || b.count - a.count,
  )[0]?.node
}
