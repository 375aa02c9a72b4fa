// Follows a cause to what users notice: workloads, then their Services, then the Ingresses and callers of those.
import { isPodReady } from '../../apis/core/pod/conditions.ts'
import type { Service } from '../../apis/core/types.ts'
import type { Ingress } from '../../apis/networking/types.ts'
import type { ProblemEffect, Sentence } from '../../contract/problems.ts'
import { isInfrastructureNamespace } from '../infrastructure-namespaces.ts'
import type { App } from './apps.ts'
import { code, codeList, type Finding, keyFor, sentence } from './finding.ts'
import { backendsOf } from './ingress-backends.ts'
import { latestFailures, splitAddress } from './recent-routes.ts'
import type { Survey } from './survey.ts'

export function appsOf(survey: Survey, { apps = [], pods = [] }: Finding): ReadonlySet<App> {
  return new Set([...apps, ...pods.flatMap((pod) => survey.appOf(pod) ?? [])])
}

/** `findings` have the same cause. */
export function effectsOf(survey: Survey, findings: readonly Finding[]): ProblemEffect[] {
  const { context } = survey
  const effects = findings.flatMap((finding) => finding.effects ?? [])
  const apps = new Set(findings.flatMap((finding) => [...appsOf(survey, finding)]))
  const services = new Set(findings.flatMap((finding) => finding.services ?? []))
  const servicesOf = (app: App): Service[] =>
    context.list<Service>('Service', app.namespace).filter((service) => survey.selectedBy(service).includes(app))
  const isEmpty = (service: Service): boolean => context.viewState.endpoints.of(service).addresses.length === 0

  // The cluster's own pods would bury the user's, for example on a lost node.
  const isSystem = ({ namespace }: App): boolean => isInfrastructureNamespace(namespace)
  const hasOwn = [...apps].some((app) => !isSystem(app))
  for (const app of apps) {
    const text = !(hasOwn && isSystem(app)) && stateOf(survey, app, findings[0]?.missing !== undefined)
    if (text) effects.push({ object: keyFor(app.object), text })
    for (const service of servicesOf(app)) if (isEmpty(service)) services.add(service)
  }
  for (const service of services) {
    const name = code(service.metadata.name)
    if (isEmpty(service))
      effects.push({
        object: keyFor(service),
        text: sentence(`The Service ${name} has no endpoint.`, `${name} 서비스에 엔드포인트가 없습니다.`),
      })
  }
  // The set grows while it is read: a caller that fails breaks its own Services.
  const callers = new Set<App>()
  for (const service of services) {
    const name = code(service.metadata.name)
    for (const ingress of context.list<Ingress>('Ingress', service.metadata.namespace))
      if (isEmpty(service) && backendsOf(ingress).some((backend) => backend.name === service.metadata.name)) {
        const from = code(ingress.metadata.name)
        const text = sentence(
          `The Ingress ${from} cannot reach ${name}.`,
          `${from} 인그레스가 ${name}에 연결할 수 없습니다.`,
        )
        effects.push({ object: keyFor(ingress), text })
      }
    for (const caller of failingCallers(survey, service)) {
      if (callers.has(caller) || apps.has(caller)) continue
      callers.add(caller)
      const from = code(caller.name)
      const text = sentence(
        `Requests from ${from} to ${name} fail.`,
        `${from}에서 ${name}(으)로 가는 요청이 실패합니다.`,
      )
      effects.push({ object: keyFor(caller.object), text })
      for (const own of servicesOf(caller)) services.add(own)
    }
  }
  return [...new Map(effects.map((effect) => [`${effect.object.namespace} ${effect.text.en}`, effect])).values()]
}

function failingCallers(survey: Survey, { spec }: Service): App[] {
  return survey.routes.flatMap((route) => {
    if (splitAddress(route.target).ip !== spec.clusterIP || latestFailures(route).length === 0) return []
    const pod = survey.podAt(route.client.address)
    return (pod && survey.appOf(pod)) ?? []
  })
}

function stateOf(survey: Survey, { object, name, desired, pods }: App, isBlocking: boolean): Sentence | undefined {
  const app = code(name)
  const failing = pods.filter((pod) => !isPodReady(pod) && pod.status?.phase !== 'Succeeded')
  const statuses = failing.slice(0, 20).map((pod) => survey.context.podSummary(pod).status)
  const named = codeList(
    statuses.filter((status) => status !== 'Running'),
    2,
  )
  const [inEnglish, inKorean] = named ? [` (${named})`, `(${named})`] : ['', '']
  if (failing.length > 0 && object.kind === 'Pod')
    return sentence(`The pod ${app} is not ready${inEnglish}.`, `${app} 파드가 준비되지 않았습니다${inKorean}.`)
  if (failing.length > 0) {
    const count = failing.length
    const en = count === 1 ? `1 pod of ${app} is` : `${count} pods of ${app} are`
    return sentence(`${en} not ready${inEnglish}.`, `${app}의 파드 ${count}개가 준비되지 않았습니다${inKorean}.`)
  }
  if (pods.length < desired)
    return sentence(
      `${app} has ${pods.length} of ${desired} pods.`,
      `${app}의 파드가 ${desired}개 중 ${pods.length}개뿐입니다.`,
    )
  if (!isBlocking || object.kind === 'Pod') return undefined
  return sentence(`New pods of ${app} will not start.`, `${app}의 새 파드는 시작되지 않습니다.`)
}
