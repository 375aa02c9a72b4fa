// The Deployment and the Service that the controller creates for a Gateway.
import { type KubeObject, keyOf } from '../../apimachinery/object.ts'
import { type Gateway, gatewayGroup } from './types.ts'

export type ProxyOptions = {
  readonly image: string
  /** The DNS name of the controller's Service. */
  readonly controller: string
  readonly replicas: number
  readonly serviceType: string
  /** By listener port. */
  readonly nodePorts: ReadonlyMap<number, number>
}

export const gatewayNameLabel = `${gatewayGroup}/gateway-name`
export const readinessPort = 8081

export function proxyName({ metadata, spec }: Gateway): string {
  return `${metadata.name}-${spec.gatewayClassName}`.replaceAll('.', '-').slice(0, 63).replace(/-+$/, '')
}

export function proxyObjects(
  gateway: Gateway,
  ports: readonly number[],
  options: ProxyOptions,
): { deployment: KubeObject; service: KubeObject } {
  const { namespace = '', name, uid = '' } = gateway.metadata
  const { labels: ownLabels, annotations = {} } = gateway.spec.infrastructure ?? {}
  const selector = { [gatewayNameLabel]: name }
  const labels = { ...ownLabels, ...selector }
  const ownerReferences = [{ apiVersion: `${gatewayGroup}/v1`, kind: 'Gateway', name, uid, controller: true }]
  const metadata = { name: proxyName(gateway), namespace, labels, annotations, ownerReferences }
  const container = {
    name: 'nginx',
    image: options.image,
    args: [`--gateway=${keyOf(gateway)}`, `--controller=${options.controller}`],
    readinessProbe: { httpGet: { path: '/readyz', port: readinessPort }, periodSeconds: 2 },
  }
  const template = {
    metadata: { labels, annotations },
    spec: { automountServiceAccountToken: false, containers: [container] },
  }
  const deployment = {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata,
    spec: { replicas: options.replicas, selector: { matchLabels: selector }, template },
  }
  const servicePorts = ports.map((port) => {
    const nodePort = options.serviceType === 'ClusterIP' ? undefined : options.nodePorts.get(port)
    return { name: `port-${port}`, port, protocol: 'TCP', ...(nodePort && { nodePort }) }
  })
  const service = {
    apiVersion: 'v1',
    kind: 'Service',
    metadata,
    spec: { type: options.serviceType, selector, ports: servicePorts },
  }
  return { deployment, service }
}
