// The `certs` phase: the cluster's PKI. Valid existing files are kept. Like cmd/kubeadm/app/phases/certs.
import { memoize } from '#workers/apimachinery/memoize.ts'
import { formatIp, ipv4Range, numberToIpv4, parseIp } from '#workers/lib/ip.ts'
import { readCertificate } from '#workers/lib/x509/certificate.ts'
import { toPem } from '#workers/lib/x509/der.ts'
import { type CertificateTemplate, issueKeyPair, type KeyPair, privateKeyPem } from '#workers/lib/x509/issue.ts'
import { encodePublicKey, newModulus } from '#workers/lib/x509/keys.ts'
import type { Certificate } from '#workers/lib/x509/types.ts'
import { hostnameError, keyPairError, verifyError } from '#workers/lib/x509/verify.ts'
import { fail } from '../kubeadm-error.ts'
import type { KubeadmConfig, PhaseContext } from './context.ts'

export type CertificateSpec = {
  /** The path below the certificate directory, without extension. */
  readonly file: string
  /** The `file` of the signer; undefined for a CA. */
  readonly ca?: string
  /** Defaults to the node name. */
  readonly commonName?: string
  readonly organizations?: readonly string[]
  readonly usages?: readonly string[]
  readonly names?: (config: KubeadmConfig) => readonly string[]
}

export const baseUsages = ['digital signature', 'key encipherment']
const client = ['client auth']
const etcdMember = {
  ca: 'etcd/ca',
  usages: ['server auth', 'client auth'],
  names: ({ nodeName, advertiseAddress }: KubeadmConfig) => [
    nodeName,
    'localhost',
    advertiseAddress,
    '127.0.0.1',
    '::1',
  ],
}

export const certificateSpecs: readonly CertificateSpec[] = [
  { file: 'ca', commonName: 'kubernetes' },
  { file: 'apiserver', ca: 'ca', commonName: 'kube-apiserver', usages: ['server auth'], names: apiServerNames },
  {
    file: 'apiserver-kubelet-client',
    ca: 'ca',
    commonName: 'kube-apiserver-kubelet-client',
    organizations: ['kubeadm:cluster-admins'],
    usages: client,
  },
  { file: 'front-proxy-ca', commonName: 'front-proxy-ca' },
  { file: 'front-proxy-client', ca: 'front-proxy-ca', commonName: 'front-proxy-client', usages: client },
  { file: 'etcd/ca', commonName: 'etcd-ca' },
  { file: 'etcd/server', ...etcdMember },
  { file: 'etcd/peer', ...etcdMember },
  { file: 'etcd/healthcheck-client', ca: 'etcd/ca', commonName: 'kube-etcd-healthcheck-client', usages: client },
  { file: 'apiserver-etcd-client', ca: 'etcd/ca', commonName: 'kube-apiserver-etcd-client', usages: client },
]

function apiServerNames(config: KubeadmConfig): readonly string[] {
  const service = ['', '.default', '.default.svc', `.default.svc.${config.dnsDomain}`].map(
    (suffix) => `kubernetes${suffix}`,
  )
  const endpoint = config.controlPlaneEndpoint.replace(/:\d+$/, '')
  return [config.nodeName, ...service, serviceAddress(config, 1), config.advertiseAddress, endpoint, ...config.certSans]
}

/** The API server has the first address of the service subnet, and DNS the tenth. */
export function serviceAddress({ serviceSubnet }: KubeadmConfig, index: number): string {
  const range =
    ipv4Range(serviceSubnet) ??
    fail(`networking.serviceSubnet: Invalid value: "${serviceSubnet}": couldn't parse subnet`)
  return numberToIpv4(range.base + index)
}

export function ensureCertificate(context: PhaseContext, spec: CertificateSpec): void {
  const { config, files, print } = context
  const { file, ca, commonName = config.nodeName, organizations = [], usages = ['cert sign'] } = spec
  const path = `${config.certificatesDir}/${file}`
  const names = [...new Set(ca ? spec.names?.(config) : [commonName])]
  if ((files.get(`${path}.crt`) ?? files.get(`${path}.key`)) !== undefined)
    return validateExisting(context, spec, names)
  const dnsNames = names.filter((name) => !parseIp(name)).sort()
  const ipAddresses = names.flatMap((name) => parseIp(name) ?? []).map(formatIp)
  const template = { subject: { commonName, organizations }, usages: [...baseUsages, ...usages], dnsNames, ipAddresses }
  writeKeyPair(context, file, issue(context, file, ca, template))
  print(`[certs] Generating "${file}" certificate and key`)
  if (spec.names)
    print(
      `[certs] ${file} serving cert is signed for DNS names [${dnsNames.join(' ')}] and IPs [${ipAddresses.join(' ')}]`,
    )
}

function validateExisting(context: PhaseContext, { file, ca }: CertificateSpec, names: readonly string[]): void {
  const { pem, certificate } = loadCertificate(context, file)
  if (!ca) return context.print(`[certs] Using existing ${file} certificate authority`)
  const chainError = verifyError(pem, loadCertificate(context, ca).pem, context.nowMs)
  if (chainError) fail(`[certs] certificate ${file} not signed by CA certificate ${ca}: ${chainError}`)
  const nameError = names.map((name) => hostnameError(certificate, name)).find(Boolean)
  if (nameError) fail(`certificate ${file} is invalid: ${nameError}`)
  context.print(`[certs] Using existing ${file} certificate and key on disk`)
}

export function ensureServiceAccountKey({ config, files, nowMs, print }: PhaseContext): void {
  const path = `${config.certificatesDir}/sa`
  if (files.get(`${path}.key`) !== undefined) return print('[certs] Using the existing "sa" key')
  const modulus = newModulus(`${config.nodeName} sa ${nowMs}`)
  files.set(`${path}.key`, privateKeyPem(modulus))
  files.set(`${path}.pub`, toPem(encodePublicKey(modulus), 'PUBLIC KEY'))
  print('[certs] Generating "sa" key and public key')
}

const yearMs = 365 * 86_400_000
/** Tolerates clocks that are behind. */
const backdateMs = 300_000

/** A new key pair signed by `ca`, or a new CA. `name` distinguishes keys made in the same instant. */
export function issue(
  context: PhaseContext,
  name: string,
  ca: string | undefined,
  template: Omit<CertificateTemplate, 'notBeforeMs' | 'notAfterMs'>,
  validityMs = context.validityMs?.[ca ? 'leaf' : 'ca'] ?? (ca ? yearMs : 10 * yearMs),
): KeyPair {
  const { nowMs, config } = context
  const signer = ca ? loadSigner(context, ca) : undefined
  const validity = { notBeforeMs: nowMs - backdateMs, notAfterMs: nowMs + validityMs }
  const seed = (name === 'ca' && context.caSeed?.()) || `${config.nodeName} ${name} ${nowMs}`
  return issueKeyPair({ ...template, ...validity, signer, isCa: !ca }, seed)
}

export function writeKeyPair({ config, files }: PhaseContext, file: string, { certificate, key }: KeyPair): void {
  files.set(`${config.certificatesDir}/${file}.key`, key)
  files.set(`${config.certificatesDir}/${file}.crt`, certificate)
}

export function loadCertificate(
  { config, files }: PhaseContext,
  file: string,
): { readonly pem: string; readonly certificate: Certificate } {
  const path = `${config.certificatesDir}/${file}.crt`
  const failed = (reason: string): never =>
    fail(`failure loading ${file} certificate: couldn't load the certificate file ${path}: ${reason}`)
  const pem = files.get(path) ?? failed(`open ${path}: no such file or directory`)
  return {
    pem,
    certificate: readCertificate(pem) ?? failed('data does not contain any valid RSA or ECDSA certificates'),
  }
}

/** One CA signs for every node, so its key is parsed once. */
const verifiedKeys = memoize((_ca: Certificate) => new Set<string>())

function loadSigner(context: PhaseContext, file: string): Certificate {
  const { pem, certificate } = loadCertificate(context, file)
  const path = `${context.config.certificatesDir}/${file}.key`
  const key =
    context.files.get(path) ??
    fail(`couldn't load the private key file ${path}: open ${path}: no such file or directory`)
  const verified = verifiedKeys(certificate)
  if (!verified.has(key) && keyPairError(pem, key))
    fail("unable to sign certificate: x509: provided PrivateKey doesn't match parent's PublicKey")
  verified.add(key)
  return certificate
}
