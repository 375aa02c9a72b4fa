// How a Service finds its endpoints: from the selector over pods and ports to EndpointSlices and the rules on the nodes.
import type { KubeObject } from '../../apimachinery/object.ts'
import type { Node, Pod, Service, ServicePort } from '../../apis/core/types.ts'
import type { EndpointSlice } from '../../apis/discovery/types.ts'
import type { ServiceWorkings } from '../../contract/workings.ts'
import { serviceNameLabel } from '../../control-plane/kube-controller-manager/controllers/endpoint-slice/slice-plan.ts'
import { isPodReady, isPodTerminal } from '../../control-plane/kube-controller-manager/pod-state.ts'
import { selectsPod, targetPortOf } from '../../control-plane/kube-controller-manager/services-of-pods.ts'
import { iptablesRules } from '../../node/kube-proxy/iptables-rules.ts'
import { serviceRules } from '../../node/kube-proxy/rules.ts'
import { troubleOf } from './service-trouble.ts'

/** Rules that differ from node to node are worked out for so many. */
const mostNodes = 40

/** `objects` is all that the API server has. */
export function serviceWorkings(service: Service, objects: readonly KubeObject[]): ServiceWorkings {
  const { namespace, name } = service.metadata
  const { type, selector = {}, clusterIP, ports = [] } = service.spec
  const inNamespace = objects.filter(({ metadata }) => metadata.namespace === namespace)
  const neighbours = inNamespace.filter((object): object is Pod => object.kind === 'Pod')
  const pods = neighbours.filter((pod) => selectsPod(service, pod))
  const slices = inNamespace.filter(
    (object): object is EndpointSlice =>
      object.kind === 'EndpointSlice' && object.metadata.labels?.[serviceNameLabel] === name,
  )
  const way = type === 'ExternalName' ? 'external-name' : service.spec.selector ? 'selector' : 'by-hand'
  const trouble = way === 'selector' ? troubleOf(service, pods, neighbours) : undefined
  return {
    type: 'service',
    way,
    isHeadless: clusterIP === 'None',
    selector: Object.entries(selector).map(([key, value]) => `${key}=${value}`),
    pods: pods.map((pod) => ({
      uid: pod.metadata.uid ?? '',
      name: pod.metadata.name,
      ip: pod.status?.podIP ?? '',
      state: stateOf(pod),
    })),
    slices: slices.map(({ metadata, endpoints }) => {
      const ready = (endpoints ?? []).filter(({ conditions }) => conditions?.ready !== false).length
      return { uid: metadata.uid ?? '', name: metadata.name, ready, notReady: (endpoints ?? []).length - ready }
    }),
    ports: ports.map((port) => ({
      port: `${port.name ? `${port.name} ` : ''}${port.port}/${port.protocol ?? 'TCP'}`,
      targetPort: String(port.targetPort ?? port.port),
      numbers: numbersOf(port, pods),
    })),
    ...(trouble ? { trouble } : {}),
    rules: rulesOf(service, slices, objects),
  }
}

function stateOf(pod: Pod): ServiceWorkings['pods'][number]['state'] {
  if (isPodTerminal(pod)) return 'ended'
  if (pod.metadata.deletionTimestamp !== undefined) return 'terminating'
  if (!pod.status?.podIP) return 'no-address'
  return isPodReady(pod) ? 'ready' : 'not-ready'
}

function numbersOf(port: ServicePort, pods: readonly Pod[]): readonly number[] {
  return [...new Set(pods.flatMap((pod) => targetPortOf(pod, port) ?? []))]
}

function rulesOf(
  service: Service,
  slices: readonly EndpointSlice[],
  objects: readonly KubeObject[],
): ServiceWorkings['rules'] {
  const { internalTrafficPolicy, externalTrafficPolicy } = service.spec
  const differ =
    internalTrafficPolicy === 'Local' ||
    externalTrafficPolicy === 'Local' ||
    slices.some(({ endpoints }) => endpoints?.some(({ hints }) => hints !== undefined))
  const nodes = objects.filter((object): object is Node => object.kind === 'Node')
  const byRules = new Map<string, { nodes: string[]; lines: readonly string[] }>()
  for (const { metadata } of nodes.slice(0, differ ? mostNodes : 1)) {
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
