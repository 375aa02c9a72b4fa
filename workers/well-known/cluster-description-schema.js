// The JSON Schema of a ClusterDescription. It is JavaScript so that scripts/gen-editor-schema.mjs can import it.
const text = (title, pattern, description) => ({ type: 'string', title, pattern, description })
const list = (description, items) => ({ type: 'array', title: 'a list', description, items })
const mapping = (required, properties) => ({ type: 'object', required, additionalProperties: false, properties })
const count = (maximum, description) => ({
  type: 'integer',
  title: `a whole number from 1 to ${maximum}`,
  minimum: 1,
  maximum,
  description,
})

const word = '[A-Za-z0-9]([\\w.-]{0,61}[A-Za-z0-9])?'
const key = `([a-z0-9.-]+/)?${word}`
const name = text('a name', '^\\S+$')
const keyed = (description, values) => ({
  type: 'object',
  description,
  propertyNames: text('a mapping with keys such as example.com/name', `^${key}$`),
  additionalProperties: values,
})
const object = (more) => ({
  ...mapping(['name'], { name, namespace: { ...name, description: 'Default: every namespace.' }, ...more }),
  type: ['object', 'string'],
  title: 'a name, or a mapping with a name',
})
const keys = list('Its only keys. Default: whichever keys are read.', text('a key', '^[\\w.-]+$'))

const storageClass = {
  ...object(),
  properties: {
    name,
    type: {
      enum: ['disk', 'shared', 'local'],
      description:
        'A disk attaches to one node at a time, and a local volume pins its pod. Default: guessed from the name.',
    },
    default: { enum: [true, false], description: 'Whether claims without a class get this one.' },
  },
}

const nodePool = mapping(['name'], {
  name: text('a name', `^${word}$`),
  count: count(200, 'The number of nodes. Default: 3.'),
  cpus: count(256, 'The CPUs of each node. Default: 4.'),
  memory: text('a size in Mi or Gi', '^\\d+(\\.\\d+)?[MG]i$', 'The memory of each node. Default: 16Gi.'),
  zones: list('The nodes are spread evenly over these zones.', text('the name of a zone', `^${word}$`)),
  labels: keyed(
    'The labels of each node.',
    text('a label value, in quotes if it is a number or a boolean', `^(${word})?$`),
  ),
  taints: list(
    'The taints of each node, such as dedicated=gpu:NoSchedule.',
    text('a taint such as key=value:NoSchedule', `^${key}(=${word})?:(NoSchedule|PreferNoSchedule|NoExecute)$`),
  ),
  resources: keyed('The extended resources of each node, such as nvidia.com/gpu: 1.', {
    ...text('a quantity', '^\\d+([KMGT]i)?$'),
    type: ['integer', 'string'],
  }),
})

const acceptance = mapping(['cause', 'reason'], {
  cause: text('a cause such as missing-key', '^[a-z0-9-]+$', 'The cause of the finding, such as missing-key.'),
  object: text(
    'Kind/namespace/name or Kind/name',
    '^\\w+/.+',
    'The object at fault, such as Deployment/default/web. Default: any.',
  ),
  reason: text('text that says why', '\\S', 'Why it is accepted. The report repeats it.'),
})

export const clusterDescriptionSchema = {
  description: 'Tells Wheelhouse what your own cluster has, and which findings you accept. A real cluster rejects it.',
  ...mapping(['apiVersion'], {
    apiVersion: { enum: ['wheelhouse/v1'] },
    kind: { enum: ['ClusterDescription'] },
    metadata: { type: 'object', properties: { name } },
    nodePools: list('The worker nodes. They replace the default ones.', nodePool),
    namespaces: list('Namespaces that exist already.', name),
    storageClasses: list('StorageClasses that provision volumes.', storageClass),
    ingressClasses: list('IngressClasses that a controller serves.', name),
    gatewayClasses: list('GatewayClasses that a controller serves.', name),
    priorityClasses: list('PriorityClasses that exist already.', name),
    runtimeClasses: list('RuntimeClasses that exist already.', name),
    customResources: list('The names of CRDs, such as certificates.cert-manager.io or "*.cert-manager.io".', name),
    secrets: list('Secrets that exist already, or that an operator creates.', object({ keys })),
    configMaps: list('ConfigMaps that exist already.', object({ keys })),
    serviceAccounts: list('Service accounts that exist already.', object()),
    claims: list('PersistentVolumeClaims that exist already.', object()),
    services: list('Services of other applications.', object()),
    gateways: list('Gateways that routes can attach to.', object()),
    hosts: list('Hosts that pods can reach, such as db.example.com or "*.example.com".', name),
    features: list('What else the cluster provides.', { enum: ['loadBalancer', 'metrics', 'defaultIngressClass'] }),
    accept: list('Findings that do not fail the check.', acceptance),
  }),
}
