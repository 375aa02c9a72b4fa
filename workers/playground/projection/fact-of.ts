// The one fact that people look for in an object. It is made of the API's own words, so it needs no translation. It never has a
// Secret's value.
import { at, isObject, listAt, stringAt } from '../../apimachinery/json-value.ts'
import type { KubeObject } from '../../apimachinery/object.ts'
import { fieldsAt, kindOf } from '../references/references-of.ts'
import { templatePaths } from '../references/table.ts'
import { brief } from './brief.ts'

/** `get` gives the values at a path, as in the table of references. */
type Fact = (get: (path: string) => string, object: KubeObject) => readonly (string | false)[]

const valuesAt = (value: unknown, path: string): unknown[] =>
  fieldsAt({ value, field: '' }, path).map((one) => one.value)
const textAt = (value: unknown, path: string): string => brief([...new Set(valuesAt(value, path))])
const each = (object: unknown, path: string, text: (get: (path: string) => string, item: unknown) => string): string =>
  brief(valuesAt(object, path).map((item) => text((inner) => textAt(item, inner), item)))
const keysAt = (object: unknown, ...path: string[]): string[] => Object.keys(at(object, ...path) ?? {})
const around = (before: string, text: string, after = ''): string => text && `${before}${text}${after}`
const fields =
  (...paths: string[]): Fact =>
  (get) =>
    paths.map(get)

const role: Fact = (_, object) => [
  each(object, 'rules[]', (get) => `${get('verbs')} ${get('resources') || get('nonResourceURLs')}`),
]
const binding: Fact = (get) => [`${get('subjects[].name')} → ${get('roleRef.name')}`]
const webhook = fields('webhooks[].rules[].resources[]')
const policy = fields('spec.matchConstraints.resourceRules[].resources[]')

const facts = new Map<string, Fact>(
  Object.entries({
    Deployment: (get) => [get('spec.paused') === 'true' && 'paused'],
    CronJob: (get) => [get('spec.suspend') === 'true' && 'suspended', get('spec.schedule')],
    Job: (get, object) => [
      `${get('status.succeeded') || 0}/${get('spec.completions') || 1} ${conditionOf(object)}`.trim(),
    ],
    Service: (get, object) => [
      get('spec.clusterIP') === 'None' ? 'headless' : get('spec.type').replace('ClusterIP', ''),
      get('spec.externalName') || get('status.loadBalancer.ingress[].ip'),
      each(object, 'spec.ports[]', (port) =>
        port('nodePort')
          ? `${port('port')}:${port('nodePort')}`
          : `:${port('port')}${port('targetPort') === port('port') ? '' : around('→', port('targetPort'))}`,
      ),
    ],
    Ingress: (get, object) => [ingressRoutes(object), get('spec.tls') && 'TLS'],
    Gateway: (_, object) => [each(object, 'spec.listeners[]', (get) => `${get('protocol')} :${get('port')}`)],
    HTTPRoute: (get, object) => [get('spec.hostnames'), httpRoutes(object)],
    NetworkPolicy: (_, object) => listAt(object, 'spec', 'policyTypes').map((type) => allowed(object, String(type))),
    ConfigMap: (get, object) => [get('data'), brief(keysAt(object, 'binaryData'))],
    // Alone, a key would read as the value.
    Secret: (_, object) => {
      const keys = keysAt(object, 'data')
      return [around(keys.length > 1 ? 'keys ' : 'key ', brief(keys))]
    },
    Namespace: (_, { metadata }) =>
      Object.entries(metadata.labels ?? {}).map(
        ([key, value]) => value !== metadata.name && `${key.replace(/.*\//, '')}=${value}`,
      ),
    PersistentVolumeClaim: fields('spec.resources.requests.storage', 'status.phase'),
    PersistentVolume: fields('spec.capacity.storage', 'status.phase'),
    HorizontalPodAutoscaler: (get, object) => [
      `${get('spec.minReplicas')}–${get('spec.maxReplicas')}`,
      each(object, 'spec.metrics[].resource', (one, metric) => {
        const [field, unit] = one('target.averageUtilization') ? ['averageUtilization', '%'] : ['averageValue', '']
        const seen = valuesAt(object, 'status.currentMetrics[].resource').find(
          (each) => at(each, 'name') === at(metric, 'name'),
        )
        return `${one('name')} ${around('', textAt(seen, `current.${field}`), `${unit}, `)}target ${one(`target.${field}`)}${unit}`
      }),
    ],
    PodDisruptionBudget: (get) =>
      ['minAvailable', 'maxUnavailable'].map((key) => around(`${key} `, get(`spec.${key}`))),
    ResourceQuota: (_, object) =>
      keysAt(object, 'spec', 'hard').map(
        (key) => `${key} ${stringAt(object, 'status', 'used', key) || '?'}/${stringAt(object, 'spec', 'hard', key)}`,
      ),
    LimitRange: (get) => ['max', 'min', 'default'].map((key) => around(`${key} `, get(`spec.limits[].${key}`))),
    Role: role,
    ClusterRole: role,
    RoleBinding: binding,
    ClusterRoleBinding: binding,
    StorageClass: fields('provisioner'),
    IngressClass: fields('spec.controller'),
    PriorityClass: fields('value'),
    RuntimeClass: fields('handler'),
    Endpoints: fields('subsets[].addresses[].ip'),
    EndpointSlice: fields('endpoints[].addresses'),
    CustomResourceDefinition: fields('spec.names.kind'),
    CertificateSigningRequest: (_, object) => [conditionOf(object) || 'Pending'],
    MutatingWebhookConfiguration: webhook,
    ValidatingWebhookConfiguration: webhook,
    MutatingAdmissionPolicy: policy,
    ValidatingAdmissionPolicy: policy,
  } satisfies Record<string, Fact>),
)

/** Any other kind has its printer columns, which are `printed`, or else the start of its spec. */
export function factOf(object: KubeObject, printed: Readonly<Record<string, unknown>>): string {
  const kind = kindOf(object)
  const template = templatePaths.get(kind)
  const own = facts.get(kind)?.((path) => textAt(object, path), object)
  if (!own && !template) return brief(printed) || textAt(object, 'spec')
  const pod = template && at(object, ...template, 'spec')
  const names = valuesAt(pod, 'containers[].image').map((image) => String(image).replace(/^.*\/|@.*$/g, ''))
  return brief([...(own ?? []), brief(names), ...placement(pod)].filter(Boolean).join(' · '))
}

/** The node labels that a pod requires, without the operating system, which every node matches. */
function placement(pod: unknown): string[] {
  const terms = 'affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms[]'
  const labels = Object.entries(at(pod, 'nodeSelector') ?? {}).filter(([key]) => key !== 'kubernetes.io/os')
  return [
    around('nodeSelector ', brief(labels.map((label) => label.join('=').replace(/.*\//, '')))),
    around(
      'nodeAffinity ',
      each(pod, `${terms}.matchExpressions[]`, (get) =>
        `${get('key').replace(/.*\//, '')} ${get('operator')} ${get('values')}`.trim(),
      ),
    ),
  ]
}

/** `shop.test/ → web, /v2 → api`. A single Service is not named, because it is on the next row. */
function ingressRoutes(object: KubeObject): string {
  const fallback = valuesAt(object, 'spec.defaultBackend.service.name')
  const isSplit = new Set([...valuesAt(object, 'spec.rules[].http.paths[].backend.service.name'), ...fallback]).size > 1
  const to = (service: string): string => (isSplit ? around(' → ', service) : '')
  const rules = each(object, 'spec.rules[]', (get, rule) => {
    const paths = each(rule, 'http.paths[]', (path) => `${path('path')}${to(path('backend.service.name'))}`)
    return `${get('host') || '*'}${paths === '/' ? '' : paths}`
  })
  return brief([rules, around('*', to(brief(fallback)))])
}

/** As for an Ingress, with the weights: `/ → blue ×9, green`. */
function httpRoutes(object: KubeObject): string {
  if (new Set(valuesAt(object, 'spec.rules[].backendRefs[].name')).size < 2)
    return textAt(object, 'spec.rules[].matches[].path.value')
  return each(object, 'spec.rules[]', (get, rule) => {
    const backends = each(rule, 'backendRefs[]', (one) => one('name') + around(' ×', one('weight').replace(/^1$/, '')))
    return `${get('matches[].path.value')}${around(' → ', backends)}`
  })
}

function conditionOf(object: KubeObject): string {
  return stringAt(
    listAt(object, 'status', 'conditions').findLast((one) => at(one, 'status') === 'True'),
    'type',
  )
}

/** `Ingress ← app=web :80`, or `deny Ingress` without a rule. */
function allowed(object: KubeObject, type: string): string {
  const [arrow, side] = type === 'Ingress' ? ['←', 'from'] : ['→', 'to']
  const peer = (get: (path: string) => string, item: unknown): string => {
    const selector = (name: string): string =>
      isObject(at(item, name))
        ? get(`${name}.matchLabels`) || around('', get(`${name}.matchExpressions[].key`), '…') || '*'
        : ''
    const namespaces = around('ns ', selector('namespaceSelector').replace('kubernetes.io/metadata.name=', ''), ' ')
    return get('ipBlock.cidr') || `${namespaces}${selector('podSelector').replace('*', 'pods')}`.trim()
  }
  const rules = each(
    object,
    `spec.${type.toLowerCase()}[]`,
    (get, rule) => `${each(rule, `${side}[]`, peer) || '*'}${around(' :', get('ports[].port'))}`,
  )
  return rules ? `${type} ${arrow} ${rules}` : `deny ${type}`
}
