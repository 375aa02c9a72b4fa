// Finds the Services, Ingresses and Gateways to which a view can send traffic.

import { listAt, stringAt } from '../../apimachinery/json-value.ts'
import { fromLabels, matchesSelector } from '../../apimachinery/label-selector.ts'
import type { KubeObject } from '../../apimachinery/object.ts'
import type { Service } from '../../apis/core/types.ts'
import { acceptsTcp } from '../traffic/service-port.ts'
import type { ViewContext } from './view-context.ts'

export function servicesSelecting(
  context: ViewContext,
  namespace: string | undefined,
  labels: KubeObject['metadata']['labels'],
): readonly Service[] {
  return context
    .list<Service>('Service', namespace)
    .filter(({ spec }) => spec.selector && matchesSelector(fromLabels(spec.selector), labels))
}

/** The Service itself, then each Ingress and Gateway that routes to it. */
export function trafficTargetsOf(context: ViewContext, service: KubeObject): string[] {
  if (!acceptsTcp(service as Service)) return []
  const { namespace, name } = service.metadata
  const ingresses = context.list('Ingress', namespace).filter((ingress) => {
    const paths = listAt(ingress, 'spec', 'rules').flatMap((rule) => listAt(rule, 'http', 'paths'))
    return (
      stringAt(ingress, 'spec', 'defaultBackend', 'service', 'name') === name ||
      paths.some((path) => stringAt(path, 'backend', 'service', 'name') === name)
    )
  })
  const gateways = context
    .list('HTTPRoute', namespace)
    .filter((route) =>
      listAt(route, 'spec', 'rules').some((rule) =>
        listAt(rule, 'backendRefs').some((backend) => stringAt(backend, 'name') === name),
      ),
    )
    .flatMap((route) => listAt(route, 'spec', 'parentRefs'))
    .map((parent) => `gateway/${stringAt(parent, 'namespace') || namespace}/${stringAt(parent, 'name')}`)
  return [
    `service/${namespace}/${name}`,
    ...ingresses.map(({ metadata }) => `ingress/${namespace}/${metadata.name}`),
    ...new Set(gateways),
  ]
}
