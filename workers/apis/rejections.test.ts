// Validation errors and warnings must have upstream's messages and field paths.
import { beforeAll, describe, expect, test } from 'vitest'
import { formatFieldError } from '../apimachinery/field-error.ts'
import { openOldAnnotationRules } from './core/pod/old-annotations.ts'
import {
  clusterMeta,
  create,
  errorsOf,
  kindOf,
  meta,
  now,
  openKinds,
  updateErrors,
  warningsOf,
} from './testing/kind-under-test.ts'

beforeAll(openKinds)

const container = { name: 'c', image: 'nginx' }
const template = { metadata: { labels: { app: 'web' } }, spec: { containers: [container] } }
const selector = { matchLabels: { app: 'web' } }
const apps = (kind: string, spec: object) => errorsOf(kindOf('apps/v1', kind), { metadata: meta, spec })
const pod = (spec: object) => ({ metadata: meta, spec: { containers: [container], ...spec } })
const podErrors = (spec: object) => errorsOf(kindOf('v1', 'Pod'), pod(spec))

describe('an invalid selector', () => {
  const wrong = { matchExpressions: [{ key: 'app', operator: 'Like', values: ['w'] }] }
  const operator = 'spec.selector.matchExpressions[0].operator: Invalid value: "Like": not a valid selector operator'
  const shown = 'spec.selector: Invalid value: {"matchExpressions":[{"key":"app","operator":"Like","values":["w"]}]}'

  test.each([
    ['Deployment', `${shown}: invalid label selector`],
    ['ReplicaSet', `${shown}: invalid label selector`],
    ['StatefulSet', shown],
  ])('skips template validation for a %s', (kind, expected) => {
    const unfit = { spec: { containers: [] } }
    expect(apps(kind, { selector: wrong, template: unfit, serviceName: 'x' })).toEqual([operator, expected])
  })

  test('is reported once for a DaemonSet', () => {
    expect(apps('DaemonSet', { selector: wrong, template })).toEqual([operator])
  })
})

test('errors for template labels omit metadata from the field path', () => {
  const labelled = { ...template, metadata: { labels: { app: 'web', tier: '-' } } }
  expect(apps('Deployment', { selector, template: labelled })[0]).toMatch(/^spec\.template\.labels: Invalid value: "-"/)
})

test("an unknown strategy is shown in the server's internal representation", () => {
  const strategy = { type: 'Canary', rollingUpdate: { maxSurge: 1, maxUnavailable: '25%' } }
  expect(apps('Deployment', { selector, template, strategy })).toEqual([
    'spec.strategy: Unsupported value: {"Type":"Canary","RollingUpdate":{"MaxUnavailable":"25%","MaxSurge":1}}: supported values: "Recreate", "RollingUpdate"',
  ])
})

test('a new StatefulSet needs valid claim templates and a valid Service name', () => {
  const spec = { selector, template, serviceName: 'a.b', volumeClaimTemplates: [{ metadata: { name: 'data' } }] }
  expect(apps('StatefulSet', spec)).toEqual([
    'spec.serviceName: Invalid value: "a.b": must not contain dots',
    'spec.volumeClaimTemplates[0].spec.accessModes: Required value: at least 1 access mode is required',
    'spec.volumeClaimTemplates[0].spec.resources[storage]: Required value',
  ])
})

test('the name of an indexed Job must be valid for its pods', () => {
  const spec = {
    completionMode: 'Indexed',
    completions: 11,
    template: { spec: { ...template.spec, restartPolicy: 'Never' } },
  }
  const name = 'a'.repeat(61)
  expect(errorsOf(kindOf('batch/v1', 'Job'), { metadata: { ...meta, name }, spec })).toEqual([
    `metadata.name: Invalid value: "${name}": will not able to create pod with invalid DNS label: ${name}-10`,
  ])
})

test("a host-network pod may not change the node's network settings", () => {
  const securityContext = { sysctls: [{ name: 'net.ipv4.ip_forward', value: '1' }] }
  expect(podErrors({ securityContext })).toEqual([])
  expect(podErrors({ securityContext, hostNetwork: true })).toEqual([
    `spec.securityContext.sysctls[0].name: Invalid value: "net.ipv4.ip_forward": may not be specified when 'hostNetwork' is true`,
  ])
})

test('an autoscaler must specify the API group of its target', () => {
  const autoscaler = (scaleTargetRef: object) =>
    errorsOf(kindOf('autoscaling/v2', 'HorizontalPodAutoscaler'), {
      metadata: meta,
      spec: { maxReplicas: 2, scaleTargetRef },
    })
  expect(autoscaler({ kind: 'Deployment', name: 'web' })).toEqual([
    'spec.scaleTargetRef.apiVersion: Invalid value: "": apiVersion must specify API group',
  ])
  expect(autoscaler({ kind: 'ReplicationController', name: 'web' })).toEqual([])
})

test('a load balancer class must be a valid name', () => {
  const spec = { type: 'LoadBalancer', loadBalancerClass: '-', ports: [{ port: 80 }], selector: { app: 'web' } }
  expect(errorsOf(kindOf('v1', 'Service'), { metadata: meta, spec })[0]).toMatch(
    /^spec\.loadBalancerClass: Invalid value: "-": name part must consist of/,
  )
})

test('an aggregated role needs a selector', () => {
  const role = { metadata: clusterMeta, aggregationRule: {} }
  expect(errorsOf(kindOf('rbac.authorization.k8s.io/v1', 'ClusterRole'), role)).toEqual([
    'aggregationRule.clusterRoleSelectors: Required value: at least one clusterRoleSelector required if aggregationRule is non-nil',
  ])
})

test('node taints must be unique, and errors are reported under metadata', () => {
  const taint = { key: 'a', value: 'b', effect: 'NoSchedule' }
  expect(errorsOf(kindOf('v1', 'Node'), { metadata: clusterMeta, spec: { taints: [taint, taint] } })).toEqual([
    'metadata.taints[1]: Duplicate value: {"Key":"a","Value":"b","Effect":"NoSchedule","TimeAdded":null}: taints must be unique by key and effect pair',
  ])
})

test('a ServiceAccount keeps the names of its secrets', () => {
  const account = { metadata: meta, secrets: [{ kind: 'Secret', name: 'token' }] }
  expect(create(kindOf('v1', 'ServiceAccount'), account)).toMatchObject({ secrets: [{ name: 'token' }] })
})

test('a container may unmask /proc in its own user namespace', () => {
  const containers = [{ ...container, securityContext: { procMount: 'Unmasked' } }]
  expect(podErrors({ containers, hostUsers: false })).toEqual([])
  expect(podErrors({ containers })).toEqual([
    'spec.containers[0].securityContext.procMount: Invalid value: "Unmasked": `hostUsers` must be false to use `Unmasked`',
  ])
})

describe('an update', () => {
  test('of a claim cannot change its data source, which a new claim may specify without a group', () => {
    const claim = kindOf('v1', 'PersistentVolumeClaim')
    const spec = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } }
    const dataSource = { kind: 'PersistentVolumeClaim', name: 'other' }
    const cloned = { metadata: meta, spec: { ...spec, dataSource } }
    expect(create(claim, cloned)).toMatchObject({ spec: { dataSource, dataSourceRef: dataSource } })
    expect(updateErrors(claim, { metadata: meta, spec }, cloned)[0]).toMatch(/^spec: Forbidden: spec is immutable/)
  })

  test('of a DaemonSet reports the selector error first', () => {
    const kind = kindOf('apps/v1', 'DaemonSet')
    const other = { metadata: meta, spec: { selector: { matchLabels: { app: 'other' } }, template } }
    expect(updateErrors(kind, { metadata: meta, spec: { selector, template } }, other)).toEqual([
      'spec.selector: Invalid value: {"matchLabels":{"app":"other"}}: field is immutable',
      'spec.template.metadata.labels: Invalid value: {"app":"web"}: `selector` does not match template `labels`',
    ])
  })

  test("reports the new object's validation errors, twice for some kinds", () => {
    const capacity = { metadata: meta, storageClassName: 'fast', capacity: '1Gi' }
    const kind = kindOf('storage.k8s.io/v1', 'CSIStorageCapacity')
    expect(updateErrors(kind, capacity, { ...capacity, capacity: '-1' })).toHaveLength(1)
    const role = { metadata: meta, rules: [] }
    const wrong = { ...role, rules: [{ verbs: ['get'], apiGroups: [''], resources: [] }] }
    expect(updateErrors(kindOf('rbac.authorization.k8s.io/v1', 'Role'), role, wrong)).toHaveLength(2)
  })
})

describe('a warning is returned', () => {
  test('for names that are not valid hostnames', () => {
    const advice = 'which can result in surprising behavior; a DNS label is recommended: [must not contain dots]'
    const named = { ...meta, name: 'a.b' }
    expect(warningsOf(kindOf('v1', 'Pod'), { ...pod({}), metadata: named })).toEqual([
      `metadata.name: this is used in the Pod's hostname, ${advice}`,
    ])
    expect(warningsOf(kindOf('apps/v1', 'Deployment'), { metadata: named, spec: { selector, template } })).toEqual([
      `metadata.name: this is used in Pod names and hostnames, ${advice}`,
    ])
  })

  test('for pod affinity that selects no pods', () => {
    const term = { topologyKey: 'zone' }
    const affinity = { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [term] } }
    expect(warningsOf(kindOf('v1', 'Pod'), pod({ affinity }))).toEqual([
      'spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution[0].labelSelector: a null labelSelector results in matching no pod',
    ])
  })

  test('for hostIP without hostPort', () => {
    const ports = [{ containerPort: 80, hostIP: '192.0.2.1' }]
    expect(warningsOf(kindOf('v1', 'Pod'), pod({ containers: [{ ...container, ports }] }))).toEqual([
      'spec.containers[0].ports[0]: hostIP set without hostPort: {Name: HostPort:0 ContainerPort:80 Protocol:TCP HostIP:192.0.2.1}',
    ])
  })
})

test('an update reports invalid values along with immutable fields', () => {
  const storage = kindOf('storage.k8s.io/v1', 'StorageClass')
  const made = { metadata: clusterMeta, provisioner: 'a.b/c' }
  expect(updateErrors(storage, made, { ...made, reclaimPolicy: 'Keep' })).toEqual([
    'reclaimPolicy: Unsupported value: "Keep": supported values: "Delete", "Retain"',
    'reclaimPolicy: Forbidden: updates to reclaimPolicy are forbidden.',
  ])
  const account = { ...meta, labels: { a: '/' } }
  expect(updateErrors(kindOf('v1', 'ServiceAccount'), { metadata: meta }, { metadata: account })).toHaveLength(2)
})

test('an empty projected volume source produces a warning, as does a removed volume type', () => {
  const volumes = [
    { name: 'v', projected: { sources: [{}] } },
    { name: 'g', gitRepo: { repository: 'x' } },
  ]
  expect(podErrors({ volumes })).toEqual([])
  expect(warningsOf(kindOf('v1', 'Pod'), pod({ volumes }))).toEqual([
    'volume "v" (Projected) has no sources provided',
    'spec.volumes[1].gitRepo: deprecated in v1.11, and disabled by default in v1.33+',
    'spec.volumes[1].gitRepo has no effect in this simulation: a pod that mounts it does not start',
  ])
})

test('an invalid volume cannot be mounted', () => {
  const mounting = { ...container, volumeMounts: [{ name: 'v', mountPath: '/v' }] }
  expect(podErrors({ containers: [mounting], volumes: [{ name: 'v', configMap: {} }] })).toEqual([
    'spec.volumes[0].configMap.name: Required value',
    'spec.containers[0].volumeMounts[0].name: Not found: "v"',
  ])
})

test.each([
  ['{"auths":', 'unexpected end of JSON input'],
  ['[]', 'json: cannot unmarshal array into Go value of type map[string]interface {}'],
  ['{"auths": {},}', "invalid character '}' looking for beginning of object key string"],
])("registry credentials that are not JSON are rejected with Go's message: %s", (text, reason) => {
  const secret = { metadata: meta, type: 'kubernetes.io/dockerconfigjson', stringData: { '.dockerconfigjson': text } }
  expect(errorsOf(kindOf('v1', 'Secret'), secret)).toEqual([
    `data[.dockerconfigjson]: Invalid value: "<secret contents redacted>": ${reason}`,
  ])
})

test('the specs of mandatory FlowSchemas and priority levels are fixed, even on creation', () => {
  const group = 'flowcontrol.apiserver.k8s.io/v1'
  const schemas = kindOf(group, 'FlowSchema')
  const rule = {
    subjects: [{ kind: 'Group', group: { name: 'system:masters' } }],
    resourceRules: [{ verbs: ['*'], apiGroups: ['*'], resources: ['*'], clusterScope: true, namespaces: ['*'] }],
    nonResourceRules: [{ verbs: ['*'], nonResourceURLs: ['*'] }],
  }
  const spec = { priorityLevelConfiguration: { name: 'exempt' }, matchingPrecedence: 1, rules: [rule] }
  const schema = { metadata: { name: 'exempt' }, spec }
  const changed = { ...schema, spec: { ...spec, matchingPrecedence: 2 } }
  const fixed = /^spec: Invalid value: \{"PriorityLevelConfiguration":.*: spec of 'exempt' must equal the fixed value$/
  expect(updateErrors(schemas, schema, schema)).toEqual([])
  expect(updateErrors(schemas, schema, changed)).toEqual([expect.stringMatching(fixed)])
  expect(errorsOf(schemas, schema)).toEqual([])
  expect(errorsOf(schemas, changed)).toEqual([expect.stringMatching(fixed)])

  const levels = kindOf(group, 'PriorityLevelConfiguration')
  const level = (name: string, more: object) => ({ metadata: { name }, spec: more })
  const limited = { nominalConcurrencyShares: 5, limitResponse: { type: 'Reject' } }
  expect(errorsOf(levels, level('catch-all', { type: 'Limited', limited }))).toEqual([])
  expect(errorsOf(levels, level('catch-all', { type: 'Exempt' }))).toEqual([
    `spec.type: Invalid value: "Exempt": must be 'Exempt' if and only if \`name\` is 'exempt'`,
    `spec: Invalid value: {"Type":"Exempt","Limited":null,"Exempt":null}: spec of 'catch-all' must equal the fixed value`,
  ])
  expect(errorsOf(levels, level('exempt', { type: 'Exempt', exempt: { nominalConcurrencyShares: 3 } }))).toEqual([])
  expect(errorsOf(levels, level('exempt', { type: 'Limited', limited }))).toEqual([
    `spec.type: Invalid value: "Limited": must be 'Exempt' if and only if \`name\` is 'exempt'`,
    expect.stringMatching(/: spec of 'exempt' except the 'spec\.exempt' field must equal the fixed value$/),
  ])
})

test('a volume with several sources reports only the extra ones', () => {
  const volumes = [{ name: 'v', emptyDir: {}, configMap: {}, downwardAPI: {} }]
  expect(podErrors({ volumes })).toEqual([
    'spec.volumes[0].downwarAPI: Forbidden: may not specify more than 1 volume type',
    'spec.volumes[0].configMap: Forbidden: may not specify more than 1 volume type',
  ])
})

test('a resize policy needs a resource name and a restart policy', () => {
  const error = 'spec.containers[0].resizePolicy: Required value'
  expect(podErrors({ containers: [{ ...container, resizePolicy: [{ resourceName: 'cpu' }] }] })).toEqual([error])
  expect(podErrors({ runtimeClassName: 'No_' })[0]).toMatch(/^spec\.runtimeClassName: Invalid value: "No_"/)
})

test("a pod's selectors get its own values for the label keys that they match on", () => {
  const spread = { maxSkew: 1, topologyKey: 'zone', whenUnsatisfiable: 'DoNotSchedule', matchLabelKeys: ['v', 'none'] }
  const term = { topologyKey: 'zone', labelSelector: selector, mismatchLabelKeys: ['v'] }
  const spec = {
    topologySpreadConstraints: [{ ...spread, labelSelector: selector }],
    affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [term] } },
  }
  const made = create(kindOf('v1', 'Pod'), { ...pod(spec), metadata: { ...meta, labels: { v: '1' } } })
  const complete = (operator: string) => ({ ...selector, matchExpressions: [{ key: 'v', operator, values: ['1'] }] })
  expect(made).toMatchObject({
    spec: {
      topologySpreadConstraints: [{ labelSelector: complete('In') }],
      affinity: {
        podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [{ labelSelector: complete('NotIn') }] },
      },
    },
  })
})

test('a Job that inherits labels from its pod template gets all of them', () => {
  const spec = {
    template: { metadata: { labels: { app: 'web' } }, spec: { restartPolicy: 'Never', containers: [container] } },
  }
  const labels = { app: 'web', 'job-name': 'x', 'batch.kubernetes.io/controller-uid': 'u-1' }
  expect(create(kindOf('batch/v1', 'Job'), { metadata: meta, spec })).toMatchObject({ metadata: { labels } })
  const own = create(kindOf('batch/v1', 'Job'), { metadata: { ...meta, labels: { own: 'yes' } }, spec })
  expect(own.metadata.labels).toEqual({ own: 'yes' })
})

test("immutable Job fields are shown in the server's internal representation", () => {
  const template = { spec: { restartPolicy: 'Never', containers: [container] } }
  const rules = [{ action: 'Ignore', onPodConditions: [{ type: 'DisruptionTarget' }] }]
  const job = (more: object) => ({ metadata: meta, spec: { template, ...more } })
  const errors = updateErrors(kindOf('batch/v1', 'Job'), job({}), job({ podFailurePolicy: { rules } }))
  expect(errors).toContain(
    'spec.podFailurePolicy: Invalid value: {"Rules":[{"Action":"Ignore","OnExitCodes":null,"OnPodConditions":[{"Type":"DisruptionTarget","Status":"True"}]}]}: field is immutable',
  )
})

test("a claim's data source is immutable", () => {
  const { strategy } = kindOf('v1', 'PersistentVolumeClaim')
  const spec = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } }
  const source = { kind: 'PersistentVolumeClaim', name: 'old' }
  const old = create(kindOf('v1', 'PersistentVolumeClaim'), { metadata: meta, spec: { ...spec, dataSource: source } })
  const changed = { ...old, spec: { ...spec, dataSource: { ...source, kind: 'Volume' } } }
  const errors = strategy.validateUpdate(strategy.prepareForUpdate?.(changed, old, now) ?? changed, old)
  expect(errors.map(formatFieldError)).toContain(
    `spec.dataSource: Invalid value: "Volume": must be 'PersistentVolumeClaim' when referencing the default apiGroup`,
  )
})

test('a null property in a schema is treated as an empty schema', () => {
  const openAPIV3Schema = { type: 'object', properties: { spec: null } }
  const names = { plural: 'foos', singular: 'foo', kind: 'Foo', listKind: 'FooList', shortNames: [''] }
  const versions = [{ name: 'v1', served: true, storage: true, schema: { openAPIV3Schema } }]
  const definition = { metadata: { name: 'foos.a.io' }, spec: { group: 'a.io', scope: 'Namespaced', names, versions } }
  const errors = errorsOf(kindOf('apiextensions.k8s.io/v1', 'CustomResourceDefinition'), definition)
  expect(errors).toContain(
    'spec.validation.openAPIV3Schema.properties[spec].type: Required value: must not be empty for specified object fields',
  )
  expect(errors.some((error) => error.startsWith('spec.names.shortNames[0]: Invalid value: ""'))).toBe(true)
})

describe('an EndpointSlice is rejected', () => {
  const errors = (addressType: string, endpoint: object) =>
    errorsOf(kindOf('discovery.k8s.io/v1', 'EndpointSlice'), { metadata: meta, addressType, endpoints: [endpoint] })

  test('for addresses of the wrong IP family, at the path of the list', () => {
    expect(errors('IPv6', { addresses: ['10.0.0.1'] })).toEqual([
      'endpoints[0].addresses: Invalid value: "10.0.0.1": must be an IPv6 address',
    ])
  })

  test('for hints that name a node twice, or more than eight zones', () => {
    const addresses = ['10.0.0.1']
    expect(errors('IPv4', { addresses, hints: { forNodes: [{ name: 'n' }, { name: 'n' }] } })).toEqual([
      'endpoints[0].hints.forNodes[1].name: Duplicate value: "n"',
    ])
    const forZones = Array.from({ length: 9 }, (_, i) => ({ name: `z${i}` }))
    expect(errors('IPv4', { addresses, hints: { forZones } })).toEqual([
      'endpoints[0].hints.forZones: Too many: 9: must have at most 8 items',
    ])
  })
})

test('an owner reference needs a well-formed apiVersion', () => {
  const ownerReferences = [{ apiVersion: 'apps/v1/x', kind: 'Deployment', name: 'web', uid: 'u' }]
  expect(errorsOf(kindOf('v1', 'ServiceAccount'), { metadata: { ...meta, ownerReferences } })).toEqual([
    'metadata.ownerReferences.apiVersion: Invalid value: "apps/v1/x": version must not be empty',
  ])
})

test('warnings for deprecated node labels precede those for annotations', async () => {
  await openOldAnnotationRules()
  const annotations = { 'scheduler.alpha.kubernetes.io/critical-pod': '' }
  const spec = { ...template.spec, nodeSelector: { 'node-role.kubernetes.io/master': '' } }
  const old = { metadata: { ...template.metadata, annotations }, spec }
  expect(warningsOf(kindOf('apps/v1', 'DaemonSet'), { metadata: meta, spec: { selector, template: old } })).toEqual([
    'spec.template.spec.nodeSelector[node-role.kubernetes.io/master]: use "node-role.kubernetes.io/control-plane" instead',
    'spec.template.metadata.annotations[scheduler.alpha.kubernetes.io/critical-pod]: non-functional in v1.16+; use the "priorityClassName" field instead',
  ])
})
