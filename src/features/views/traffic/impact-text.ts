import { fitName } from '#common/drawing/kit/fit-name.ts'
import type { TrafficText } from '#src/i18n/explain/views/traffic.ts'
import type { TrafficImpact, TrafficRequest } from '#workers/contract/traffic.ts'

const maxRoutes = 3

/** What fails, then why, then what is assumed. Names stand between backticks. */
export function impactSentence(impact: TrafficImpact, target: string, text: TrafficText): string {
  const { routes, otherRoutes, isPartial, request, culprit } = impact
  const isAssumed = Boolean(culprit?.assumedFrom ?? request.failure?.assumedCost)
  const what = { subject: listOf(routes, text) || `\`${target}\``, isPartial, isAssumed }
  return [
    text.impact(what, culprit && text.culprits[culprit.state](culprit)),
    culprit ? culprit.assumedFrom && text.assumedCall(culprit) : whyFailed(request, text),
    otherRoutes.length > 0 && text.alsoFailing(listOf(otherRoutes, text)),
  ]
    .filter(Boolean)
    .join(' ')
}

export function whyFailed({ failure, pod, url }: TrafficRequest, text: TrafficText): string {
  if (!failure) return ''
  const { cause, machine, policy = '', assumed, assumedCost } = failure
  // The server may be healthy, and only the requested path wrong.
  if (cause === 'http-error' && url && failure.error.startsWith('HTTP 404'))
    return text.notFound(url.replace(/^\w+:\/\/[^/]*/, ''))
  const service = assumed?.services.at(-1)?.replace(/^.*\//, '') ?? ''
  const why = text.why[cause]({ pod: fitName(pod?.name ?? '', 130, { size: 12 }), machine, policy, service })
  if (!assumedCost) return why
  return `${why} ${text.assumedCost({ ...assumedCost, workload: assumedCost.workload.replace(/^.*\//, '') })}`
}

function listOf(routes: readonly string[], text: TrafficText): string {
  const listed = routes.slice(0, maxRoutes).map((route) => `\`${route}\``)
  return routes.length > maxRoutes ? text.andMore(listed.join(', '), routes.length - maxRoutes) : listed.join(', ')
}
