// A variable with the wrong address of a Service. An unknown host may well exist outside the cluster, so only a near miss counts.
// A stand-in never uses its variables, so no failed connection can show a wrong suffix, namespace or port: they are checked here.
import type { Service } from '../../../apis/core/types.ts'
import { distance } from '../../../clients/kubectl/suggestions.ts'
import { type ConfigMap, environmentOf, hostsInVariable } from '../../views/app/named-hosts.ts'
import { type App, containersOf } from '../apps.ts'
import { code, type Finding, keyFor, keyText, sentence } from '../finding.ts'
import { missingObject } from '../missing-object.ts'
import type { Survey } from '../survey.ts'
import { missingServicePort } from './connections.ts'

type Address = {
  readonly variable: string
  readonly host: string
  readonly port: number | undefined
  /** Relative to the pod's spec. */
  readonly field: string
  readonly isStandIn: boolean
}

const graceMs = 5000
const minTypoLength = 6
const addressVariable = /(HOST(NAME)?|URL|URI|ADDR(ESS)?|ENDPOINT|SERVERS?|DSN|CONN(ECTION)?_?STR(ING)?)$/i

export function* addressProblems(survey: Survey): Iterable<Finding> {
  for (const app of survey.apps) {
    if (!app.isWanted || survey.ageMs(app.object) < graceMs) continue
    for (const address of addressesOf(survey, app)) {
      const cause = causeOf(survey, app, address)
      if (!cause) continue
      const { variable, host, port } = address
      const [caller, source] = [code(app.name), code(variable)]
      const text = sentence(`${caller} names it in ${source}.`, `${caller}의 ${source} 변수가 이 주소를 씁니다.`)
      yield {
        ...cause,
        evidence: `${variable}: ${host}${port ? `:${port}` : ''}`,
        effects: [{ object: keyFor(app.object), text }],
      }
    }
  }
}

function* addressesOf(survey: Survey, { spec, namespace, pods: [pod] }: App): Iterable<Address> {
  for (const { container, field } of containersOf(spec)) {
    const { variables } = environmentOf(container, (name) => survey.get<ConfigMap>('ConfigMap', namespace, name))
    for (const [variable, value] of variables) {
      if (!addressVariable.test(variable)) continue
      const index = container.env?.findIndex(({ name }) => name === variable) ?? -1
      const isStandIn = pod !== undefined && survey.processOf(pod, container.name)?.guessesPorts === true
      for (const host of hostsInVariable(variable, value)) {
        if (spec.hostAliases?.some(({ hostnames }) => hostnames?.includes(host))) continue
        // What precedes `@` is a user and a password.
        const [, port] = new RegExp(`(?<![\\w.-])${host}:(\\d+)`).exec(value.slice(value.lastIndexOf('@') + 1)) ?? []
        yield {
          variable,
          host,
          port: port ? Number(port) : undefined,
          field: `${field}.${index < 0 ? 'envFrom' : `env[${index}].value`}`,
          isStandIn,
        }
      }
    }
  }
}

function causeOf(
  survey: Survey,
  app: App,
  { host, port, field, isStandIn }: Address,
): Omit<Finding, 'evidence'> | undefined {
  const [, name, namespace = app.namespace] = /^([^.]+)(?:\.([^.]+)\.svc(?:\.cluster\.local)?)?$/.exec(host) ?? []
  if (!name) return undefined
  const service = survey.get<Service>('Service', namespace, name)
  if (service) {
    // Without a cluster IP, any port can be reached. A workload's own address is often only advertised.
    const isProxied = service.spec.type !== 'ExternalName' && service.spec.clusterIP !== 'None'
    return isStandIn && port && isProxied && !survey.selectedBy(service).includes(app)
      ? missingServicePort(service, port)
      : undefined
  }
  const missing = { kind: 'Service', namespace, name }
  if (survey.rejected.has(keyText(missing))) return undefined
  const isNearMiss = survey.context
    .list('Service')
    .some(({ metadata }) =>
      metadata.namespace === namespace
        ? isTypo(name, metadata.name) || (isStandIn && withoutSuffix(name) === withoutSuffix(metadata.name))
        : isStandIn && metadata.name === name,
    )
  return isNearMiss
    ? { ...missingObject(survey, missing), object: keyFor(app.object), field: `${app.specField}.${field}` }
    : undefined
}

function isTypo(host: string, name: string): boolean {
  return (
    host.length >= minTypoLength &&
    name.replace(/\d/g, '') !== host.replace(/\d/g, '') &&
    distance(name, host) <= (host.length > 10 ? 2 : 1)
  )
}

function withoutSuffix(name: string): string {
  return name.replace(/-?(svc|service)$/, '')
}
