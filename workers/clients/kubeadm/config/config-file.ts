// Reads the file of --config. Like cmd/kubeadm/app/util/config.
import { notSupported } from '#workers/apimachinery/not-supported.ts'
import { readYamlDocuments } from '#workers/apimachinery/yaml-reader.ts'
import { readFile } from '#workers/component-base/files.ts'
import { withErrorPrefix } from '#workers/component-base/run.ts'
import { parseDuration } from '#workers/lib/flags/pflag.ts'
import type { Host } from '#workers/simulation/host.ts'
import { fail } from '../kubeadm-error.ts'
import { configVersionsOf, kubeadmRelease, minorOf } from '../release-defaults.ts'
import { defaultTimeouts, type Mapping } from './types.ts'

/** A type name, `=VALUE` for a field of which only that value is supported, a list of one schema, or fields. */
type Schema = string | readonly [Schema] | { readonly [field: string]: Schema }

const strings = ['string'] as const
const unsupported = '='
const image = { imageRepository: 'string', imageTag: 'string' }
const volume = { name: 'string', hostPath: 'string', mountPath: 'string', readOnly: 'boolean', pathType: 'string' }
const component = { extraArgs: 'args', extraEnvs: ['object'], extraVolumes: [volume] } as const
const endpoint = { advertiseAddress: 'string', bindPort: 'number' }
const node = {
  dryRun: 'boolean',
  nodeRegistration: {
    criSocket: 'string',
    ignorePreflightErrors: strings,
    imagePullPolicy: 'string',
    imagePullSerial: '=true',
    kubeletExtraArgs: 'args',
    name: 'string',
    taints: [{ key: 'string', value: 'string', effect: 'string' }],
  },
  patches: unsupported,
  skipPhases: strings,
  timeouts: Object.fromEntries(Object.keys(defaultTimeouts).map((name) => [name, 'duration'])),
} as const

const schemas: Readonly<Record<string, { readonly [field: string]: Schema }>> = {
  ClusterConfiguration: {
    apiServer: { ...component, certSANs: strings, timeoutForControlPlane: 'duration' },
    caCertificateValidityPeriod: 'duration',
    certificateValidityPeriod: 'duration',
    certificatesDir: 'string',
    clusterName: 'string',
    controlPlaneEndpoint: 'string',
    controllerManager: component,
    dns: { ...image, disabled: 'boolean', type: '=CoreDNS' },
    encryptionAlgorithm: '=RSA-2048',
    etcd: {
      external: { caFile: 'string', certFile: 'string', endpoints: strings, keyFile: 'string' },
      local: {
        ...image,
        dataDir: 'string',
        extraArgs: 'args',
        extraEnvs: ['object'],
        peerCertSANs: unsupported,
        serverCertSANs: unsupported,
      },
    },
    featureGates: unsupported,
    imageRepository: 'string',
    kubernetesVersion: 'string',
    networking: { dnsDomain: 'string', podSubnet: 'string', serviceSubnet: 'string' },
    proxy: { disabled: 'boolean' },
    scheduler: component,
  },
  InitConfiguration: {
    ...node,
    bootstrapTokens: [
      {
        description: 'string',
        expires: unsupported,
        groups: strings,
        token: 'string',
        ttl: 'duration',
        usages: strings,
      },
    ],
    certificateKey: 'string',
    localAPIEndpoint: endpoint,
  },
  JoinConfiguration: {
    ...node,
    caCertPath: '=/etc/kubernetes/pki/ca.crt',
    controlPlane: { certificateKey: 'string', localAPIEndpoint: endpoint },
    discovery: {
      bootstrapToken: {
        apiServerEndpoint: 'string',
        caCertHashes: strings,
        token: 'string',
        unsafeSkipCAVerification: 'boolean',
      },
      file: { kubeConfigPath: 'string' },
      timeout: 'duration',
      tlsBootstrapToken: 'string',
    },
  },
}

const removedInV1beta4 = ['apiServer.timeoutForControlPlane', 'discovery.timeout', 'dns.type']

const componentKinds: Readonly<Record<string, string>> = {
  KubeletConfiguration: 'kubelet.config.k8s.io/v1beta1',
  KubeProxyConfiguration: 'kubeproxy.config.k8s.io/v1alpha1',
}

/** The documents of a file by kind. Unknown fields cause a warning, or an error if `isStrict`. */
export function readConfigFile(host: Host, path: string, isStrict = false): Readonly<Record<string, Mapping>> {
  const text = withErrorPrefix(`unable to read config from "${path}"`, () => readFile(host, path))
  const { documents, errors } = readYamlDocuments(text)
  if (errors[0]) fail(errors[0].message)
  const warn = (message: string): void => (isStrict ? fail(message) : host.stdio.error(`WARNING: ${message}\n`))
  const byKind: Record<string, Mapping> = {}
  for (const { value } of documents) {
    const { apiVersion, kind, ...fields } = (typeof value === 'object' ? (value ?? {}) : {}) as Mapping
    if (typeof apiVersion !== 'string' || typeof kind !== 'string')
      fail(`invalid configuration in "${path}": kind and apiVersion is mandatory information that must be specified`)
    if (Object.hasOwn(byKind, kind)) fail(`invalid configuration: kind "${kind}" is specified twice in YAML file`)
    const schema = Object.hasOwn(schemas, kind) ? schemas[kind] : undefined
    if (schema) {
      checkVersion(host, apiVersion, kind)
      const unknown = (field: string) =>
        warn(
          `error unmarshaling configuration schema.GroupVersionKind{Group:"kubeadm.k8s.io", Version:"${apiVersion.split('/')[1]}", Kind:"${kind}"}: strict decoding error: unknown field "${field}"`,
        )
      byKind[kind] = { ...(checked(fields, schema, '', { kind, apiVersion, unknown }) as Mapping), apiVersion, kind }
    } else if (componentKinds[kind] === apiVersion) byKind[kind] = JSON.parse(JSON.stringify(value))
    else warn(`Ignored configuration document with GroupVersionKind ${apiVersion}, Kind=${kind}`)
  }
  return byKind
}

function checkVersion(host: Host, apiVersion: string, kind: string): void {
  const versions = configVersionsOf(minorOf(kubeadmRelease(host)))
  if (apiVersion === versions[0]) return
  if (versions.includes(apiVersion))
    return host.stdio.stderr(
      `WARNING: your configuration file uses a deprecated API spec: "${apiVersion}" (kind: "${kind}").\n`,
    )
  fail(
    /^kubeadm\.k8s\.io\/v1(alpha\d|beta[123])$/.test(apiVersion)
      ? `your configuration file uses an old API spec: "${apiVersion}" (kind: "${kind}"). This version of kubeadm reads ${versions.join(' and ')}`
      : `no kind "${kind}" is registered for version "${apiVersion}". This version of kubeadm reads ${versions.join(' and ')}`,
  )
}

type Source = { readonly kind: string; readonly apiVersion: string; unknown(field: string): void }

/** Returns the value without null and unknown fields. */
function checked(value: unknown, schema: Schema, path: string, source: Source): unknown {
  const type = Array.isArray(value) ? 'array' : typeof value
  const expect = (wanted: string): void => {
    if (type !== wanted)
      fail(`error unmarshaling JSON: cannot unmarshal ${type} into field ${source.kind}.${path} of type ${wanted}`)
  }
  if (schema === 'args') {
    const asMap = Object.fromEntries(Object.keys(value as object).map((name) => [name, 'string']))
    return checked(value, source.apiVersion.endsWith('4') ? [{ name: 'string', value: 'string' }] : asMap, path, source)
  }
  if (typeof schema === 'string') {
    if (schema.startsWith('=')) {
      const isEmpty = typeof value === 'object' && Object.keys(value as object).length === 0
      if (!isEmpty && (typeof value === 'object' || `=${value}` !== schema))
        fail(notSupported(`${source.kind}.${path}`))
    } else expect(schema === 'duration' ? 'string' : schema)
    if (schema === 'duration' && parseDuration(value as string) === undefined)
      fail(`${source.kind}.${path}: time: invalid duration "${value}"`)
    return value
  }
  expect(Array.isArray(schema) ? 'array' : 'object')
  if (Array.isArray(schema))
    return (value as readonly unknown[]).map((item, at) => checked(item ?? '', schema[0], `${path}[${at}]`, source))
  const fields = Object.entries(value as Mapping).flatMap(([name, field]) => {
    const [place, own] = [path ? `${path}.${name}` : name, Object.hasOwn(schema, name) && (schema as Mapping)[name]]
    const isKnown = own && !(source.apiVersion.endsWith('4') && removedInV1beta4.includes(place))
    if (!isKnown) source.unknown(place)
    return isKnown && field !== null ? [[name, checked(field, own as Schema, place, source)]] : []
  })
  return Object.fromEntries(fields)
}

/** For the stored configuration, which a user may have edited. */
export function checkClusterConfiguration(stored: Mapping): Mapping {
  const [kind, apiVersion] = ['ClusterConfiguration', `${stored['apiVersion']}`]
  return {
    ...(checked(stored, schemas[kind] ?? {}, '', { kind, apiVersion, unknown: () => {} }) as Mapping),
    apiVersion,
  }
}
