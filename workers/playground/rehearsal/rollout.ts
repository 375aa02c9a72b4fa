// Restarts all workloads at once, as an upgrade of a chart does.
import { desiredPods, strategyOf, type Workload } from './application.ts'
import type { RehearsalSession } from './rehearsal-session.ts'
import { type Scenario, workloadView } from './scenario.ts'
import { sentences } from './sentences.ts'

export const rollout: Scenario = {
  requestsPerSecond: 48,
  async run(session) {
    const startMs = session.nowMs
    const workloads = session.healthy.filter(canRestart)
    const skipped = session.healthy.filter((one) => !canRestart(one))
    const notes = skipped.length > 0 ? [sentences.notRestarted(skipped)] : []
    if (workloads.length === 0) return { completed: true, sentences: notes }
    session.outages.beginStep()
    const command = await session.type(restartCommand(workloads))
    const hasFinished = await session.waitUntil(
      () => command.exitCode !== undefined && (command.exitCode !== 0 || unfinished(session, workloads).length === 0),
    )
    if (command.exitCode !== 0)
      return { completed: false, sentences: [sentences.commandFailed('kubectl rollout restart', command.stderr)] }
    const stuck = unfinished(session, workloads)
    if (hasFinished || !stuck[0])
      return { completed: true, sentences: [sentences.rolledOut(workloads.length, session.nowMs - startMs), ...notes] }
    return {
      completed: false,
      sentences: [sentences.rolloutStuck(stuck), ...(await session.newProblems()), ...notes],
      moment: { atMs: startMs, view: workloadView(stuck[0]) },
    }
  },
  explain({ workload, podsBefore }) {
    const strategy = workload && strategyOf(workload)
    if (strategy?.type === 'Recreate') return sentences.recreate
    if (workload?.kind === 'Deployment')
      return sentences.maxUnavailable(strategy?.rollingUpdate?.maxUnavailable ?? '25%')
    return podsBefore.length === 1 ? sentences.singleReplica : undefined
  },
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
