import { maxCpuMs, minCpuMs } from '#common/recording/load.ts'
import { defaultRequestsPerSecond } from '#src/bridge/traffic-rate.ts'
import type { ActionText } from '#src/i18n/explain/actions.ts'
import type { ReadonlyMirror } from '#src/state/cluster/cluster-store.ts'
import { openInBrowser } from '#src/state/input/browser-request.ts'
import { showLoad } from '#src/state/views/chart-choices.ts'
import { targetLabel } from '#src/state/views/target-label.ts'
import { openOverlay } from '#src/state/workspace.ts'
import type { TrafficFault, TrafficSettings } from '#workers/contract/fault.ts'
import type { ObjectView, ServiceView } from '#workers/contract/views.ts'
import type { ActionRows, DirectAction } from '../direct-action.ts'
import { commandLine, kubectl, resourceOf, selectorOf } from './command-line.ts'

const trafficPlurals = ['services', 'ingresses', 'gateways.gateway.networking.k8s.io']
const maxSuggestedServices = 3

/** For a Service, an Ingress or a Gateway. */
export function serviceActions(object: ObjectView, cluster: ReadonlyMirror, text: ActionText): ActionRows {
  if (!trafficPlurals.includes(object.plural)) return []
  const { service } = object
  const type = [...cluster.machines.values()].some(({ role }) => role === 'cloud') ? 'LoadBalancer' : 'NodePort'
  const target = trafficTarget(object)
  return [
    { ...traffic(target, target !== activeTarget(cluster), text), isMain: true },
    ...(object.kind === 'Ingress' ? ingressRequests(object, cluster, text) : requests(object, cluster, text)),
    service?.type === 'ClusterIP' &&
      service.clusterIP !== 'None' &&
      isUsers(object) && {
        name: 'expose',
        label: text.exposeAs(type),
        isMain: true,
        line: kubectl(object, 'patch', resourceOf(object), '-p', JSON.stringify({ spec: { type } })),
      },
  ]
}

/** Sends traffic to an object through whatever leads to it. */
export function trafficActions(
  object: ObjectView,
  cluster: ReadonlyMirror,
  text: ActionText,
  targets: readonly string[] | undefined,
): ActionRows {
  if (!targets) return []
  // The button has its place before a Service exists.
  if (targets.length === 0 && object.workload && object.replicas)
    return [{ ...traffic('', true, text), name: 'traffic', isMain: true, isDisabled: true }]
  return [...new Set(targets)].map((target, index) => {
    const isOn = target !== activeTarget(cluster)
    return (
      target !== trafficTarget(object) && {
        ...traffic(target, isOn, text, routeSettings(target, targets)),
        ...(isOn && index > 0 && { label: text.sendTrafficTo(targetLabel(target)) }),
        ...(index === 0 && object.workload && { name: 'traffic', isMain: true }),
      }
    )
  })
}

/** Changes what a request of the running load is assumed to cost a workload or a bare pod. */
export function costActions(object: ObjectView, { entry }: ReadonlyMirror, text: ActionText): ActionRows {
  const cost = entry?.assumedCosts?.find(({ workload }) => workload === `${object.namespace}/${object.name}`)
  if (!cost || !(object.workload ?? object.pod)) return []
  const { workload, cpuMs, fault } = cost
  const faultOf = (value: number): TrafficFault => ({ ...fault, costs: { ...fault.costs, [workload]: value } })
  const numeric = { min: minCpuMs, max: maxCpuMs, faultOf }
  const prompt = { label: text.requestCpu, initial: String(cpuMs), lineOf: () => '', numeric }
  return [{ name: 'cost', label: text.setCost, isMain: true, prompt }]
}

/** A view lists each Service before the Ingresses and Gateways that lead to it, whose first rule may lead elsewhere. */
export function routeSettings(target: string, targets: readonly string[]): TrafficSettings {
  const before = targets.slice(0, targets.indexOf(target)).findLast((one) => one.startsWith('service/'))
  const service = before?.split('/')[2]
  return { everyRoute: true, ...(service && !target.startsWith('service/') && { service }) }
}

/** Relabels a pod out of the Services that select it, or else into one of its namespace. */
export function membershipActions(pod: ObjectView, cluster: ReadonlyMirror, text: ActionText): ActionRows {
  if (!pod.pod || !isUsers(pod)) return []
  const own = Object.entries(pod.labels).map(([key, value]) => `${key}=${value}`)
  const services = objectsOf(cluster, 'services')
    .filter((service) => service.namespace === pod.namespace && selectorOf(service) !== '')
    .map((service) => ({ name: service.name, labels: selectorOf(service).split(',') }))
  const matched = services.flatMap(({ labels }) => (labels.every((label) => own.includes(label)) ? labels : []))
  if (matched.length > 0)
    return [...new Set(matched)].map((label) => ({
      name: `unlabel ${label}`,
      label: text.unlabel(label.replace(/.*\//, '')),
      line: kubectl(pod, 'label', resourceOf(pod), label.replace(/=.*/, '-')),
    }))
  return services.slice(0, maxSuggestedServices).map(({ name, labels }) => ({
    name: `join ${name}`,
    label: text.labelFor(name),
    line: kubectl(pod, 'label', resourceOf(pod), ...labels, '--overwrite'),
  }))
}

/** Puts each label of the namespace's pods into a Service's selector, or takes it out. */
export function selectorActions(service: ObjectView, cluster: ReadonlyMirror): ActionRows {
  if (!service.service || !isUsers(service)) return []
  const selector = selectorOf(service).split(',')
  const labels = objectsOf(cluster, 'pods')
    .filter(({ namespace }) => namespace === service.namespace)
    .flatMap((pod) => Object.entries(pod.labels).map((label) => label.join('=')))
  return [...new Set(labels)].sort().map((label) => {
    const [key = '', value] = label.split('=')
    const isOn = selector.includes(label)
    const patch = JSON.stringify({ spec: { selector: { [key]: isOn ? null : value } } })
    // Without a selector, a Service keeps the endpoints that it had.
    const isDisabled = isOn && selector.length === 1
    return {
      name: `select ${label}`,
      label,
      isOn,
      isDisabled,
      line: kubectl(service, 'patch', resourceOf(service), '-p', patch),
    }
  })
}

/** The external clients can send traffic to any of the user's targets. */
export function clientActions(cluster: ReadonlyMirror, text: ActionText): ActionRows {
  const active = activeTarget(cluster)
  const idle = trafficPlurals
    .flatMap((plural) => objectsOf(cluster, plural))
    .filter(isUsers)
    .map(trafficTarget)
    .filter((target) => target !== active)
  return [
    active !== '' && { ...traffic(active, false, text), isMain: true },
    active !== '' && {
      name: 'edit-traffic',
      label: text.editTraffic,
      isMain: true,
      open: showLoad,
    },
    ...idle.map((target, index) => ({
      ...traffic(target, true, text),
      isMain: active === '' && index < 2,
      label: text.sendTrafficTo(target.replace(/^service\//, '').replace(/(^|\/)default\//, '$1')),
    })),
    { name: 'why-failed', label: text.whyFailed, isMain: active !== '', open: () => openOverlay('failures') },
  ]
}

/** Requests the first rule from the Service of the controller that the Ingress's class names. */
function ingressRequests({ cells, fact = '' }: ObjectView, cluster: ReadonlyMirror, text: ActionText): ActionRows {
  const [className = '', hosts = ''] = cells.slice(1).map(String)
  const controller = objectsOf(cluster, 'services').find(({ labels, service }) => {
    const app = labels['app.kubernetes.io/name'] ?? ''
    return (
      service?.firstPort === 80 &&
      /^(ingress-nginx|traefik)$/.test(app) &&
      (className === '<none>' || app.includes(className))
    )
  })
  const host = hosts.replace(/,.*/, '').replace(/^\*$/, '').replace('*', 'www')
  const path = /^[^/\s]*(\/[\w./-]*)/.exec(fact)?.[1] ?? ''
  return controller ? requests(controller, cluster, text, host, path) : []
}

function requests(object: ObjectView, cluster: ReadonlyMirror, text: ActionText, host = '', path = ''): ActionRows {
  if (!object.service?.firstPort || object.service.type === 'ExternalName') return []
  const { externalIP, nodePort, firstPort } = object.service
  const node = [...cluster.machines.values()].find(
    ({ name, on, partition }) => on && partition === 'none' && cluster.nodes.has(name),
  )
  const outside = externalIP ? `${externalIP}:${firstPort}` : node && nodePort > 0 && `${node.address}:${nodePort}`
  const isSecure = firstPort === 443
  const urlOf = (address: string): string => `${isSecure ? 'https' : 'http'}://${address}${path}`
  const curl = (address: string): string[] => [
    'curl',
    isSecure ? '-sSk' : '-sS',
    '-m',
    '5',
    ...(host ? ['-H', `Host:${host}`] : []),
    urlOf(address),
  ]
  const request = { name: 'request', label: text.sendRequest, isMain: true, printsResult: true } as const
  const browse = { name: 'browse', label: text.openInBrowser, isMain: true }
  const pageAt = (address: string): string => urlOf(host ? address.replace(/^[^:]+/, host) : address)
  if (outside)
    return [
      { ...request, line: commandLine(...curl(outside)) },
      host
        ? { ...browse, line: addHost(outside.replace(/:\d+$/, ''), host), opensUrl: pageAt(outside) }
        : { ...browse, open: () => openInBrowser(pageAt(outside)) },
    ]
  const inside = internalAddress(object.service, cluster)
  const forward = kubectl(object, 'port-forward', resourceOf(object), `:${firstPort}`)
  return [
    node && inside !== undefined && { ...request, line: commandLine('ssh', node.name, ...curl(inside)) },
    {
      ...browse,
      line: host ? `${addHost('127.0.0.1', host)}; ${forward}` : forward,
      opensTab: true,
      forwardedUrl: pageAt,
    },
  ]
}

/** A browser cannot set the Host header, so the laptop has to resolve a rule's host. */
function addHost(address: string, host: string): string {
  const entry = commandLine(`${address} ${host}`)
  return `grep -qx ${entry} /etc/hosts || echo ${entry} | sudo tee -a /etc/hosts`
}

/** Only nodes and pods can reach it. The clients of a headless Service connect to a ready pod, at the target port. */
function internalAddress(
  { clusterIP, firstPort, endpoints, targets }: ServiceView,
  { objects }: ReadonlyMirror,
): string | undefined {
  if (clusterIP !== 'None') return `${clusterIP}:${firstPort}`
  const ip = objects.get(endpoints[0] ?? '')?.pod?.ip
  return ip ? `${ip}:${/[ (](\d+)\)?$/.exec(targets[0] ?? '')?.[1] ?? firstPort}` : undefined
}

function traffic(target: string, isOn: boolean, text: ActionText, settings = routeSettings(target, [])): DirectAction {
  return {
    name: `traffic ${target}`,
    label: isOn ? text.sendTraffic : text.stopTraffic,
    fault: { type: 'traffic', target, perSecond: isOn ? defaultRequestsPerSecond : 0, ...settings },
  }
}

function trafficTarget({ kind, namespace, name }: ObjectView): string {
  return `${kind.toLowerCase()}/${namespace}/${name}`
}

function activeTarget({ entry }: ReadonlyMirror): string {
  return entry?.target ?? ''
}

function objectsOf({ byPlural, objects }: ReadonlyMirror, plural: string): ObjectView[] {
  return (byPlural.get(plural) ?? []).flatMap((uid) => objects.get(uid) ?? [])
}

function isUsers({ namespace, name }: ObjectView): boolean {
  return !namespace.startsWith('kube-') && name !== 'kubernetes'
}
