// Powers off the node on which the application depends most, and waits until its pods have been replaced.
import { controllerOf } from '../../apimachinery/object.ts'
import type { Pod } from '../../apis/core/types.ts'
import type { RehearsalSession } from './rehearsal-session.ts'
import { type Scenario, workloadView } from './scenario.ts'
import { sentences } from './sentences.ts'

/** More than the node controller needs to notice, followed by the default toleration of five minutes. */
const evictionLimitMs = 600_000

export const nodeFailure: Scenario = {
  requestsPerSecond: 2,
  async run(session) {
    const atMs = session.nowMs
    const node = mostCriticalNode(session)
    if (node === undefined) return { completed: true, sentences: [sentences.nothingToRehearse] }
    const podsOnNode = (): readonly Pod[] =>
      session.application.pods().filter((pod) => pod.spec.nodeName === node && controllerOf(pod)?.kind !== 'DaemonSet')
    const unmanaged = podsOnNode().filter((pod) => !controllerOf(pod))
    const workloads = session.healthy.filter(({ kind }) => kind !== 'DaemonSet')
    session.outages.beginStep()
    await session.playground.chaos({ type: 'power', machine: session.playground.machineOfNode(node), on: false })
    session.outages.loseNode(node, atMs)
    const awaitsEviction = (): boolean => podsOnNode().some(({ metadata }) => !metadata.deletionTimestamp)
    await session.waitUntil(
      () => session.notReady(workloads).length === 0,
      () => (awaitsEviction() ? evictionLimitMs : 0),
    )
    const stuck = session.notReady(workloads)
    const lost = unmanaged.length > 0 ? [sentences.notReplaced(unmanaged)] : []
    if (!stuck[0] && lost.length === 0)
      return { completed: true, sentences: [sentences.recovered(node, session.nowMs - atMs)] }
    const byWorkload = session.application.podsByWorkload()
    const left = stuck
      .flatMap(({ metadata }) => byWorkload.get(metadata.uid) ?? [])
      .filter(({ spec }) => spec.nodeName === node)
    const held = left.filter((pod) => pod.metadata.deletionTimestamp && controllerOf(pod)?.kind === 'StatefulSet')
    const tolerant = left.filter(({ metadata }) => !metadata.deletionTimestamp)
    return {
      completed: false,
      sentences: [
        sentences.notRecovered([...stuck, ...unmanaged], node),
        ...lost,
        ...(held.length > 0 ? [sentences.statefulSetWaits(held)] : []),
        ...(tolerant.length > 0 ? [sentences.notEvicted(tolerant)] : []),
        ...(await session.newProblems()),
      ],
      moment: { atMs, view: stuck[0] ? workloadView(stuck[0]) : `node:${node}` },
    }
  },
  explain: ({ podsBefore }) =>
    podsBefore.length === 1 ? sentences.singleReplica : sentences.sameNode(podsBefore.length),
}

/** The one with the most pods that are hard to replace, then with the most Services that run nowhere else, then with the most pods. */
function mostCriticalNode({ application, outages }: RehearsalSession): string | undefined {
  const pods = application.pods().filter((pod) => outages.isServing(pod))
  const isHardToReplace = (pod: Pod): boolean =>
    [undefined, 'StatefulSet'].includes(controllerOf(pod)?.kind) ||
    (pod.spec.volumes ?? []).some(({ persistentVolumeClaim }) => persistentVolumeClaim)
  const ranked = [...new Set(pods.flatMap(({ spec }) => spec.nodeName ?? []))].sort().map((node) => {
    const own = pods.filter(({ spec }) => spec.nodeName === node)
    const movable = own.filter((pod) => controllerOf(pod)?.kind !== 'DaemonSet')
    return { node, hard: own.filter(isHardToReplace).length, sole: outages.servicesOnlyOn(node), count: movable.length }
  })
  return ranked.sort((a, b) => b.hard - a.hard || b.sole - a.sole || b.count - a.count)[0]?.node
}
