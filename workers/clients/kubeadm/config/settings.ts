// Combines defaults, the configuration file and flags, in rising order of precedence.
import { applyMergePatch } from '#workers/apimachinery/merge-patch.ts'
import { flagTable } from '#workers/lib/flags/flag-table.ts'
import type { Flags } from '#workers/lib/flags/pflag.ts'
import type { Invocation } from '../command.ts'
import { fail } from '../kubeadm-error.ts'
import { defaultConfig } from '../phases/context.ts'
import {
  configVersionsOf,
  defaultImageRepository,
  kubeadmRelease,
  minorOf,
  resolveRelease,
} from '../release-defaults.ts'
import { readConfigFile } from './config-file.ts'
import type { ClusterConfiguration, ExtraArgs, Mapping, NodeConfiguration, Settings } from './types.ts'
import { validateCluster, validateNode } from './validation.ts'

/** The field that each flag sets, as the default value in the notation of `flagTable`. */
const clusterFields = flagTable(`apiserver-cert-extra-sans:list=apiServer.certSANs cert-dir=certificatesDir
  control-plane-endpoint=controlPlaneEndpoint image-repository=imageRepository kubernetes-version=kubernetesVersion
  pod-network-cidr=networking.podSubnet service-cidr=networking.serviceSubnet service-dns-domain=networking.dnsDomain`)
const registrationFields = `cri-socket=nodeRegistration.criSocket dry-run:bool=dryRun node-name=nodeRegistration.name
  skip-phases:list=skipPhases`
const endpointFields = (
  parent: string,
): string => `apiserver-advertise-address=${parent}localAPIEndpoint.advertiseAddress
  apiserver-bind-port:int=${parent}localAPIEndpoint.bindPort certificate-key=${parent}certificateKey`
const nodeFields = {
  InitConfiguration: flagTable(`${registrationFields} ${endpointFields('')}`),
  JoinConfiguration: flagTable(`${registrationFields} ${endpointFields('controlPlane.')}
    discovery-file=discovery.file.kubeConfigPath discovery-token=discovery.bootstrapToken.token
    discovery-token-ca-cert-hash:list=discovery.bootstrapToken.caCertHashes tls-bootstrap-token=discovery.tlsBootstrapToken
    discovery-token-unsafe-skip-ca-verification:bool=discovery.bootstrapToken.unsafeSkipCAVerification`),
}

const allowedWithConfig =
  /^(config|cri-socket|dry-run|ignore-preflight-errors|kubeconfig.*|node-name|print-.*|skip-.*|upload-certs|v|client-name|org|validity-period)$/

export function readSettings(call: Invocation, kind: keyof typeof nodeFields = 'InitConfiguration'): Settings {
  const { host, flags } = call
  const file = flags.has('config') ? readConfigFile(host, flags.string('config')) : {}
  if (flags.has('config')) {
    const mixed = [...new Set(flags.given().map(([name]) => name))].filter((name) => !allowedWithConfig.test(name))
    if (mixed.length > 0) fail(`can not mix '--config' with arguments [${mixed.sort().join(' ')}]`)
    if (kind === 'JoinConfiguration' && !file[kind]) fail('no JoinConfiguration found in the supplied config')
    if (!file[kind] && !file['ClusterConfiguration'])
      fail('no InitConfiguration or ClusterConfiguration kind was found in the YAML file')
  }
  const cluster = completeCluster(withFlags(file['ClusterConfiguration'], flags, clusterFields), kubeadmRelease(host))
  const given = withFlags(file[kind], flags, nodeFields[kind]) as NodeConfiguration
  const name = given.nodeRegistration?.name?.trim().toLowerCase()
  const node = name ? { ...given, nodeRegistration: { ...given.nodeRegistration, name } } : given
  validateCluster(cluster)
  validateNode(node)
  return { cluster, node, kubelet: file['KubeletConfiguration'], proxy: file['KubeProxyConfiguration'] }
}

function withFlags(document: Mapping | undefined, flags: Flags, fields: typeof clusterFields): Mapping {
  let result: unknown = document ?? {}
  for (const [name, { type, value: path = '' }] of Object.entries(fields)) {
    if (!flags.has(name)) continue
    const value = flags[type === 'list' ? 'all' : type === 'int' || type === 'bool' ? type : 'string'](name)
    const patch = path.split('.').reduceRight((inner: unknown, key) => ({ [key]: inner }), value)
    if (value !== '') result = applyMergePatch(result, patch)
  }
  return result as Mapping
}

/** Fills in the defaults of the kubeadm release `own`. Unlike kubeadm, the default version is not the newest patch. */
export function completeCluster(given: Mapping, own: string): ClusterConfiguration {
  const minor = minorOf(own)
  const { certificatesDir, dnsDomain, serviceSubnet } = defaultConfig
  const isV1beta4 = `${given['apiVersion'] ?? configVersionsOf(minor)[0]}`.endsWith('4')
  const defaults = {
    apiServer: isV1beta4 ? {} : { timeoutForControlPlane: '4m0s' },
    apiVersion: configVersionsOf(minor)[0],
    ...(isV1beta4 && {
      caCertificateValidityPeriod: '87600h0m0s',
      certificateValidityPeriod: '8760h0m0s',
      encryptionAlgorithm: 'RSA-2048',
      proxy: {},
    }),
    certificatesDir,
    clusterName: 'kubernetes',
    controllerManager: {},
    dns: {},
    etcd: (given as Partial<ClusterConfiguration>).etcd?.external ? {} : { local: { dataDir: '/var/lib/etcd' } },
    imageRepository: defaultImageRepository(own),
    kind: 'ClusterConfiguration',
    kubernetesVersion: own,
    networking: { dnsDomain, serviceSubnet },
    scheduler: {},
  }
  const cluster = applyMergePatch(defaults, given) as ClusterConfiguration
  return { ...cluster, kubernetesVersion: resolveRelease(`${cluster.kubernetesVersion}` || own, own) }
}

/** Replaces the flags that `extra` names, adds the others and sorts them. */
export function withExtraArgs(args: readonly string[], extra: ExtraArgs = []): string[] {
  const pairs = Array.isArray(extra) ? extra.map(({ name, value }) => [name, value ?? '']) : Object.entries(extra)
  const kept = args.filter((arg) => !pairs.some(([name]) => arg.startsWith(`--${name}=`)))
  return [...kept, ...pairs.map(([name, value]) => `--${name}=${value}`)].sort()
}
