// Faults that show only in use: requests keep failing, and every object looks healthy.
import { isPodReady } from '../../../apis/core/pod/conditions.ts'
import type { Pod, Service } from '../../../apis/core/types.ts'
import { code, codeList, describeCommand, type Finding, keyFor, kubectl, sentence } from '../finding.ts'
import {
  type Attempt,
  hasFailed,
  isRepeated,
  latestFailures,
  type Route,
  splitAddress,
  statusOf,
} from '../recent-routes.ts'
import type { Survey } from '../survey.ts'
import { ingressControllers } from './entries.ts'

/** Nothing shows that such a fault was repaired except a request, so its evidence expires. */
const freshMs = 15_000

export function* connectionProblems(survey: Survey): Iterable<Finding> {
  const services = new Map(survey.context.list<Service>('Service').map((service) => [service.spec.clusterIP, service]))
  for (const route of survey.routes) {
    const failures = latestFailures(route)
    const [last] = failures
    // Probes have their own findings.
    if (!last || route.client.program === 'kubelet' || survey.context.atMs - last.atMs > freshMs) continue
    if (!isRepeated(failures)) continue
    const service = services.get(splitAddress(route.target).ip)
    const finding =
      (service && unusableService(survey, route, service)) ?? firewall(route, last) ?? serverError(survey, route, last)
    if (finding) yield finding
  }
}

export function missingServicePort(service: Service, port: number): Omit<Finding, 'evidence'> | undefined {
  const name = code(service.metadata.name)
  const ports = (service.spec.ports ?? []).map((one) => one.port)
  if (ports.includes(port)) return undefined
  return {
    cause: 'service-port',
    object: keyFor(service),
    field: 'spec.ports[0].port',
    title: sentence(
      `The Service ${name} is called on port ${code(port)}, but has only ${codeList(ports)}.`,
      `${name} 서비스를 ${code(port)} 포트로 호출하지만 서비스에는 ${codeList(ports)} 포트만 있습니다.`,
    ),
    command: describeCommand(service),
    services: [service],
  }
}

function unusableService(survey: Survey, route: Route, service: Service): Finding | undefined {
  const wrongPort = missingServicePort(service, splitAddress(route.target).port)
  if (wrongPort) return { ...wrongPort, evidence: `dial tcp ${route.target}: i/o timeout` }
  const apps = survey.selectedBy(service)
  const [app] = apps
  if (
    !app ||
    service.metadata.name === 'kube-dns' ||
    apps.some(({ isWanted }) => isWanted) ||
    app.object.kind === 'Pod'
  )
    return undefined
  return {
    cause: 'scaled-to-zero',
    object: keyFor(app.object),
    field: 'spec.replicas',
    title: sentence(
      `${code(app.name)} is scaled to zero, but still gets requests.`,
      `${code(app.name)}이(가) 0개로 스케일되었는데 요청이 계속 옵니다.`,
    ),
    evidence: 'spec.replicas: 0',
    command: describeCommand(app.object),
    services: [service],
  }
}

function firewall(route: Route, { failure }: Attempt): Finding | undefined {
  const { chain = '', rule = '' } = failure?.values ?? {}
  // kube-proxy rejects connections to a Service without endpoints, which has its own cause.
  const isRule =
    (failure?.type === 'rule-drop' || failure?.type === 'rule-reject') && !/^(KUBE-|IPVS$|@|reject-chain$)/.test(chain)
  if (!failure || !(isRule || failure.type === 'forwarding-off')) return undefined
  const machine = code(failure.machine)
  return {
    cause: isRule ? 'firewall' : 'forwarding-off',
    object: { kind: 'Node', namespace: '', name: failure.machine },
    title: isRule
      ? sentence(
          `A firewall rule in the chain ${code(chain)} of ${machine} drops packets.`,
          `${machine}의 ${code(chain)} 체인에 있는 방화벽 규칙이 패킷을 버립니다.`,
        )
      : sentence(`${machine} does not forward packets.`, `${machine}이(가) 패킷을 전달하지 않습니다.`),
    evidence: isRule ? `${chain}: ${rule} (to ${route.target})` : 'net.ipv4.ip_forward = 0',
    command: `ssh ${failure.machine} sudo ${isRule ? 'iptables-save' : 'sysctl net.ipv4.ip_forward'}`,
  }
}

/** A server error is a cause only at the end of a chain of calls. */
function serverError(survey: Survey, route: Route, last: Attempt): Finding | undefined {
  const pod = survey.podAt(route.server)
  const app = pod && survey.appOf(pod)
  if (statusOf(last) < 500 || !app || !isPodReady(pod) || survey.troubled.has(app) || isProxy(pod)) return undefined
  const dependsOnFailure = survey.routes.some(({ client, protocol, attempts }) => {
    const caller = survey.podAt(client.address)
    const isMiss = (attempt: Attempt): boolean => hasFailed(attempt) && survey.context.atMs - attempt.atMs < 2 * freshMs
    const isLookupMiss =
      protocol === 'dns' &&
      attempts.every(({ response }) => (response as { rcode?: string } | undefined)?.rcode !== 'NOERROR')
    return caller && survey.appOf(caller) === app && (attempts.some(isMiss) || isLookupMiss)
  })
  if (dependsOnFailure) return undefined
  const name = code(app.name)
  return {
    cause: 'server-error',
    object: keyFor(app.object),
    field: `${app.specField}.containers[0]`,
    title: sentence(
      `${name} is Ready, but responds with status ${statusOf(last)}.`,
      `${name}은(는) 준비 상태이지만 ${statusOf(last)} 상태로 응답합니다.`,
    ),
    evidence: survey.processesOf(pod).find(({ log }) => log)?.log ?? '',
    command: kubectl(`logs ${pod.metadata.name}`, app.namespace),
    services: survey.context
      .list<Service>('Service', app.namespace)
      .filter((service) => survey.selectedBy(service).includes(app)),
  }
}

function isProxy({ spec }: Pod): boolean {
  return spec.containers.some(
    ({ image = '' }) => /gateway/.test(image) || Object.values(ingressControllers).some((one) => one.test(image)),
  )
}
