// Cluster DNS that does not respond, and names that an application keeps failing to resolve.

import { stringAt } from '#workers/apimachinery/json-value.ts'
import { isPodReady } from '#workers/apis/core/pod/conditions.ts'
import type { Service } from '#workers/apis/core/types.ts'
import type { DnsRequest, DnsResponse } from '#workers/protocols/dns.ts'
import { type App, containersOf } from '../apps.ts'
import { effectText } from '../causes/effect-text.ts'
import { because } from '../causes/table.ts'
import { type Finding, keyFor, kubectl } from '../finding.ts'
import { missingObject } from '../missing-object.ts'
import { splitAddress } from '../recent-routes.ts'
import type { Survey } from '../survey.ts'

type Lookup = { readonly question: string; readonly isFound: boolean; readonly atMs: number; readonly server: string }

const minFailures = 3
const freshMs = 20_000

export function* dnsProblems(survey: Survey): Iterable<Finding> {
  const service = survey.get<Service>('Service', 'kube-system', 'kube-dns')
  if (!service) return
  const kubelet = stringAt(survey.get('ConfigMap', 'kube-system', 'kubelet-config'), 'data', 'kubelet')
  const domain = /clusterDomain"?: *"?([\w.-]+)/.exec(kubelet)?.[1] ?? 'cluster.local'
  const broken = brokenDns(survey, service, domain)
  if (broken) return yield broken
  for (const [app, lookups] of lookupsByApp(survey))
    for (const failure of survey.troubled.has(app) ? [] : failedLookups(survey, app, lookups, service, domain)) {
      const finding = causeOf(survey, app, failure, service)
      if (finding) yield { ...finding, pods: app.pods.filter((pod) => !isPodReady(pod)) }
    }
}

function brokenDns(survey: Survey, service: Service, domain: string): Finding | undefined {
  const effects = [
    {
      object: keyFor(service),
      text: effectText.noDns(),
    },
  ]
  const servers = survey.selectedBy(service)
  const [server] = servers
  if (server && servers.every(({ desired }) => desired === 0) && server.object.kind === 'Deployment')
    return {
      ...because('dns-scaled-down', {}),
      object: keyFor(server.object),
      evidence: 'spec.replicas: 0',
      command: kubectl(`get deployment ${server.name}`, 'kube-system'),
      effects,
    }
  const config = survey.get('ConfigMap', 'kube-system', 'coredns')
  const [line, zones = ''] = /^\s*kubernetes +([^{\n]*[^{\s])/m.exec(stringAt(config, 'data', 'Corefile')) ?? []
  const served = zones.split(/\s+/).map((zone) => zone.replace(/\.$/, ''))
  if (!config || !line || served.includes(domain)) return undefined
  return {
    ...because('dns-zone', { zones: served.filter((zone) => !zone.endsWith('.arpa')), domain }),
    object: keyFor(config),
    field: 'data.Corefile',
    evidence: line,
    command: kubectl('get configmap coredns -o yaml', 'kube-system'),
    effects,
  }
}

function lookupsByApp(survey: Survey): Map<App, Lookup[]> {
  const lookups = new Map<App, Lookup[]>()
  for (const { protocol, client, target, attempts } of survey.routes) {
    const pod = protocol === 'dns' ? survey.podAt(client.address) : undefined
    const app = pod && survey.appOf(pod)
    // CoreDNS forwards what it does not know.
    if (!app || app.namespace === 'kube-system' || pod.metadata.deletionTimestamp) continue
    const list = lookups.get(app) ?? []
    lookups.set(app, list)
    for (const { request, response, atMs } of attempts) {
      const { rcode } = (response ?? {}) as Partial<DnsResponse>
      const question = ((request as Partial<DnsRequest>).question ?? '').replace(/\.$/, '')
      if (rcode) list.push({ question, isFound: rcode === 'NOERROR', atMs, server: splitAddress(target).ip })
    }
  }
  return lookups
}

/**
 * A resolver tries a name with each search domain and then alone, and most of those questions fail even when the lookup
 * succeeds. A lookup has failed if the name itself was asked for, and nothing that starts with it has been found since.
 */
function failedLookups(survey: Survey, app: App, lookups: readonly Lookup[], dns: Service, domain: string): Lookup[] {
  const asked = new Set(lookups.map(({ question }) => question))
  return [...asked].flatMap((name) => {
    const failures = lookups
      .filter(({ question, isFound }) => question === name && !isFound)
      .sort((a, b) => b.atMs - a.atMs)
    const [last] = failures
    if (!last || failures.length < minFailures || survey.context.atMs - last.atMs > freshMs) return []
    const isExpanded = last.server === dns.spec.clusterIP && !asked.has(`${name}.${app.namespace}.svc.${domain}`)
    const isFound = lookups.some(
      (one) => one.isFound && one.atMs >= last.atMs - 1000 && `${one.question}.`.startsWith(`${name}.`),
    )
    return isExpanded || isFound ? [] : last
  })
}

function causeOf(survey: Survey, app: App, { question, server }: Lookup, dns: Service): Finding | undefined {
  const labels = question.split('.')
  const [name = '', namespace = app.namespace] = labels.includes('svc')
    ? labels.slice(0, labels.indexOf('svc')).slice(-2)
    : labels
  const object = keyFor(app.object)
  const base = {
    object,
    field: `${app.specField}.${fieldNaming(app, question)}`,
    evidence: `lookup ${question} on ${server}:53: no such host`,
    command: kubectl(`logs ${app.pods[0]?.metadata.name ?? app.name}`, app.namespace),
    effects: [
      {
        object,
        text: effectText.cannotResolve(app.name, question),
      },
    ],
  }
  if (survey.get('Service', namespace, name))
    return server === dns.spec.clusterIP
      ? undefined
      : {
          ...base,
          ...because('dns-policy', {
            workload: app.name,
            server,
            setting: `dnsPolicy: ClusterFirst${app.spec.hostNetwork ? 'WithHostNet' : ''}`,
          }),
          field: `${app.specField}.dnsPolicy`,
        }
  const isKnownName = survey.context.list('Service').some(({ metadata }) => metadata.name === name)
  const isInCluster =
    labels.length === 1 ||
    labels.includes('svc') ||
    (labels.length === 2 && (isKnownName || survey.get('Namespace', '', namespace)))
  if (isInCluster) return { ...base, ...missingObject(survey, { kind: 'Service', namespace, name }) }
  return {
    ...base,
    ...because('unknown-host', { host: question }),
    subject: question,
    needs: { host: { name: question } },
  }
}

/** Relative to the pod's spec. */
function fieldNaming({ spec }: App, host: string): string {
  for (const { container, field } of containersOf(spec)) {
    const values = {
      env: container.env?.map(({ value = '' }) => value),
      command: container.command,
      args: container.args,
    }
    for (const [key, texts = []] of Object.entries(values)) {
      const index = texts.findIndex((text) => text.split(/[^\w.-]/).includes(host))
      if (index >= 0) return `${field}.${key}[${index}]`
    }
  }
  return 'containers[0].env'
}
