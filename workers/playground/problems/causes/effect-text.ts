// The sentences for what a cause leads to.
import type { ObjectKey, Sentence } from '#workers/contract/problems.ts'
import { code, codeList, koreanKind } from './wording.ts'

function inParentheses(statuses: readonly string[], space = ''): string {
  return statuses.length > 0 ? `${space}(${codeList(statuses, 2)})` : ''
}

export const effectText = {
  notApplied: (object: string): Sentence => ({
    en: `${code(object)} was not created.`,
    ko: `${code(object)} 오브젝트가 생성되지 않았습니다.`,
  }),
  podNotReady: (pod: string, statuses: readonly string[]): Sentence => ({
    en: `The pod ${code(pod)} is not ready${inParentheses(statuses, ' ')}.`,
    ko: `${code(pod)} 파드가 준비되지 않았습니다${inParentheses(statuses)}.`,
  }),
  podsNotReady: (workload: string, count: number, statuses: readonly string[]): Sentence => ({
    en: `${count} ${count === 1 ? 'pod' : 'pods'} of ${code(workload)} ${count === 1 ? 'is' : 'are'} not ready${inParentheses(statuses, ' ')}.`,
    ko: `${code(workload)}의 파드 ${count}개가 준비되지 않았습니다${inParentheses(statuses)}.`,
  }),
  tooFewPods: (workload: string, count: number, desired: number): Sentence => ({
    en: `${code(workload)} has ${count} of ${desired} pods.`,
    ko: `${code(workload)}의 파드가 ${desired}개 중 ${count}개뿐입니다.`,
  }),
  newPodsBlocked: (workload: string): Sentence => ({
    en: `New pods of ${code(workload)} will not start.`,
    ko: `${code(workload)}의 새 파드는 시작되지 않습니다.`,
  }),
  outdatedPod: (pod: string): Sentence => ({
    en: `${code(pod)} still has an earlier template. Delete it to get the current one.`,
    ko: `${code(pod)} 파드는 아직 이전 템플릿을 씁니다. 삭제하면 현재 템플릿으로 다시 만들어집니다.`,
  }),
  pinned: (workload: string): Sentence => ({
    en: `The volume of ${code(workload)} is on one node, so its pod can run nowhere else.`,
    ko: `${code(workload)}의 볼륨이 한 노드에 있어서 파드는 다른 노드에서 실행될 수 없습니다.`,
  }),
  claimPhase: (claim: string, phase: string): Sentence => ({
    en: `The claim ${code(claim)} is ${phase}.`,
    ko: `${code(claim)} 클레임이 ${phase} 상태입니다.`,
  }),
  noEndpoint: (service: string): Sentence => ({
    en: `The Service ${code(service)} has no endpoint.`,
    ko: `${code(service)} 서비스에 엔드포인트가 없습니다.`,
  }),
  noAddress: (service: string): Sentence => ({
    en: `The Service ${code(service)} has no external address.`,
    ko: `${code(service)} 서비스에 외부 주소가 없습니다.`,
  }),
  backendUnreachable: (ingress: string, service: string): Sentence => ({
    en: `The Ingress ${code(ingress)} cannot reach ${code(service)}.`,
    ko: `${code(ingress)} 인그레스가 ${code(service)}에 연결할 수 없습니다.`,
  }),
  routesNothing: (ingress: string): Sentence => ({
    en: `The Ingress ${code(ingress)} routes nothing.`,
    ko: `${code(ingress)} 인그레스가 아무것도 라우팅하지 않습니다.`,
  }),
  noCertificate: ({ kind, name }: ObjectKey): Sentence => ({
    en: `The ${kind} ${code(name)} lacks its TLS certificate.`,
    ko: `${code(name)} ${koreanKind(kind)}에 TLS 인증서가 없습니다.`,
  }),
  requestsFail: (caller: string, service: string): Sentence => ({
    en: `Requests from ${code(caller)} to ${code(service)} fail.`,
    ko: `${code(caller)}에서 ${code(service)} 서비스로 가는 요청이 실패합니다.`,
  }),
  namedIn: (caller: string, variable: string): Sentence => ({
    en: `${code(caller)} names it in ${code(variable)}.`,
    ko: `${code(caller)}의 ${code(variable)} 변수가 이 주소를 씁니다.`,
  }),
  cannotResolve: (caller: string, host: string): Sentence => ({
    en: `${code(caller)} cannot resolve ${code(host)}.`,
    ko: `${code(caller)}의 파드가 ${code(host)} 이름을 찾지 못합니다.`,
  }),
  noDns: (): Sentence => ({
    en: 'No pod can find a Service by name.',
    ko: '어떤 파드도 이름으로 서비스를 찾을 수 없습니다.',
  }),
  grantsNothing: (binding: string): Sentence => ({
    en: `The binding ${code(binding)} grants nothing.`,
    ko: `${code(binding)} 바인딩이 아무 권한도 주지 않습니다.`,
  }),
  doesNotScale: (autoscaler: string): Sentence => ({
    en: `The autoscaler ${code(autoscaler)} does not scale.`,
    ko: `${code(autoscaler)} 오토스케일러가 스케일링하지 않습니다.`,
  }),
}
