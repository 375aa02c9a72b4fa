// A Service's EndpointSlices, and the rules that kube-proxy writes for it on each node.
import type { KubeObject } from '../../apimachinery/object.ts'
import type { Node, Service } from '../../apis/core/types.ts'
import { serviceRules } from '../../apis/discovery/service-rules.ts'
import type { EndpointSlice } from '../../apis/discovery/types.ts'
import type { ServiceDetails } from '../../contract/object-details.ts'
import { serviceNameLabel } from '../../control-plane/kube-controller-manager/controllers/endpoint-slice/slice-plan.ts'
import { iptablesRules } from '../../node/kube-proxy/iptables-rules.ts'

/** The maximum number of nodes for which per-node rules are computed. */
const maxNodes = 40

/** `objects` is every object in the API server. */
export function serviceDetails(service: Service, objects: readonly KubeObject[]): ServiceDetails {
  const { namespace, name } = service.metadata
  const { type, clusterIP } = service.spec
  const inNamespace = objects.filter(({ metadata }) => metadata.namespace === namespace)
  const slices = inNamespace.filter(
    (object): object is EndpointSlice =>
      object.kind === 'EndpointSlice' && object.metadata.labels?.[serviceNameLabel] === name,
  )
  return {
    type: 'service',
    isExternalName: type === 'ExternalName',
    isHeadless: clusterIP === 'None',
    slices: slices.map(({ metadata, endpoints }) => {
      const ready = (endpoints ?? []).filter(({ conditions }) => conditions?.ready !== false).length
      return { uid: metadata.uid ?? '', name: metadata.name, ready, notReady: (endpoints ?? []).length - ready }
    }),
    rules: rulesOf(service, slices, objects),
  }
}

function rulesOf(
  service: Service,
  slices: readonly EndpointSlice[],
  objects: readonly KubeObject[],
): ServiceDetails['rules'] {
  const { internalTrafficPolicy, externalTrafficPolicy } = service.spec
  const differ =
    internalTrafficPolicy === 'Local' ||
    externalTrafficPolicy === 'Local' ||
    slices.some(({ endpoints }) => endpoints?.some(({ hints }) => hints !== undefined))
  const nodes = objects.filter((object): object is Node => object.kind === 'Node')
  const byRules = new Map<string, { nodes: string[]; lines: readonly string[] }>()
  for (const { metadata } of nodes.slice(0, differ ? maxNodes : 1)) {
    const own = { name: metadata.name, zone: metadata.labels?.['topology.kubernetes.io/zone'] ?? '' }
    const lines = serviceRules(service, slices, own)
      .flatMap((rule) => Object.values(iptablesRules(rule)).flat())
      .filter((line) => !line.endsWith('KUBE-MARK-MASQ'))
    const same = byRules.get(lines.join('\n'))
    if (same) same.nodes.push(own.name)
    else if (lines.length > 0)
      byRules.set(lines.join('\n'), { nodes: differ ? [own.name] : nodes.map((node) => node.metadata.name), lines })
  }
  return [...byRules.values()]
}
