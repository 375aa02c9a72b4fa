// Validates a configuration. Like cmd/kubeadm/app/apis/kubeadm/validation.
import { notSupportedPlural } from '#workers/apimachinery/not-supported.ts'
import { parseCidr, parseIp } from '#workers/lib/ip.ts'
import { fail } from '../kubeadm-error.ts'
import type { BootstrapToken, ClusterConfiguration, ExtraArgs, NodeConfiguration } from './types.ts'

const dnsName = /^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$/
const notDnsName = `a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must start and end with an alphanumeric character (e.g. 'example.com', regex used for validation is '${dnsName.source.slice(1, -1)}')`
const imageRepositoryFormat = /^[a-zA-Z0-9][-\w.]*(:\d+)?(\/[a-z0-9][-a-z0-9_.]*)*$/
const bootstrapGroup = /^system:bootstrappers:[a-z0-9:-]{0,255}[a-z0-9]$/
export const allUsages = ['signing', 'authentication']

export function invalid(field: string, value: unknown, reason: string): never {
  return fail(`${field}: Invalid value: ${JSON.stringify(value)}: ${reason}`)
}

export function validateCluster({
  networking,
  etcd,
  controlPlaneEndpoint,
  certificatesDir,
  apiServer,
  controllerManager,
  scheduler,
  imageRepository,
}: ClusterConfiguration): void {
  const { serviceSubnet, podSubnet, dnsDomain } = networking
  const servicePrefix = prefixOf('networking.serviceSubnet', serviceSubnet)
  if (servicePrefix < 12)
    invalid(
      'networking.serviceSubnet',
      serviceSubnet,
      'specified service subnet is too large; for 32-bit addresses, the mask must be >= 12',
    )
  if (servicePrefix > 28)
    invalid(
      'networking.serviceSubnet',
      serviceSubnet,
      `subnet with ${2 ** (32 - servicePrefix)} address(es) is too small, the minimum is 10`,
    )
  if (podSubnet) validatePodSubnet(podSubnet, controllerManager?.extraArgs)
  if (!dnsName.test(dnsDomain)) invalid('networking.dnsDomain', dnsDomain, notDnsName)
  validatePath('certificatesDir', certificatesDir)
  if (imageRepository && !imageRepositoryFormat.test(imageRepository))
    invalid('imageRepository', imageRepository, 'invalid image repository format')
  for (const [name, component] of Object.entries({ apiServer, controllerManager, scheduler, 'etcd.local': etcd.local }))
    validateArgs(`${name}.extraArgs`, component?.extraArgs)
  if (controlPlaneEndpoint) validateEndpoint(controlPlaneEndpoint)
  for (const name of apiServer?.certSANs ?? [])
    if (!parseIp(name) && !dnsName.test(name.replace(/^\*\./, '')))
      invalid(
        'apiServer.certSANs',
        name,
        'altname is not a valid IP address, DNS label or a DNS label with subdomain wildcards',
      )
  validateEtcd(etcd)
}

function validateEtcd(etcd: ClusterConfiguration['etcd']): void {
  if (etcd.local && etcd.external) invalid('etcd', '', '.Etcd.Local and .Etcd.External are mutually exclusive')
  if (etcd.external && !etcd.external.endpoints?.length)
    invalid('etcd.external.endpoints', '', 'at least one endpoint is required')
  validatePath('etcd.local.dataDir', etcd.local?.dataDir || undefined)
  const { caFile, certFile, keyFile } = etcd.external ?? {}
  if (!certFile !== !keyFile)
    invalid(
      'etcd.external',
      '',
      'either both or none of .Etcd.External.CertFile and .Etcd.External.KeyFile must be set',
    )
  if (certFile && !caFile)
    invalid(
      'etcd.external',
      '',
      'setting .Etcd.External.CertFile and .Etcd.External.KeyFile requires .Etcd.External.CAFile',
    )
  for (const [name, path] of Object.entries({ caFile, certFile, keyFile }))
    validatePath(`etcd.external.${name}`, path || undefined)
}

function validatePath(field: string, path: string | undefined): void {
  if (path !== undefined && !path.startsWith('/')) invalid(field, path, 'path is not absolute')
}

function pairsOf(args: ExtraArgs = []): readonly (readonly [name: string | undefined, value: string])[] {
  return Array.isArray(args) ? args.map(({ name, value }) => [name, value]) : Object.entries(args)
}

function validateArgs(field: string, args: ExtraArgs | undefined): void {
  const index = pairsOf(args).findIndex(([name]) => !name)
  if (index >= 0) invalid(field, `index ${index}`, 'argument has no name')
}

/** Each node gets a block of the subnet, by default a /24, and there are at most 2^16 blocks. */
function validatePodSubnet(subnet: string, controllerArgs: ExtraArgs | undefined): void {
  const field = 'networking.podSubnet'
  const prefix = prefixOf(field, subnet)
  const [, mask = '24'] = pairsOf(controllerArgs).findLast(([name]) => name === 'node-cidr-mask-size-ipv4') ?? []
  if (prefix > Number(mask))
    invalid(
      field,
      subnet,
      `the size of pod subnet with mask ${prefix} is smaller than the size of node subnet with mask ${mask}`,
    )
  if (Number(mask) - prefix > 16)
    invalid(field, subnet, `pod subnet mask (${prefix}) and node-mask (${mask}) difference is greater than 16`)
}

function prefixOf(field: string, subnet: string): number {
  if (/[:,]/.test(subnet)) fail(notSupportedPlural(`${field}: IPv6 and dual-stack networks`))
  return parseCidr(subnet)?.prefix ?? invalid(field, subnet, "couldn't parse subnet")
}

export function validateEndpoint(endpoint: string): void {
  const [name = '', port = '1', ...rest] = endpoint.split(':')
  if (rest.length > 0 || !dnsName.test(name))
    fail(
      `hostport ${endpoint}: host '${rest.length > 0 ? endpoint : name}' must be a valid IP address or a valid RFC-1123 DNS subdomain`,
    )
  if (!/^\d+$/.test(port) || !isPort(Number(port)))
    fail(`hostport ${endpoint}: port ${port} must be a valid number between 1 and 65535, inclusive`)
}

function isPort(port: number): boolean {
  return Number.isInteger(port) && port >= 1 && port <= 65_535
}

export function validateNode(node: NodeConfiguration): void {
  const { name, imagePullPolicy = 'IfNotPresent', kubeletExtraArgs } = node.nodeRegistration ?? {}
  const { localAPIEndpoint, certificateKey } = node.controlPlane ?? node
  const { advertiseAddress, bindPort = 6443 } = localAPIEndpoint ?? {}
  if (name && !dnsName.test(name)) invalid('nodeRegistration.name', name, notDnsName)
  if (!['Always', 'IfNotPresent', 'Never'].includes(imagePullPolicy))
    invalid('nodeRegistration.imagePullPolicy', imagePullPolicy, 'invalid pull policy')
  validateArgs('nodeRegistration.kubeletExtraArgs', kubeletExtraArgs)
  if (advertiseAddress && parseIp(advertiseAddress)?.bits !== 32)
    fail(`couldn't use "${advertiseAddress}" as "apiserver-advertise-address", must be an ipv4 address`)
  if (advertiseAddress?.startsWith('127.'))
    fail(`cannot use "${advertiseAddress}" as the bind address for the API Server`)
  if (!isPort(bindPort)) invalid('localAPIEndpoint.bindPort', bindPort, 'port number is not valid')
  if (certificateKey) validateCertificateKey(certificateKey)
  for (const [index, token] of (node.bootstrapTokens ?? []).entries()) validateToken(`bootstrapTokens.${index}`, token)
}

function validateCertificateKey(key: string): void {
  const [other] = /[^0-9a-f]/i.exec(key) ?? []
  const cause = other ? `invalid byte: '${other}'` : key.length % 2 === 1 && 'odd length hex string'
  if (cause) invalid('certificateKey', key, `certificate key decoding error: encoding/hex: ${cause}`)
  if (key.length !== 64)
    invalid(
      'certificateKey',
      key,
      `invalid certificate key size ${key.length / 2}, the key must be an AES key of size 32`,
    )
}

function validateToken(field: string, { token, usages = allUsages, groups = [] }: BootstrapToken): void {
  if (token) parseToken(token)
  const usage = usages.find((one) => !allUsages.includes(one))
  if (usage !== undefined)
    invalid(
      `${field}.usages`,
      usages,
      `invalid bootstrap token usage string: ${usage}, valid usage options: ${allUsages}`,
    )
  if (groups.length > 0 && !usages.includes('authentication'))
    invalid(`${field}.groups`, groups, 'token groups cannot be specified unless --usages includes "authentication"')
  const group = groups.find((one) => !bootstrapGroup.test(one))
  if (group !== undefined)
    invalid(
      `${field}.groups`,
      groups,
      `bootstrap group "${group}" is invalid (must match \\A${bootstrapGroup.source.slice(1, -1)}\\z)`,
    )
}

/** Returns the token's ID and secret. */
export function parseToken(token: string): readonly [id: string, secret: string] {
  const [, id, secret] = /^([a-z0-9]{6})\.([a-z0-9]{16})$/.exec(token) ?? []
  if (id && secret) return [id, secret]
  return fail(`the bootstrap token "${token}" was not of the form "\\\\A([a-z0-9]{6})\\\\.([a-z0-9]{16})\\\\z"`)
}
