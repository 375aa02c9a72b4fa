// Services that lead nowhere although their pods are fine, and load balancers without an address.
import { isPodReady } from '../../../apis/core/pod/conditions.ts'
import type { Pod, Service, ServicePort } from '../../../apis/core/types.ts'
import { resolveTargetPort, troubleOf } from '../../../cluster/explain/service-trouble.ts'
import { code, codeList, describeCommand, type Finding, keyFor, sentence } from '../finding.ts'
import { loadBalancerStandIn } from '../stand-ins.ts'
import { type Survey, selects } from '../survey.ts'

type Cause = Pick<Finding, 'cause' | 'title' | 'evidence'> & Partial<Finding>

/** Its workload may come later in the same file. */
const graceMs = 5000
/** A pod without a readiness probe is Ready before its server listens. */
const listenMs = 15_000
const silentMs = 120_000

export function* serviceProblems(survey: Survey): Iterable<Finding> {
  const { context } = survey
  for (const service of context.list<Service>('Service')) {
    const { type, selector = {}, ports = [] } = service.spec
    if (type === 'ExternalName' || survey.ageMs(service) < graceMs) continue
    const base = { object: keyFor(service), command: describeCommand(service) }
    const address = type === 'LoadBalancer' && noAddress(survey, service)
    if (address) yield { ...base, ...address }
    if (Object.keys(selector).length === 0) continue
    const apps = survey.selectedBy(service)
    const pods = apps.flatMap((app) =>
      app.pods.filter((pod) => isPodReady(pod) && selects(service, pod.metadata.labels)),
    )
    const cause =
      apps.length === 0
        ? noMatch(survey, service)
        : ports.map((port, index) => wrongPort(survey, service, port, index, pods)).find(Boolean)
    if (cause) yield { ...base, ...cause, services: [service] }
  }
}

function noAddress(survey: Survey, service: Service): Cause | undefined {
  const hasProvider = survey.context.list('IPAddressPool').length > 0 || survey.hasComponent('cloud-controller-manager')
  if (service.status?.loadBalancer?.ingress?.length || (hasProvider && survey.ageMs(service) < 60_000)) return undefined
  const name = code(service.metadata.name)
  const text = sentence(`The Service ${name} has no external address.`, `${name} 서비스에 외부 주소가 없습니다.`)
  const evidence = survey.lastEvent(service, /Failed/)?.message ?? 'EXTERNAL-IP: <pending>'
  if (hasProvider) return { cause: 'no-address', field: 'spec.type', title: text, evidence }
  return {
    cause: 'no-load-balancer',
    subject: 'cluster',
    field: 'spec.type',
    title: sentence(
      'Nothing in this cluster provides load balancers.',
      '이 클러스터에는 로드 밸런서를 제공하는 것이 없습니다.',
    ),
    advice: sentence('Node ports work without one.', '노드 포트는 로드 밸런서 없이도 동작합니다.'),
    evidence,
    effects: [{ object: keyFor(service), text }],
    standIn: loadBalancerStandIn(),
  }
}

function noMatch(survey: Survey, service: Service): Cause | undefined {
  const { name, namespace } = service.metadata
  const selector = Object.entries(service.spec.selector ?? {})
    .map(([key, value]) => `${key}=${value}`)
    .join(',')
  // The pods would come from a document that was rejected.
  if (
    [...survey.rejected].some(
      (key) => /^(Deployment|StatefulSet|DaemonSet|ReplicaSet|Pod)\//.test(key) && key.split('/')[1] === namespace,
    )
  )
    return undefined
  // Templates count too, because their pods may be missing for another reason.
  const templates = survey.apps.flatMap((app): Pod[] =>
    app.namespace === namespace ? [{ metadata: { name: app.name, labels: app.labels }, spec: app.spec }] : [],
  )
  const trouble = troubleOf(service, [], templates)
  const elsewhere = survey.apps.find((app) => selects(service, app.labels))?.namespace
  const isCustom = survey.context
    .list<Service & { readonly spec: { readonly names?: { readonly kind: string } } }>('CustomResourceDefinition')
    .some(({ spec }) => survey.context.list(spec.names?.kind ?? '', namespace).length > 0)
  const advice =
    trouble?.type === 'no-match' && trouble.fix
      ? sentence(
          `The closest pods have ${code(trouble.has)}.`,
          `가장 비슷한 파드의 레이블은 ${code(trouble.has)}입니다.`,
        )
      : elsewhere
        ? sentence(
            `Such pods are in the namespace ${code(elsewhere)}, and a Service selects only in its own.`,
            `그런 파드는 ${code(elsewhere)} 네임스페이스에 있지만 서비스는 자기 네임스페이스에서만 찾습니다.`,
          )
        : undefined
  const operator = sentence(
    'If an operator should create them: a stand-in for its image does not.',
    '오퍼레이터가 만들 파드라면, 그 이미지의 대체 컨테이너는 파드를 만들지 않습니다.',
  )
  return {
    cause: 'selector',
    field: 'spec.selector',
    title: sentence(
      `The Service ${code(name)} selects ${code(selector)}, which no pod has.`,
      `${code(name)} 서비스의 셀렉터 ${code(selector)}와(과) 맞는 파드가 없습니다.`,
    ),
    advice: isCustom && !elsewhere ? operator : advice,
    evidence: 'Endpoints: <none>',
  }
}

function wrongPort(
  survey: Survey,
  service: Service,
  port: ServicePort,
  index: number,
  pods: readonly Pod[],
): Cause | undefined {
  const name = code(service.metadata.name)
  const target = code(port.targetPort ?? port.port)
  const field = `spec.ports[${index}].targetPort`
  const evidence = `TargetPort: ${port.targetPort ?? port.port}/${port.protocol ?? 'TCP'}`
  const [first] = pods
  if (!first) return undefined
  const declared = first.spec.containers.flatMap(({ ports = [] }) => ports)
  if (pods.every((pod) => resolveTargetPort(pod, port) === undefined)) {
    const names = declared.flatMap((one) => one.name ?? [])
    return {
      cause: 'port-name',
      field,
      evidence,
      title: sentence(
        `The Service ${name} targets a port named ${target}, which its pods do not have.`,
        `${name} 서비스가 가리키는 ${target} 이름의 포트가 파드에 없습니다.`,
      ),
      advice:
        names.length > 0 ? sentence(`They have ${codeList(names)}.`, `있는 포트: ${codeList(names)}.`) : undefined,
    }
  }
  if ((port.protocol ?? 'TCP') !== 'TCP') return undefined
  const hasOthers = (service.spec.ports?.length ?? 0) > 1
  const deaf = pods.filter((pod) => isDeaf(survey, pod, resolveTargetPort(pod, port), hasOthers))
  const [example] = deaf
  if (!example) {
    // A stand-in listens wherever it is asked to, so only its declared ports show the mistake.
    const numbers = declared.map(({ containerPort }) => containerPort)
    const isGuessed = survey.processesOf(first).some((process) => process.guessesPorts)
    const isDeclared = service.spec.ports?.some((one) => numbers.includes(resolveTargetPort(first, one) ?? 0))
    if (!isGuessed || numbers.length === 0 || isDeclared) return undefined
    return {
      cause: 'target-port',
      field,
      evidence,
      title: sentence(
        `The Service ${name} targets port ${target}, but its pods declare only ${codeList(numbers)}.`,
        `${name} 서비스는 ${target} 포트를 가리키지만 파드는 ${codeList(numbers)} 포트만 선언합니다.`,
      ),
      advice: sentence(
        'The stand-in responds on both. The real image probably does not.',
        '대체 컨테이너는 두 포트 모두에 응답하지만 실제 이미지는 그렇지 않을 수 있습니다.',
      ),
    }
  }
  const owners = new Set(deaf.map((pod) => survey.appOf(pod)))
  if (pods.some((pod) => !owners.has(survey.appOf(pod)))) {
    const pod = code(example.metadata.name)
    return {
      cause: 'stray-endpoint',
      field: 'spec.selector',
      evidence,
      title: sentence(
        `The Service ${name} also selects the pod ${pod}, which does not listen on port ${target}.`,
        `${name} 서비스가 ${target} 포트에서 수신하지 않는 ${pod} 파드도 선택합니다.`,
      ),
    }
  }
  if (deaf.length < pods.length) return undefined
  const sockets = survey.socketsOf(example)
  const isLoopback = sockets.some((socket) => socket.port === resolveTargetPort(example, port))
  const open = codeList(sockets.map((socket) => socket.port))
  return {
    cause: 'target-port',
    field,
    evidence,
    title: sentence(
      `The Service ${name} targets port ${target}, where its pods do not listen.`,
      `${name} 서비스가 가리키는 ${target} 포트에서 파드가 수신하지 않습니다.`,
    ),
    advice: isLoopback
      ? sentence('They listen there only on `127.0.0.1`.', '`127.0.0.1`에서만 수신합니다.')
      : sockets.length > 0
        ? sentence(`They listen on ${open}.`, `수신 중인 포트: ${open}.`)
        : undefined,
  }
}

/** Whether a pod has had time to listen on a port, and does not. */
function isDeaf(survey: Survey, pod: Pod, port: number | undefined, hasOtherPorts: boolean): boolean {
  const processes = survey.processesOf(pod)
  if (port === undefined || processes.length === 0 || processes.some((one) => one.isStarting || one.guessesPorts))
    return false
  // The pod's status may not show yet that a container has exited.
  if (pod.spec.containers.some(({ name }) => !survey.processOf(pod, name))) return false
  const sockets = survey.socketsOf(pod)
  if (sockets.some((socket) => socket.port === port && !socket.bind.startsWith('127.'))) return false
  // A server that is being stopped or restarted has closed its sockets, while its pod is still Ready.
  if (sockets.length === 0 && (pod.metadata.deletionTimestamp || survey.lastEvent(pod, /^Killing$/))) return false
  // The models of images leave out side ports, such as those for metrics.
  const isDeclared = pod.spec.containers.some(({ ports = [] }) =>
    ports.some(({ containerPort }) => containerPort === port),
  )
  if (hasOtherPorts && sockets.length > 0 && (isDeclared || pod.spec.hostNetwork)) return false
  const upMs = Math.min(
    ...(pod.status?.containerStatuses ?? []).map(({ state }) => survey.since(state?.running?.startedAt)),
  )
  return upMs > (sockets.length > 0 || !isDeclared ? listenMs : silentMs)
}
