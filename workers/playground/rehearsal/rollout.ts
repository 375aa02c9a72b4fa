// Restarts all workloads at once, as an upgrade of a chart does.
import { desiredPods, strategyOf, type Workload } from './application.ts'
import type { RehearsalSession } from './rehearsal-session.ts'
import { type Scenario, type ScenarioReport, workloadView } from './scenario.ts'
import { sentences } from './sentences.ts'
import { attachedDisks } from './volumes.ts'

/** Only a preference, so a pod that must stay on the node still does. */
const avoidTaint = 'wheelhouse/rehearsal:PreferNoSchedule'

export const rollout: Scenario = {
  requestsPerSecond: 48,
  async run(session) {
    const startMs = session.nowMs
    const workloads = session.healthy.filter(canRestart)
    const skipped = session.healthy.filter((one) => !canRestart(one))
    const notes = skipped.length > 0 ? [sentences.notRestarted(skipped)] : []
    if (workloads.length === 0) return { end: 'skipped', sentences: notes }
    const nodesBefore = diskNodes(session, workloads)
    const first = await restart(session, workloads)
    const summary = sentences.rolledOut(workloads.length, session.nowMs - startMs)
    const failure = first ?? (await restartOnOtherNodes(session, nodesBefore))
    const report = failure ?? { end: 'recovered', sentences: [summary] }
    return { ...report, sentences: [...report.sentences, ...notes] }
  },
  explain({ workload, podsBefore }) {
    const strategy = workload && strategyOf(workload)
    if (strategy?.type === 'Recreate') return sentences.recreate
    if (workload?.kind === 'Deployment')
      return sentences.maxUnavailable(strategy?.rollingUpdate?.maxUnavailable ?? '25%')
    return podsBefore.length === 1 ? sentences.singleReplica : undefined
  },
}

/** Undefined if the rollout finishes. */
async function restart(session: RehearsalSession, workloads: readonly Workload[]): Promise<ScenarioReport | undefined> {
  const atMs = session.nowMs
  session.outages.beginStep()
  const command = await session.type(restartCommand(workloads))
  await session.waitUntil(
    () => command.exitCode !== undefined && (command.exitCode !== 0 || unfinished(session, workloads).length === 0),
  )
  if (command.exitCode !== 0)
    return { end: 'blocked', sentences: [sentences.commandFailed('kubectl rollout restart', command.stderr)] }
  const stuck = unfinished(session, workloads)
  if (!stuck[0]) return undefined
  return {
    end: 'blocked',
    sentences: [sentences.rolloutStuck(stuck), ...(await session.reasons())],
    moment: { atMs, view: workloadView(stuck[0]) },
  }
}

/** For each Deployment with a rolling update and a disk, the node that has the disk. */
function diskNodes(session: RehearsalSession, workloads: readonly Workload[]): ReadonlyMap<Workload, string> {
  const pods = session.application.podsByWorkload()
  return new Map(
    workloads
      .filter((one) => one.kind === 'Deployment' && strategyOf(one).type === 'RollingUpdate')
      .flatMap((one) => {
        const [disk] = pods.get(one.metadata.uid)?.flatMap((pod) => attachedDisks(session.simulation, pod)) ?? []
        return disk ? [[one, disk.node] as const] : []
      }),
  )
}

/** A new pod may have been scheduled beside its disk by chance. Such a rollout is repeated while the scheduler avoids that node. */
async function restartOnOtherNodes(
  session: RehearsalSession,
  nodesBefore: ReadonlyMap<Workload, string>,
): Promise<ScenarioReport | undefined> {
  const stayed = [...diskNodes(session, [...nodesBefore.keys()])].filter(([one, node]) => nodesBefore.get(one) === node)
  for (const node of new Set(stayed.map(([, name]) => name))) {
    const workloads = stayed.filter(([, name]) => name === node).map(([one]) => one)
    await session.exec(`kubectl taint node ${node} ${avoidTaint}`)
    const failure = await restart(session, session.latest(workloads))
    if (failure) return { ...failure, sentences: [...failure.sentences, sentences.finishesOnSameNode] }
    await session.exec(`kubectl taint node ${node} ${avoidTaint}-`)
  }
  return undefined
}

function canRestart(workload: Workload): boolean {
  const { type } = strategyOf(workload)
  return type !== undefined && type !== 'OnDelete' && !workload.spec.paused
}

function restartCommand(workloads: readonly Workload[]): string {
  const namespaces = new Set(workloads.map(({ metadata }) => metadata.namespace))
  const commands = [...namespaces].map((namespace) => {
    const names = workloads
      .filter(({ metadata }) => metadata.namespace === namespace)
      .map(({ kind = '', metadata }) => `${kind.toLowerCase()}/${metadata.name}`)
    return `kubectl rollout restart -n ${namespace} ${names.join(' ')}`
  })
  return commands.join(' && ')
}

/** Like `kubectl rollout status`, but the old pods must be gone too, because requests can fail while they stop. */
function unfinished(session: RehearsalSession, workloads: readonly Workload[]): readonly Workload[] {
  const pods = session.application.podsByWorkload()
  const generations = new Map(workloads.map(({ metadata }) => [metadata.uid, metadata.generation ?? 0]))
  return session.latest(workloads).filter((workload) => {
    const { metadata, status } = workload
    const own = pods.get(metadata.uid) ?? []
    const desired = desiredPods(workload)
    const updated = status?.updatedReplicas ?? status?.updatedNumberScheduled ?? 0
    return (
      (status?.observedGeneration ?? 0) <= (generations.get(metadata.uid) ?? 0) ||
      updated < desired - (strategyOf(workload).rollingUpdate?.partition ?? 0) ||
      own.length !== desired ||
      !own.every((pod) => session.outages.isServing(pod))
    )
  })
}
