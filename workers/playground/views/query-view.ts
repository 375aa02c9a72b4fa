// Serves the page's query for a view. The catalog has one line for each view, whose code loads when it is first shown.

import { mayChange } from '#common/lesson/command-effect.ts'
import type { SecretMask } from '#common/recording/secrets.ts'
import type { ViewContent, ViewModels, ViewName, ViewResult, ViewType } from '../../contract/view-models/view-result.ts'
import type { Simulation } from '../../simulation/simulation.ts'
import type { EffectLog } from '../effects/effect-log.ts'
import type { Projector } from '../projection/projector.ts'
import type { SeriesStore } from '../series/series-store.ts'
import type { StoryPlayer } from '../story/story-player.ts'
import type { FlowLog } from '../traffic/flow-log.ts'
import { chartSubjectOf, queryCharts } from './chart/chart-subject.ts'
import { queryChart } from './chart/query-chart.ts'
import { maskProblem, secretMaskOf } from './secret-mask.ts'
import { impactOf } from './traffic-impact.ts'
import { ViewContext } from './view-context.ts'

/** Undefined while the subject does not exist. */
type ViewQuery<Model> = (
  context: ViewContext,
  subject: string,
  named: readonly string[],
  span: { readonly sinceMs: number; readonly untilMs: number },
) => ViewContent<Model> | undefined

const catalog: { readonly [Type in Exclude<ViewType, 'sequence'>]: () => Promise<ViewQuery<ViewModels[Type]>> } = {
  diagram: async () => () => ({ model: undefined }),
  app: async () => (await import('./app/query-app.ts')).queryApp,
  workload: async () => (await import('./workload/query-workload.ts')).queryWorkload,
  service: async () => (await import('./service/query-service.ts')).queryService,
  storage: async () => (await import('./storage/query-storage.ts')).queryStorage,
  pod: async () => (await import('./pod/query-pod.ts')).queryPod,
  node: async () => (await import('./node/query-node.ts')).queryNode,
  image: async () => (await import('./image/query-image.ts')).queryImage,
  apiserver: async () => (await import('./apiserver/query-apiserver.ts')).queryApiServer,
  etcd: async () => (await import('./etcd/query-etcd.ts')).queryEtcd,
  scheduler: async () => (await import('./scheduler/query-scheduler.ts')).queryScheduler,
  path: async () => (await import('./path/query-path.ts')).queryPath,
  ships: async () => (await import('./ships/query-ships.ts')).queryShips,
  apply: async () => (await import('./apply/query-apply.ts')).queryApply,
  charts: async () => queryCharts,
}

/** The scheduler's view is itself the evidence for a pod that fits nowhere. */
const hasProblems: readonly ViewType[] = ['app', 'workload', 'service', 'storage', 'pod', 'node']

const hasChart: readonly ViewType[] = ['diagram', 'app', 'workload', 'service', 'pod', 'node', 'charts']

const lossShownMs = 180_000

/** `now` is called after loading, because virtual time goes on meanwhile. */
export async function queryView(
  { type, subject, named = [], sinceMs, untilMs = Number.POSITIVE_INFINITY, chart: wanted }: ViewName,
  loadPlayer: () => Promise<StoryPlayer> | undefined,
  totalsSinceMs: number | undefined,
  now: () => {
    readonly simulation: Simulation
    readonly projector: Projector
    readonly atMs: number
    readonly headMs: number
    readonly isTrailing: boolean
    readonly series: SeriesStore | undefined
    readonly flows: readonly FlowLog[]
    readonly effects: EffectLog | undefined
  },
): Promise<ViewResult> {
  // The sequence reads the narrator's stories instead of the projection.
  if (type === 'sequence') {
    const [{ querySequence }, player] = await Promise.all([import('./sequence/query-sequence.ts'), loadPlayer()])
    const { projector, atMs, effects } = now()
    const span = sinceMs === undefined ? undefined : { sinceMs, untilMs }
    const model = await querySequence(player?.storiesToDraw(sinceMs, untilMs) ?? [], projector, effects?.requests, span)
    return { atMs, content: { model: { ...model, isRestored: projector.startMs > (sinceMs ?? 0) } } }
  }
  const query: ViewQuery<ViewModels[ViewType]> = await catalog[type]()
  const diagnosis = hasProblems.includes(type) ? await import('../problems/problems-at.ts') : undefined
  const listNodes = type === 'scheduler' ? (await import('./scheduler/query-scheduler.ts')).listNodes : undefined
  const buildReport = type === 'app' ? (await import('../check/build-report.ts')).buildReport : undefined
  const { simulation, projector, atMs, headMs, isTrailing, series, flows, effects } = now()
  const context = new ViewContext(projector, atMs, projector.shown, effects?.pods)
  context.requestLog = effects?.requests
  const content = query(context, subject, named, { sinceMs: sinceMs ?? 0, untilMs })
  const mask = secretMaskOf(context)
  const found =
    type === 'app' ? diagnosis?.problemsIn(context, subject) : diagnosis?.problemsOf(context, content?.subject)
  const findings = found?.map((problem) => maskProblem(problem, mask))
  const report = findings && buildReport?.(context, simulation, findings, { namespace: subject })
  const problems = report?.problems ?? findings
  const started = flows.filter(
    ({ startedAtMs, fault }) =>
      startedAtMs <= atMs && (type === 'diagram' || content?.trafficTargets?.includes(fault.target)),
  )
  // A machine needs the height more than traffic that has stopped does.
  const flow = started.findLast((one) => one.isRunningAt(atMs)) ?? (type === 'node' ? undefined : started.at(-1))
  const sent = flow?.modelAt(atMs, totalsSinceMs)
  const impact = sent && impactOf(context, sent)
  const traffic = impact ? { ...sent, impact } : sent
  const services = [...new Set(traffic?.recent.map(({ service }) => service))]
  const [namespace = '', name = ''] = (services.length === 1 && services[0]?.split('/')) || []
  const charted = type === 'app' || type === 'diagram' ? { kind: 'Service', namespace, name } : content?.subject
  const chartQuery = {
    subject: charted?.name && hasChart.includes(type) ? chartSubjectOf(context, charted) : undefined,
    target: traffic?.target,
    sinceMs: projector.history.beginMs,
    atMs,
    headMs: isTrailing ? atMs : headMs,
    spanMs: wanted?.spanMs ?? Number.POSITIVE_INFINITY,
    showsFuture: wanted?.showsFuture ?? false,
  }
  const chart = series && queryChart(series, chartQuery, mask)
  const nodes = content ? undefined : listNodes?.(context)
  const lastAction = lastActionOf(projector, atMs, mask)
  const losses = (type === 'diagram' ? (effects?.losses.entries ?? []) : [])
    .filter((one) => one.atMs <= atMs && one.atMs >= Math.max(lastAction?.atMs ?? 0, atMs - lossShownMs))
    .map(({ pod: _, ...loss }) => loss)
  return {
    atMs,
    ...(isTrailing && { isTrailing }),
    ...(content && { content }),
    ...(nodes && { nodes }),
    ...(traffic && { traffic }),
    ...(chart && { chart }),
    ...(losses.length > 0 && { losses }),
    ...(problems && { problems }),
    ...(report && { report }),
    ...(lastAction && { lastAction }),
  }
}

/** What the user changed last, as a command or as a fault's type and machine. */
function lastActionOf({ landmarks }: Projector, untilMs: number, mask: SecretMask): ViewResult['lastAction'] {
  const { atMs, what, values } =
    landmarks
      .inputs(untilMs)
      .findLast((one) => one.what !== 'traffic' && (one.what !== 'exec' || mayChange(String(one.values['line'])))) ?? {}
  if (atMs === undefined || !values) return undefined
  const { line, file, machine = '', verb = 'apply' } = values
  const text =
    what === 'exec' ? mask(String(line)) : what === 'apply' ? `kubectl ${verb} -f ${file}` : `${what} ${machine}`
  return { atMs, text: text.trim().split('\n')[0] ?? '' }
}
