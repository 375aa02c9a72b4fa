// Follows an HTTP request to a Service: DNS, kube-proxy's rules, the pod and the response.
import type { Service } from '../../apis/core/types.ts'
import type { DnsResponse } from '../../protocols/dns.ts'
import type { HttpRequest, HttpResponse } from '../../protocols/http.ts'
import type { End } from '../../simulation/trace.ts'
import { readyEndpoints } from './endpoint-steps.ts'
import { StepList } from './step-list.ts'
import type { Message, TraceContext } from './trace-context.ts'

export function startFromMessage(id: number, context: TraceContext, message: Message): StepList | undefined {
  if (message.protocol === 'dns') return startWithoutEndpoints(id, context, message)
  const isFromNode = message.from.program === 'kubelet' || message.from.program === 'containerd'
  if (message.part !== 'request' || isFromNode) return undefined
  const cause = context.projector.archive.find(message.cause)
  const answer = cause?.type === 'message' ? cause : undefined
  const resolved = answer && serviceIn(context, answer)
  const service = resolved ?? serviceAt(context, message)
  if (!service) return undefined
  const { name, uid } = service.metadata
  const list = new StepList(id, 'request', name)
  if (answer && resolved) addLookup(list, context, answer, service)
  const isTranslated = podAt(context, message.to) !== undefined
  const values = {
    service: name,
    client: nameOf(context, message.from),
    address: isTranslated ? (resolved?.spec?.clusterIP ?? hostOf(message)) : message.to.address,
  }
  const client = podAt(context, message.from)
  const focus = { objects: [client, uid], machines: client ? [] : [message.from.machine] }
  list.add(isTranslated ? 'connect' : 'connect-outside', message, values, focus)
  followRequest(list, context, message, service)
  list.see(message, undefined)
  return list
}

function followRequest(list: StepList, context: TraceContext, first: Message, service: Service): void {
  const exchanges = new Set([first.exchange])
  let lastHop = first
  const addDelivery = (at: Message, server: End, node: string): void => {
    const pod = podAt(context, server)
    if (pod === undefined || list.has('route')) return
    const endpoints = endpointsOf(context, service)
    const values = { service: service.metadata.name, count: endpoints.length, node, address: server.address }
    const named = { ...values, name: nameOf(context, server) }
    list.add('endpoints', at, values, { objects: [service.metadata.uid, ...endpoints] })
    list.add('route', at, named, { path: [`${node}/kube-proxy`], objects: [pod] })
  }
  list.waitFor((record) => {
    if (record.type === 'lost' && record.message === lastHop.id) {
      list.add('request-failed', record, { reason: record.reason }, { machines: [lastHop.to.machine] })
      return true
    }
    if (record.type !== 'message' || record.protocol !== 'http') return false
    // A load balancer forwards the request on a connection of its own.
    if (record.cause === lastHop.id && !list.has('route')) exchanges.add(record.exchange)
    if (!exchanges.has(record.exchange)) return false
    if (record.part === 'request') {
      addDelivery(record, record.to, record === first ? first.from.machine : lastHop.to.machine)
      lastHop = record
      return false
    }
    // A node port that picks a pod on the same node shows only in the response.
    addDelivery(record, record.from, record.from.machine)
    const focus = { objects: [podAt(context, record.from), podAt(context, first.from), service.metadata.uid] }
    const values = { name: nameOf(context, record.from), node: record.from.machine }
    if (record.part === 'response')
      list.add('respond', record, { ...values, status: (record.payload as HttpResponse).status }, focus)
    else list.add('request-failed', record, { reason: `connection ${record.part}` }, focus)
    return true
  })
}

/** The client's own node rejects such a connection, so the DNS response is the last record of it. */
function startWithoutEndpoints(id: number, context: TraceContext, answer: Message): StepList | undefined {
  const service = serviceIn(context, answer)
  if (!service || endpointsOf(context, service).length > 0) return undefined
  const { name, uid } = service.metadata
  const list = new StepList(id, 'request', name)
  addLookup(list, context, answer, service)
  list.add('no-endpoints', answer, { service: name }, { path: [`${answer.to.machine}/kube-proxy`], objects: [uid] })
  return list
}

function addLookup(list: StepList, context: TraceContext, answer: Message, { metadata, spec }: Service): void {
  const values = { client: nameOf(context, answer.to), service: metadata.name, address: spec?.clusterIP ?? '' }
  const dns = podAt(context, answer.from)
  const query = context.projector.archive.find(answer.cause) ?? answer
  list.add('dns-query', query, values, { objects: [podAt(context, answer.to), dns] })
  list.add('dns-response', answer, values, { objects: [dns, metadata.uid] })
}

function serviceIn(context: TraceContext, { protocol, part, payload }: Message): Service | undefined {
  if (protocol !== 'dns' || part !== 'response') return undefined
  const addresses = (payload as DnsResponse).answers.flatMap((answer) => (answer.type === 'A' ? answer.address : []))
  return context.ofKind<Service>('Service').find(({ spec }) => addresses.includes(spec?.clusterIP ?? ''))
}

/** By cluster IP, load balancer address or node port. The Host header keeps the address from before translation. */
function serviceAt(context: TraceContext, request: Message): Service | undefined {
  const targets = [hostOf(request), request.to.address].map((address) => address.split(':'))
  return context
    .ofKind<Service>('Service')
    .find(({ spec, status }) =>
      targets.some(
        ([host, port]) =>
          (host !== '' && spec?.clusterIP === host) ||
          status?.loadBalancer?.ingress?.some(({ ip }) => ip === host) ||
          spec?.ports?.some(({ nodePort }) => nodePort === Number(port)),
      ),
    )
}

function hostOf({ payload }: Message): string {
  return (payload as Partial<HttpRequest>).headers?.['host'] ?? ''
}

function endpointsOf(context: TraceContext, { metadata: { name, namespace } }: Service): readonly string[] {
  return context
    .ofKind('EndpointSlice')
    .filter(
      ({ metadata }) => metadata.namespace === namespace && metadata.labels?.['kubernetes.io/service-name'] === name,
    )
    .flatMap(readyEndpoints)
}

function podAt(context: TraceContext, end: End): string | undefined {
  return /^pod:(.*)/.exec(context.projector.names.of(end))?.[1]
}

function nameOf(context: TraceContext, end: End): string {
  return context.objects.get(podAt(context, end) ?? '')?.metadata.name ?? end.machine
}
