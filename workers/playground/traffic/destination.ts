// Where a client connects to reach a Service, an Ingress or a Gateway, given the API objects.
import { listAt, stringAt } from '../../apimachinery/json-value.ts'
import type { KubeObject } from '../../apimachinery/object.ts'
import type { Node, Service } from '../../apis/core/types.ts'
import type { TrafficFault } from '../../contract/fault.ts'

export type ListObjects = <T = KubeObject>(group: string, kind: string) => readonly T[]

export type Destination = {
  readonly host: string
  readonly path: string
  /** Whether a proxy pod stands between the client and the backend. */
  readonly hasProxy: boolean
} & Route

type Route =
  /** A client outside the cluster picks one of these `ip:port` for each request. */
  | { readonly from: 'outside'; readonly addresses: readonly string[] }
  /** A client inside looks `name` up at `nameServer` for each request. */
  | { readonly from: 'inside'; readonly name: string; readonly port: number; readonly nameServer: string | undefined }

const gatewayGroup = 'gateway.networking.k8s.io'

/** Undefined if an Ingress or Gateway does not exist or no controller serves it. */
export function destinationOf(fault: TrafficFault, list: ListObjects): Destination | undefined {
  const [kind, namespace = '', name = ''] = fault.target.split('/')
  const find = <T extends KubeObject>(group: string, objectKind: string): T | undefined =>
    list<T>(group, objectKind).find(({ metadata }) => metadata.namespace === namespace && metadata.name === name)
  if (kind === 'service') {
    // A Service that does not exist is looked up all the same, and DNS says so.
    const service = find<Service>('', 'Service') ?? ({ metadata: { namespace, name }, spec: {} } as Service)
    return {
      host: fault.host ?? name,
      path: fault.path ?? '/',
      hasProxy: false,
      ...routeTo(service, fault.port, list),
    }
  }
  const entry = kind === 'ingress' ? find('networking.k8s.io', 'Ingress') : find(gatewayGroup, 'Gateway')
  const proxy = entry && (kind === 'ingress' ? ingressProxy(entry, list) : gatewayProxy(entry, list))
  const published = listAt(entry, 'status', 'loadBalancer', 'ingress').flatMap((one) => stringAt(one, 'ip') || [])
  if (!entry || (!proxy && published.length === 0)) return undefined
  const rule = kind === 'ingress' ? firstIngressRule(entry) : firstGatewayRule(entry, list)
  const port = fault.port ?? rule.port
  return {
    host: fault.host ?? (rule.host.replace('*', 'www') || name),
    path: fault.path ?? (rule.path || '/'),
    hasProxy: true,
    // A controller without a Service listens on its node's own ports.
    ...(proxy ? routeTo(proxy, port, list) : { from: 'outside', addresses: published.map((ip) => `${ip}:${port}`) }),
  }
}

function routeTo({ metadata, spec, status }: Service, wantedPort: number | undefined, list: ListObjects): Route {
  const servicePort = spec.ports?.find(({ port }) => wantedPort === undefined || port === wantedPort)
  const port = wantedPort ?? servicePort?.port ?? 80
  const balancer = status?.loadBalancer?.ingress?.[0]?.ip
  if (balancer) return { from: 'outside', addresses: [`${balancer}:${port}`] }
  const addresses = servicePort?.nodePort ? nodeAddresses(list).map((ip) => `${ip}:${servicePort.nodePort}`) : []
  if (addresses.length > 0) return { from: 'outside', addresses }
  const dns = list<Service>('', 'Service').find(
    (one) => one.metadata.namespace === 'kube-system' && one.metadata.name === 'kube-dns',
  )
  // The name of a headless Service gives the pods' own addresses, so no rule translates the port.
  const podPort = spec.clusterIP === 'None' && typeof servicePort?.targetPort === 'number' && servicePort.targetPort
  const name = `${metadata.name}.${metadata.namespace}.svc.cluster.local`
  return { from: 'inside', name, port: podPort || port, nameServer: dns?.spec.clusterIP }
}

/** Like a cloud load balancer's node list: Ready nodes that are not excluded by label, or else every node. */
function nodeAddresses(list: ListObjects): readonly string[] {
  const nodes = list<Node>('', 'Node')
  const eligible = nodes.filter(
    ({ metadata, status }) =>
      metadata.labels?.['node.kubernetes.io/exclude-from-external-load-balancers'] === undefined &&
      status?.conditions?.some((one) => one.type === 'Ready' && one.status === 'True'),
  )
  return (eligible.length > 0 ? eligible : nodes).flatMap(
    ({ status }) => status?.addresses?.find(({ type }) => type === 'InternalIP')?.address ?? [],
  )
}

/** The API does not link an Ingress to its controller's Service, but the class and the Service's selector both name the controller. */
function ingressProxy(ingress: KubeObject, list: ListObjects): Service | undefined {
  const wanted =
    stringAt(ingress, 'spec', 'ingressClassName') || ingress.metadata.annotations?.['kubernetes.io/ingress.class']
  const classes = list('networking.k8s.io', 'IngressClass').filter(
    ({ metadata }) => !wanted || metadata.name === wanted,
  )
  const isDefault = ({ metadata }: KubeObject): boolean =>
    metadata.annotations?.['ingressclass.kubernetes.io/is-default-class'] === 'true'
  const controller = stringAt(classes.find(isDefault) ?? classes[0], 'spec', 'controller')
  return list<Service>('', 'Service').find(
    ({ metadata, spec }) =>
      spec.ports?.some(({ port }) => port === 80) &&
      controller.split(/[./]/).includes(spec.selector?.['app.kubernetes.io/name'] ?? metadata.name),
  )
}

function gatewayProxy({ metadata: { namespace, name } }: KubeObject, list: ListObjects): Service | undefined {
  return list<Service>('', 'Service').find(
    ({ metadata }) => metadata.namespace === namespace && metadata.labels?.[`${gatewayGroup}/gateway-name`] === name,
  )
}

type Rule = { readonly host: string; readonly path: string; readonly port: number }

function firstIngressRule(ingress: KubeObject): Rule {
  const [rule] = listAt(ingress, 'spec', 'rules')
  return { host: stringAt(rule, 'host'), path: stringAt(listAt(rule, 'http', 'paths')[0], 'path'), port: 80 }
}

function firstGatewayRule(gateway: KubeObject, list: ListObjects): Rule {
  const listeners = listAt(gateway, 'spec', 'listeners')
  const listener = listeners.find((one) => stringAt(one, 'protocol') === 'HTTP') ?? listeners[0]
  const route = list(gatewayGroup, 'HTTPRoute').find((one) =>
    listAt(one, 'spec', 'parentRefs').some(
      (parent) =>
        stringAt(parent, 'name') === gateway.metadata.name &&
        (stringAt(parent, 'namespace') || one.metadata.namespace) === gateway.metadata.namespace,
    ),
  )
  const [match] = listAt(listAt(route, 'spec', 'rules')[0], 'matches')
  const [hostname] = listAt(route, 'spec', 'hostnames')
  return {
    host: typeof hostname === 'string' ? hostname : stringAt(listener, 'hostname'),
    path: stringAt(match, 'path', 'value'),
    port: (listener as { readonly port?: number } | undefined)?.port ?? 80,
  }
}
