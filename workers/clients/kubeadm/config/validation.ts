// Validates a configuration. Like cmd/kubeadm/app/apis/kubeadm/validation.
import { parseCidr, parseIp } from '../../../lib/ip.ts'
import { fail } from '../kubeadm-error.ts'
import type { ClusterConfiguration, NodeConfiguration } from './types.ts'

const dnsName = /^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$/
const notDnsName = "a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.'"

export function invalid(field: string, value: unknown, reason: string): never {
  return fail(`${field}: Invalid value: "${value}": ${reason}`)
}

export function validateCluster({
  networking,
  etcd,
  controlPlaneEndpoint,
  certificatesDir,
  apiServer,
}: ClusterConfiguration): void {
  const { serviceSubnet, podSubnet, dnsDomain } = networking
  const servicePrefix = prefixOf('networking.serviceSubnet', serviceSubnet)
  if (servicePrefix < 12)
    invalid(
      'networking.serviceSubnet',
      serviceSubnet,
      'specified service subnet is too large; for 32-bit addresses, the mask must be >= 12',
    )
  if (servicePrefix > 28) invalid('networking.serviceSubnet', serviceSubnet, 'subnet is too small')
  if (podSubnet && prefixOf('networking.podSubnet', podSubnet) > 24)
    invalid(
      'networking.podSubnet',
      podSubnet,
      `the size of pod subnet with mask ${podSubnet.split('/')[1]} is smaller than the size of node subnet with mask 24`,
    )
  if (!dnsName.test(dnsDomain)) invalid('networking.dnsDomain', dnsDomain, notDnsName)
  if (!certificatesDir.startsWith('/')) invalid('certificatesDir', certificatesDir, 'path is not absolute')
  if (controlPlaneEndpoint) validateEndpoint('controlPlaneEndpoint', controlPlaneEndpoint)
  for (const name of apiServer?.certSANs ?? [])
    if (!parseIp(name) && !dnsName.test(name.replace(/^\*\./, '')))
      invalid(
        'apiServer.certSANs',
        name,
        'altname is not a valid IP address, DNS label or a DNS label with subdomain wildcards',
      )
  if (etcd.local && etcd.external) invalid('etcd', '', '.Etcd.Local and .Etcd.External are mutually exclusive')
  if (etcd.external && !etcd.external.endpoints?.length)
    invalid('etcd.external.endpoints', '', 'at least one endpoint is required')
}

function prefixOf(field: string, subnet: string): number {
  if (/[:,]/.test(subnet)) fail(`${field}: IPv6 and dual-stack networks are not supported in this simulation`)
  return parseCidr(subnet)?.prefix ?? invalid(field, subnet, "couldn't parse subnet")
}

export function validateEndpoint(field: string, endpoint: string): void {
  const [name = '', port = '1', ...rest] = endpoint.split(':')
  if (rest.length > 0 || !dnsName.test(name))
    invalid(field, endpoint, 'host must be a valid IP address or a valid RFC-1123 DNS subdomain')
  if (!/^\d+$/.test(port) || !isPort(Number(port)))
    invalid(field, endpoint, 'port must be a valid number between 1 and 65535, inclusive')
}

function isPort(port: number): boolean {
  return Number.isInteger(port) && port >= 1 && port <= 65_535
}

export function validateNode(node: NodeConfiguration): void {
  const { name, imagePullPolicy = 'IfNotPresent' } = node.nodeRegistration ?? {}
  const { localAPIEndpoint, certificateKey } = node.controlPlane ?? node
  const { advertiseAddress, bindPort = 6443 } = localAPIEndpoint ?? {}
  if (name && !dnsName.test(name)) invalid('nodeRegistration.name', name, notDnsName)
  if (!['Always', 'IfNotPresent', 'Never'].includes(imagePullPolicy))
    invalid('nodeRegistration.imagePullPolicy', imagePullPolicy, 'must be Always, IfNotPresent or Never')
  if (advertiseAddress && parseIp(advertiseAddress)?.bits !== 32)
    fail(`couldn't use "${advertiseAddress}" as "apiserver-advertise-address", must be an ipv4 address`)
  if (advertiseAddress?.startsWith('127.'))
    fail(`cannot use "${advertiseAddress}" as the bind address for the API Server`)
  if (!isPort(bindPort)) invalid('localAPIEndpoint.bindPort', bindPort, 'port number is not valid')
  if (certificateKey && !/^[0-9a-f]{64}$/i.test(certificateKey))
    invalid('certificateKey', certificateKey, 'invalid certificate key size: the key must be an AES key of size 32')
}

/** Returns the token's ID and secret. */
export function parseToken(token: string): readonly [id: string, secret: string] {
  const [, id, secret] = /^([a-z0-9]{6})\.([a-z0-9]{16})$/.exec(token) ?? []
  if (id && secret) return [id, secret]
  return fail(`the bootstrap token "${token}" was not of the form "\\\\A([a-z0-9]{6})\\\\.([a-z0-9]{16})\\\\z"`)
}
