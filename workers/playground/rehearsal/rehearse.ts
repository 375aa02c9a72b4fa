// Runs one scenario on a copy of a run. Every figure and reason in the result is something that happened in that copy.

import { controllerOf, type KubeObject } from '../../apimachinery/object.ts'
import type { Service } from '../../apis/core/types.ts'
import type { DataLoss } from '../../contract/data-loss.ts'
import type { Sentence } from '../../contract/problems.ts'
import type { Recording } from '../../contract/recording.ts'
import type { RehearsalRun, RehearsalScenario } from '../../contract/rehearsal.ts'
import { selects } from '../problems/survey.ts'
import type { TrialPlatform } from '../trial/trial.ts'
import { clipOf, type Span } from './clip.ts'
import { drain } from './drain.ts'
import { watchHostData } from './host-data.ts'
import { judge } from './judge.ts'
import { nodeFailure } from './node-failure.ts'
import { type Outage, outageMs } from './outage-log.ts'
import { RehearsalSession } from './rehearsal-session.ts'
import { RehearsalTraffic } from './rehearsal-traffic.ts'
import { rollout } from './rollout.ts'
import { type Scenario, type ScenarioReport, workloadView } from './scenario.ts'
import { sentences } from './sentences.ts'
import { watchStaleEndpoints } from './stale-endpoints.ts'

const scenarios: Readonly<Record<RehearsalScenario, Scenario>> = { rollout, drain, 'node-failure': nodeFailure }

/** Requests that are in flight at the end time out within this. */
const tailMs = 4000
/** Watching starts at most this long before the scenario, when its traffic is already running. */
const leadInMs = 2000

const notJudged = {
  outcome: 'not-rehearsed',
  completed: true,
  unavailableSeconds: 0,
  failedRequests: 0,
  totalRequests: 0,
  message: sentences.overloaded,
} as const

export async function rehearse(
  platform: TrialPlatform,
  run: Recording,
  name: RehearsalScenario,
  namespace: string | undefined,
  extraUids: readonly string[] = [],
): Promise<RehearsalRun> {
  const scenario = scenarios[name]
  const session = new RehearsalSession(platform)
  await session.open(run, namespace, extraUids)
  const { playground, healthy, unhealthy } = session
  const standIns = session.standInImages()
  const traffic = new RehearsalTraffic(session)
  await traffic.start(session.outages.services, scenario.requestsPerSecond)
  const startMs = session.nowMs
  const stale = await watchStaleEndpoints(session, traffic.services)
  const abandoned = watchHostData(session)
  const podsBefore = session.application.podsByWorkload()
  const report: ScenarioReport =
    healthy.length > 0 || (name !== 'rollout' && unhealthy.length === 0 && session.application.pods().length > 0)
      ? await scenario.run(session)
      : { end: 'skipped', sentences: [sentences.nothingToRehearse] }
  await playground.runUntil(session.nowMs + tailMs)

  const { nowMs } = session
  const outages = session.outages.worst(nowMs)
  const [worst, ...others] = outages
  const failures = traffic.worstFailures()
  const hasOutage = outages.some(({ service }) => service === failures?.service)
  const ignoresReadiness = failures?.service.spec.publishNotReadyAddresses === true
  const unmeasured = outages.filter((outage) => !traffic.hasReached(outage)).map(({ service }) => service)
  const requests = traffic.count()
  const outcome = judge(report.end, outages, requests.failed > 0 || stale.size > 0)
  const exposed = requests.failed === 0 && outages.length === 0 ? [...stale] : []
  const watched = new Set(session.outages.services.map(({ metadata }) => metadata.uid))
  const empty = session.application.services().filter(({ metadata }) => !watched.has(metadata.uid))
  const stoppedEarly = requests.mainCause === 'pod-terminating' ? failures?.service : exposed[0]
  const hasPreStop = stoppedEarly !== undefined && usesPreStop(session, stoppedEarly)
  const all = [
    ...report.sentences,
    ...abandoned.map(({ workload, path, node }) => sentences.dataLeftBehind(workload, path, node)),
    ...lostData(session, startMs, podsBefore).map(([workload, loss]) => sentences.dataLost(workload, loss)),
    ...(report.end === 'pods-missing' && !worst && watched.size > 0 ? [sentences.keptServing] : []),
    ...(worst ? [describeOutage(worst, nowMs), scenario.explain(worst) ?? []].flat() : []),
    ...(others.length > 0 ? [sentences.otherOutages(others.map(({ service }) => service))] : []),
    ...(requests.total > 0 ? [sentences.requests(requests, hasOutage || ignoresReadiness || hasPreStop)] : []),
    ...(exposed.length > 0 ? [sentences.staleEndpoints(exposed), ...(hasPreStop ? [] : [sentences.addPreStop])] : []),
    ...(hasPreStop && !hasOutage && !ignoresReadiness ? [sentences.shortPreStop] : []),
    ...(failures && ignoresReadiness ? [sentences.publishesNotReady([failures.service])] : []),
    ...(requests.total > 0 && unmeasured.length > 0 ? [sentences.notReached(unmeasured)] : []),
    ...(unhealthy.length > 0 ? [sentences.leftOut(unhealthy)] : []),
    ...(empty.length > 0 ? [sentences.emptyServices(empty)] : []),
    ...(watched.size === 0 && report.end !== 'skipped' ? [sentences.noService] : []),
    ...(traffic.unreachable.length > 0 ? [sentences.noTraffic(traffic.unreachable)] : []),
  ]
  // A blocked eviction does not depend on how fast programs run.
  const isDistorted =
    session.overloadedAtMs >= startMs &&
    outcome !== 'survived' &&
    !(name === 'drain' && report.end === 'blocked' && unhealthy.length === 0)
  const limits = { fromMs: startMs - leadInMs, untilMs: nowMs - 1 }
  const { view, ...span } = highlight(report, worst, failures, hasOutage, { fromMs: startMs, untilMs: nowMs })
  return {
    result: {
      scenario: name,
      outcome,
      completed: outcome !== 'stuck',
      unavailableSeconds: Math.ceil(Math.max(0, ...outages.map((outage) => outageMs(outage, nowMs))) / 1000),
      failedRequests: requests.failed,
      totalRequests: requests.total,
      message: { en: all.map(({ en }) => en).join(' '), ko: all.map(({ ko }) => ko).join(' ') },
      // A run that opens from its checkpoint shows its stand-ins only as pods are replaced.
      standIns: [...new Set([...standIns, ...session.standInImages()])].sort(),
      ...(isDistorted && notJudged),
    },
    // A recording of an earlier moment takes no checkpoint, so watching it replays its history.
    recording: await playground.recording(nowMs - 1),
    clip: clipOf(view, span, limits),
  }
}

/** At most one loss for each workload, and for each pod without one. */
function lostData(
  { playground, application }: RehearsalSession,
  sinceMs: number,
  podsBefore: ReturnType<typeof application.podsByWorkload>,
): [KubeObject, DataLoss][] {
  const byUid = new Map<string | undefined, [KubeObject, DataLoss]>()
  for (const loss of playground.dataLosses.filter(({ atMs }) => atMs >= sinceMs)) {
    const owner = controllerOf(loss.pod) ? application.workloadOf(loss.pod, podsBefore) : loss.pod
    if (owner) byUid.set(owner.metadata.uid, [owner, loss])
  }
  return [...byUid.values()]
}

function usesPreStop({ application }: RehearsalSession, service: Service): boolean {
  return application
    .pods()
    .some(
      ({ metadata, spec }) =>
        metadata.namespace === service.metadata.namespace &&
        selects(service, metadata.labels) &&
        spec.containers.some(({ lifecycle }) => lifecycle?.preStop),
    )
}

/** The failed requests, unless they are incidental to a scenario that is stuck. Otherwise what is stuck, or the longest outage. */
function highlight(
  { end, moment }: ScenarioReport,
  outage: Outage | undefined,
  failures: ReturnType<RehearsalTraffic['worstFailures']>,
  areFromOutage: boolean,
  whole: Span,
): Span & { readonly view: string } {
  const completed = end === 'recovered'
  if (failures && (completed || areFromOutage || !moment)) {
    const { service, ...span } = failures
    return { ...span, view: `service:${service.metadata.namespace}/${service.metadata.name}` }
  }
  if (outage && (completed || !moment)) {
    const { fromMs, untilMs = whole.untilMs, workload } = outage
    return { fromMs, untilMs, view: workload ? workloadView(workload) : 'app' }
  }
  return { fromMs: moment?.atMs ?? whole.fromMs, untilMs: whole.untilMs, view: moment?.view ?? 'app' }
}

function describeOutage(outage: Outage, nowMs: number): Sentence {
  const { service, untilMs } = outage
  return untilMs === undefined ? sentences.stillDown(service) : sentences.outage(service, outageMs(outage, nowMs))
}
