// A program that fails shows a fault of the manifest only if everything that it ran, read and called was real. This judges its
// inputs, and `withGapBasis` the gaps that its processes reported.

import { listAt, stringAt } from '../../apimachinery/json-value.ts'
import type { KubeObject } from '../../apimachinery/object.ts'
import type { Container, Pod, Service } from '../../apis/core/types.ts'
import { isModeledAddOn } from '../../cluster/modeled-add-ons.ts'
import type { Basis, Problem } from '../../contract/problems.ts'
import { loopbackSetting } from '../../well-known/loopback-setting.ts'
import { namedHosts } from '../../well-known/named-hosts.ts'
import { referencesOf } from '../references/references-of.ts'
import { sharedMounts } from './shared-mounts.ts'
import { isStandInObject, mayRunPods, type Survey } from './survey.ts'

type FailureBasis = { readonly basis: Basis; readonly needs?: Problem['needs'] }

export function failureBasis(survey: Survey, pod: Pod, container: Container, evidence: string): FailureBasis {
  if (lacksCommandFlag(container, evidence)) return { basis: 'manifest' }
  if (/probe failed.*connection refused/s.test(evidence) && loopbackSetting(wordsOf(container).join(' '), new Map()))
    return { basis: 'manifest' }
  if (/probe failed.*(connection refused|statuscode: 404)/s.test(evidence) && isModeledAddOn(container))
    return { basis: 'simulation' }
  if (readsStandIn(survey, pod, evidence) || readsGuessedFiles(survey, pod, container, evidence))
    return { basis: 'simulation' }
  const mountsImage = pod.spec.volumes?.some(
    ({ name, image }) => image && container.volumeMounts?.some((one) => one.name === name),
  )
  if (mountsImage && survey.lastEvent(pod, /^StandInMissingFile$/)) return { basis: 'simulation' }
  const isScript = wordsOf(container).some((word) => /(^|[/.])(ba|a)?sh$/.test(word))
  const basis = isScript && survey.isStandIn(pod, container) ? 'simulation' : 'manifest'
  return basisOfCalls(survey, pod, container, evidence) ?? { basis }
}

function wordsOf({ command = [], args = [] }: Container): string[] {
  return [...command, ...args]
}

/** An init container left them, and it either called a stand-in or is one. */
function readsGuessedFiles(survey: Survey, pod: Pod, reader: Container, evidence: string): boolean {
  return (pod.spec.initContainers ?? []).some((writer) => {
    const mounts = writer.name === reader.name ? [] : sharedMounts(pod, writer.name, reader.name)
    const named = [evidence, ...wordsOf(reader)].join(' ')
    return (
      mounts.some(({ mountPath }) => named.includes(mountPath)) &&
      (survey.isStandIn(pod, writer) || basisOfCalls(survey, pod, writer, '')?.basis === 'simulation')
    )
  })
}

/** Undefined if every host that the container names is real here. */
function basisOfCalls(survey: Survey, pod: Pod, container: Container, evidence: string): FailureBasis | undefined {
  const namespace = pod.metadata.namespace ?? ''
  const words = wordsOf(container)
  const hosts = namedHosts(
    { ...pod.spec, initContainers: [], containers: [container] },
    survey.configMapsIn(namespace),
  ).filter(
    ({ host, source }) => source === 'args' || evidence.includes(host) || words.some((word) => word.includes(source)),
  )
  for (const { host } of hosts) {
    const service = survey.serviceAt(host, namespace)
    const name = service ? service.spec.externalName : /\.[a-z]+$/.test(host) && !host.includes('.svc') && host
    if (name) return { basis: 'cluster', needs: { host: { name } } }
    if (service && isServedByStandIn(survey, service)) return { basis: 'simulation' }
  }
  return undefined
}

/** Whether a shell took a command line for the name of a script, which fails in every image. */
export function lacksCommandFlag({ command = [], args = [] }: Container, error: string): boolean {
  const [program = '', ...rest] = [...command, ...args]
  const operand = rest.find((word) => !/^-[eux]+$/.test(word)) ?? ''
  return (
    /(^|\/)(ba|da|a)?sh$/.test(program) &&
    /^[^-].*\s/.test(operand) &&
    /No such file|cannot open|can't open|name too long/.test(error)
  )
}

/** Also true if it has no workload, because an operator's pods do not exist here. */
function isServedByStandIn(survey: Survey, service: Service): boolean {
  const apps = survey.selectedBy(service)
  if (apps.length === 0) return survey.operands(service.metadata.namespace ?? '').some(mayRunPods)
  return apps.some(({ pods }) => pods.some((pod) => survey.isGuessed(pod)))
}

export function webhookConfiguration(
  survey: Survey,
  name: string,
): { object: KubeObject; service: Service | undefined; isStandIn: boolean } | undefined {
  for (const object of ['Mutating', 'Validating'].flatMap((type) =>
    survey.context.list(`${type}WebhookConfiguration`),
  )) {
    const webhook = listAt(object, 'webhooks').find((one) => stringAt(one, 'name') === name)
    if (!webhook) continue
    const target = (key: string): string => stringAt(webhook, 'clientConfig', 'service', key)
    const service = survey.get<Service>('Service', target('namespace'), target('name'))
    return { object, service, isStandIn: service !== undefined && isServedByStandIn(survey, service) }
  }
  return undefined
}

/** A made-up ConfigMap or Secret has only the keys that are named, and placeholders as their values. */
function readsStandIn(survey: Survey, pod: Pod, evidence: string): boolean {
  return referencesOf(pod).some(
    ({ kind, namespace, name, keys, field }) =>
      (kind === 'ConfigMap' || kind === 'Secret') &&
      isStandInObject(survey.get(kind, namespace, name)) &&
      ((keys.length === 0 && field.includes('.env')) ||
        field.startsWith('spec.volumes') ||
        evidence.includes('stand-in')),
  )
}
