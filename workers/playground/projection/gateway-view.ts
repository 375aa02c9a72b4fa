// Views of Gateways and HTTPRoutes. Their CRDs may have any schema, so no field is assumed.
import { at, listAt, stringAt } from '../../apimachinery/json-value.ts'
import type { KubeObject } from '../../apimachinery/object.ts'
import type { GatewayView, RouteRuleView, RouteView } from '../../contract/gateway.ts'

export function viewGatewayObject(object: KubeObject): { gateway?: GatewayView; route?: RouteView } {
  if (object.kind === 'HTTPRoute') return { route: viewRoute(object) }
  if (object.kind !== 'Gateway') return {}
  const listeners = listAt(object, 'spec', 'listeners').map(
    (one) => `${stringAt(one, 'protocol')} ${stringAt(one, 'hostname')}:${at(one, 'port')}`,
  )
  const isProgrammed = holds(listAt(object, 'status', 'conditions'), 'Programmed')
  return { gateway: { className: stringAt(object, 'spec', 'gatewayClassName'), listeners, isProgrammed } }
}

function holds(conditions: readonly unknown[], type: string): boolean {
  return conditions.some((one) => at(one, 'type') === type && at(one, 'status') === 'True')
}

function viewRoute(route: KubeObject): RouteView {
  const keyOf = (reference: unknown): string =>
    `${stringAt(reference, 'namespace') || route.metadata.namespace}/${stringAt(reference, 'name')}`
  const viewRule = (rule: unknown): RouteRuleView => {
    const backends = listAt(rule, 'backendRefs')
    const weights = backends.map((one) => Number(at(one, 'weight') ?? 1))
    const total = weights.reduce((sum, weight) => sum + weight, 0) || 1
    return {
      matches: listAt(rule, 'matches').map(matchText),
      filters: listAt(rule, 'filters').map((one) => stringAt(one, 'type')),
      backends: backends.map((one, index) => ({
        service: keyOf(one),
        percent: Math.round((100 * (weights[index] ?? 0)) / total),
      })),
    }
  }
  const conditions = listAt(route, 'status', 'parents').flatMap((parent) => listAt(parent, 'conditions'))
  return {
    gateways: listAt(route, 'spec', 'parentRefs').map(keyOf),
    hostnames: listAt(route, 'spec', 'hostnames').map(String),
    rules: listAt(route, 'spec', 'rules').map(viewRule),
    state: conditions.length === 0 ? 'pending' : holds(conditions, 'Accepted') ? 'accepted' : 'rejected',
    problems: conditions
      .filter((one) => at(one, 'status') === 'False')
      .map((one) => `${stringAt(one, 'reason')}: ${stringAt(one, 'message')}`),
  }
}

function matchText(match: unknown): string {
  const pairs = (field: string, prefix: string): string[] =>
    listAt(match, field).map((one) => `${prefix}${stringAt(one, 'name')}=${stringAt(one, 'value')}`)
  return [
    stringAt(match, 'method'),
    stringAt(match, 'path', 'value') || '/',
    ...pairs('queryParams', '?'),
    ...pairs('headers', ''),
  ]
    .join(' ')
    .trim()
}
