// Which routes of the generated traffic fail at the time shown, and at which Service their requests end.
import { controllerOf, keyOf } from '../../apimachinery/object.ts'
import type { Pod, Service } from '../../apis/core/types.ts'
import type { TrafficCulprit, TrafficImpact, TrafficModel, TrafficRequest } from '../../contract/traffic.ts'
import { groupBy } from '../../lib/group-by.ts'
import { callsAnnotation } from '../../well-known/assumed-calls.ts'
import { hasFailed, type Route, recentRoutes, splitAddress } from '../problems/recent-routes.ts'
import type { ViewContext } from './view-context.ts'

/** How long a failure counts as current, unless the routes take longer to be tried in turn. */
const currentMs = 2000
/** Includes the timeout of a call. */
const callSpanMs = 5000
/** Servers can call each other in a circle. */
const maxDepth = 8

export function impactOf(context: ViewContext, { recent, perSecond }: TrafficModel): TrafficImpact | undefined {
  if (perSecond === 0) return undefined
  const urls = [...new Set(recent.map(({ url = '' }) => url))]
  const sinceMs = context.atMs - Math.max(currentMs, (1000 * (urls.length + 1)) / perSecond)
  const finished = recent.filter(({ doneAtMs }) => doneAtMs !== undefined && doneAtMs > sinceMs)
  const routes = [...groupBy(finished, ({ url = '' }) => url)].sort(([a], [b]) => (a < b ? -1 : 1))
  const failing = routes.filter(([, requests]) => requests.some(({ failure }) => failure))
  const request = failing[0]?.[1].findLast(({ failure }) => failure)
  if (!request) return undefined
  const culprit = culpritOf(context, request)
  // One sentence names one cause, so it lists only the routes that fail in the same way.
  const alike = failing.filter(([, requests]) => requests.some((one) => wayOf(one) === wayOf(request)))
  const hasOneHost = new Set(urls.map((url) => url.split('/')[2])).size === 1
  const labelOf = (url: string): string => url.replace(hasOneHost ? /^\w+:\/\/[^/]*/ : /^\w+:\/\//, '')
  return {
    routes: routes.length > 1 ? alike.map(([url]) => labelOf(url)) : [],
    otherRoutes: failing.flatMap(([url]) => (alike.some(([one]) => one === url) ? [] : labelOf(url))),
    isPartial: alike.some(([, requests]) => requests.some(({ failure }) => !failure)),
    request,
    ...(culprit && { culprit }),
  }
}

function wayOf({ failure, service }: TrafficRequest): string {
  return failure?.assumed?.services.at(-1) ?? `${failure?.cause} ${failure?.stage === 'entry' ? '' : service}`
}

function culpritOf(context: ViewContext, { failure, service, pod }: TrafficRequest): TrafficCulprit | undefined {
  // A call that timed out in a full queue would look like one that cannot connect.
  if (failure?.assumedCost) return undefined
  if (failure?.assumed) {
    const { caller, services, source, reason } = failure.assumed
    const key = services.at(-1) ?? ''
    const from = workloadOf(context, context.find<Pod>(['Pod'], caller))
    // A call that the user has added is no guess.
    const basis = source !== callsAnnotation && { assumedFrom: source }
    return { ...stateOf(context, key, reason.startsWith('status ')), caller: from, ...basis }
  }
  if (service && failure?.stage === 'service' && /^no-(endpoints|backend)$/.test(failure.cause)) {
    const culprit = stateOf(context, service, false)
    return culprit.state === 'unreachable' ? undefined : culprit
  }
  const server = context.viewState.objects.get(pod?.uid ?? '')?.object as Pod | undefined
  return server && failure?.cause === 'http-error' && failure.error.startsWith('HTTP 5')
    ? failedCallOf(context, server)
    : undefined
}

/** Follows the calls that have just failed, from a pod that responds with errors to the Service at their end. */
function failedCallOf(context: ViewContext, first: Pod): TrafficCulprit | undefined {
  const { certain } = recentRoutes(context, callSpanMs)
  const [pods, services] = [context.list<Pod>('Pod'), context.list<Service>('Service')]
  const serviceOf = ({ target }: Route): Service | undefined =>
    services.find(({ spec }) => spec.clusterIP === splitAddress(target).ip)
  let culprit: TrafficCulprit | undefined
  let caller: Pod | undefined = first
  for (let depth = 0; caller && depth < maxDepth; depth++) {
    const ip: string | undefined = caller.status?.podIP
    const route: Route | undefined = certain.find(
      (one) =>
        /^(http|tcp)$/.test(one.protocol) &&
        splitAddress(one.client.address).ip === ip &&
        serviceOf(one) &&
        one.attempts.some((attempt) => hasFailed(attempt) && (attempt.failure || attempt.response)),
    )
    const service = route && serviceOf(route)
    if (!route || !service) break
    const hasResponded: boolean = route.attempts.some((one) => hasFailed(one) && one.response)
    culprit = { ...stateOf(context, keyOf(service), hasResponded), caller: workloadOf(context, caller) }
    caller = hasResponded ? pods.find(({ status }) => status?.podIP === splitAddress(route.server).ip) : undefined
  }
  return culprit
}

function stateOf(context: ViewContext, key: string, hasResponded: boolean): Pick<TrafficCulprit, 'service' | 'state'> {
  const object = context.find<Service>(['Service'], key)
  const service = key.replace(/^.*\//, '')
  if (!object) return { service, state: 'missing' }
  if (hasResponded) return { service, state: 'errors' }
  return { service, state: context.viewState.endpoints.of(object).pods.length > 0 ? 'unreachable' : 'no-ready-pod' }
}

/** The name of the object that the user has created. */
function workloadOf({ viewState: { objects } }: ViewContext, pod: Pod | undefined): string {
  const known = pod && (objects.get(pod.metadata.uid ?? '') ?? objects.get(controllerOf(pod)?.uid ?? ''))
  return (objects.get(known?.root ?? '')?.object ?? pod)?.metadata.name ?? ''
}
