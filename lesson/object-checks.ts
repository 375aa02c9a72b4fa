// The conditions that a teacher can pick from the objects of a run.
import type { Localized } from '../workers/contract/lesson.ts'
import type { ObjectView } from '../workers/contract/views.ts'
import { shellQuote } from './shell-quote.ts'

export type ObjectCheck = { readonly text: Required<Localized>; readonly command: string }

const systemNamespace = /^(kube-|local-path-storage$)/
const systemName = /^(system:|kubeadm:|kube-|local-path|(default|kubernetes)$)/
const derivedKind = /^(Event|Lease|Endpoints|EndpointSlice|CSINode|IPAddress|ControllerRevision)$/

/** Each check holds for the objects as they are now. Generated objects are left out, because their names vary. */
export function objectChecks(objects: Iterable<ObjectView>): ObjectCheck[] {
  return [...objects]
    .filter(
      ({ owner, kind, namespace, name }) =>
        !owner && !derivedKind.test(kind) && !systemNamespace.test(namespace) && !systemName.test(name),
    )
    .sort((a, b) => b.createdAtMs - a.createdAtMs)
    .flatMap(checksOf)
}

function checksOf({
  kind,
  apiVersion,
  plural,
  namespace,
  name,
  replicas,
  pod,
  node,
  service,
}: ObjectView): ObjectCheck[] {
  const group = apiVersion.includes('/') ? `.${apiVersion.split('/')[0]}` : ''
  const scope = namespace === '' ? '' : ` -n ${namespace}`
  const get = `kubectl get ${plural}${group} ${shellQuote(name)}${scope}`
  const subject = `${kind} ${namespace === '' || namespace === 'default' ? '' : `${namespace}/`}${name}`
  const check = (en: string, ko: string, command: string): ObjectCheck => ({
    text: { en: `${subject} ${en}`, ko: `${subject}: ${ko}` },
    command,
  })
  const equals = (path: string, value: string | number): string =>
    `[ "$(${get} -o jsonpath='{${path}}')" = '${value}' ]`
  const ready = kind === 'DaemonSet' ? '.status.numberReady' : '.status.readyReplicas'
  const endpoints = `kubectl get endpointslices${scope} -l kubernetes.io/service-name=${name} -o jsonpath='{.items[*].endpoints[*].conditions.ready}'`
  const checks = [
    !node && check('exists', '존재합니다', get),
    replicas &&
      replicas.ready > 0 &&
      check(
        `has ${replicas.ready} ready ${replicas.ready === 1 ? 'pod' : 'pods'}`,
        `파드 ${replicas.ready}개가 준비되었습니다`,
        equals(ready, replicas.ready),
      ),
    pod && check(`is ${pod.phase}`, `${pod.phase} 상태입니다`, equals('.status.phase', pod.phase)),
    pod?.node && check(`is on ${pod.node}`, `${pod.node} 노드에 있습니다`, equals('.spec.nodeName', pod.node)),
    service && check(`has the type ${service.type}`, `${service.type} 타입입니다`, equals('.spec.type', service.type)),
    service &&
      service.addresses > 0 &&
      check('has ready endpoints', '준비된 엔드포인트가 있습니다', `${endpoints} | grep -q true`),
    node &&
      check(
        node.ready === 'True' ? 'is Ready' : 'is NotReady',
        `${node.ready === 'True' ? 'Ready' : 'NotReady'} 상태입니다`,
        equals('.status.conditions[?(@.type=="Ready")].status', node.ready),
      ),
    node?.unschedulable && check('is cordoned', '스케줄링이 차단되었습니다', equals('.spec.unschedulable', 'true')),
  ]
  return checks.filter((one) => typeof one === 'object')
}
