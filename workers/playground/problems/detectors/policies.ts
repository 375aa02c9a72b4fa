// NetworkPolicies that drop what an application needs. Blocking is a policy's job, so one denied attempt is not enough,
// unless it was a name lookup or a rule names pods that do not exist.
import { formatLabelSelector, matchesLabelSelector } from '../../../apimachinery/label-selector.ts'
import type { Pod, Service } from '../../../apis/core/types.ts'
import { type Cluster, type Decision, policyDecisions } from '../../../apis/networking/network-policy/evaluate.ts'
import type { NetworkPolicy } from '../../../apis/networking/types.ts'
import { code, describeCommand, type Finding, keyFor, sentence } from '../finding.ts'
import { isRepeated, latestFailures, splitAddress } from '../recent-routes.ts'
import type { Survey } from '../survey.ts'

export function* policyProblems(survey: Survey): Iterable<Finding> {
  const { context } = survey
  if (context.list('NetworkPolicy').length === 0) return
  const cluster: Cluster = {
    podAt: (address) => survey.podAt(address),
    policiesIn: (namespace) => context.list<NetworkPolicy>('NetworkPolicy', namespace),
    namespaceLabels: (name) => survey.get('Namespace', '', name)?.metadata.labels,
  }
  for (const route of survey.routes) {
    const denied = latestFailures(route).filter(({ failure }) => failure?.type === 'policy-deny')
    if (denied.length === 0) continue
    const isDns = route.protocol === 'dns'
    const { ip: destination, port } = splitAddress(route.server)
    const packet = { source: splitAddress(route.client.address).ip, destination, port, protocol: isDns ? 'UDP' : 'TCP' }
    // The policy may have been corrected since.
    const decision = policyDecisions(packet, cluster).find(({ isAllowed }) => !isAllowed)
    const policy = decision?.policies.at(-1)
    if (!decision || !policy) continue
    const unmatched = isDns ? undefined : unmatchedPeer(survey, policy, decision)
    if (!isDns && !unmatched && !isRepeated(denied)) continue
    const [from, to] = [route.client.address, route.server].map((address) => {
      const pod = survey.podAt(address)
      return code((pod && survey.appOf(pod)?.name) ?? splitAddress(address).ip)
    })
    const name = code(policy.metadata.name)
    const { ip } = splitAddress(route.target)
    yield {
      cause: isDns ? 'policy-blocks-dns' : 'policy-blocks',
      object: keyFor(policy),
      field: `spec.${decision.direction.toLowerCase()}`,
      title: isDns
        ? sentence(
            `The NetworkPolicy ${name} keeps ${from} from reaching DNS.`,
            `${name} 네트워크폴리시가 ${from}의 DNS 접근을 막습니다.`,
          )
        : sentence(
            `The NetworkPolicy ${name} drops connections from ${from} to ${to} on port ${port}.`,
            `${name} 네트워크폴리시가 ${from}에서 ${to}의 ${port} 포트로 가는 연결을 버립니다.`,
          ),
      advice: isDns
        ? sentence('Allow egress to port 53 over UDP and TCP.', 'UDP와 TCP 53번 포트로 나가는 트래픽을 허용하세요.')
        : unmatched === undefined
          ? undefined
          : sentence(
              `It allows ${code(unmatched)}, which no pod has.`,
              `허용된 ${code(unmatched)} 레이블을 가진 파드가 없습니다.`,
            ),
      evidence: denied[0]?.failure?.values['reason'] ?? '',
      command: describeCommand(policy),
      services: isDns ? [] : context.list<Service>('Service').filter(({ spec }) => spec.clusterIP === ip),
    }
  }
}

function unmatchedPeer(survey: Survey, { spec, metadata }: NetworkPolicy, { direction }: Decision): string | undefined {
  const peers =
    direction === 'Ingress' ? spec.ingress?.flatMap(({ from = [] }) => from) : spec.egress?.flatMap(({ to = [] }) => to)
  const unmatched = peers?.find(({ podSelector, namespaceSelector }) => {
    const pods = survey.context.list<Pod>('Pod', namespaceSelector ? undefined : metadata.namespace)
    return podSelector && !pods.some((pod) => matchesLabelSelector(podSelector, pod.metadata.labels))
  })
  return unmatched && formatLabelSelector(unmatched.podSelector)
}
