// Certificate checks with the error messages of Go's x509 and tls packages. Each returns undefined on success.
import { formatTime } from '../../apimachinery/time.ts'
import { parseIp } from '../ip.ts'
import { readCertificate, readCertificates } from './certificate.ts'
import { textOf } from './der.ts'
import { modulusOf } from './keys.ts'
import type { Certificate } from './types.ts'

/** Like tls.X509KeyPair. */
export function keyPairError(certificatePem: string, keyPem: string): string | undefined {
  const certificate = readCertificate(certificatePem)
  if (!certificate) {
    if (certificatePem.includes('BEGIN CERTIFICATE-')) return 'x509: malformed certificate'
    return certificatePem.includes('PRIVATE KEY-')
      ? 'tls: failed to find certificate PEM data in certificate input, but did find a private key; PEM inputs may have been switched'
      : 'tls: failed to find any PEM data in certificate input'
  }
  if (!keyPem.includes('PRIVATE KEY-'))
    return keyPem.includes('BEGIN CERTIFICATE-')
      ? 'tls: found a certificate rather than a key in the PEM for the private key'
      : 'tls: failed to find any PEM data in key input'
  const modulus = modulusOf(keyPem)
  if (!modulus) return 'tls: failed to parse private key'
  return textOf(modulus) === certificate.modulus ? undefined : 'tls: private key does not match public key'
}

/** What a client checks in a handshake. Undefined `authorities` skip verification. */
export function serverCertificateError(
  pem: string,
  { serverName, authorities }: { readonly serverName: string; readonly authorities: string | undefined },
  nowMs: number,
): string | undefined {
  if (authorities === undefined) return undefined
  const error = verifyError(pem, authorities, nowMs, 'server auth', serverName)
  return error && `tls: failed to verify certificate: ${error}`
}

/** Like Certificate.Verify. Certificates after the first in `pem` are intermediates. */
export function verifyError(
  pem: string,
  authorities: string,
  nowMs: number,
  usage?: 'server auth' | 'client auth',
  hostname?: string,
): string | undefined {
  const chain = readCertificates(pem)
  const leaf = chain[0]
  if (!leaf) return 'x509: malformed certificate'
  const error =
    validityError(leaf, nowMs) ??
    (hostname === undefined ? undefined : hostnameError(leaf, hostname)) ??
    chainError(chain, readCertificates(authorities), nowMs)
  if (error !== undefined || !usage || leaf.usages.includes(usage)) return error
  return leaf.usages.some((one) => one.endsWith(' auth'))
    ? 'x509: certificate specifies an incompatible key usage'
    : undefined
}

function validityError({ notBeforeMs, notAfterMs }: Certificate, nowMs: number): string | undefined {
  if (nowMs >= notBeforeMs && nowMs <= notAfterMs) return undefined
  const bound = nowMs < notBeforeMs ? `before ${formatTime(notBeforeMs)}` : `after ${formatTime(notAfterMs)}`
  return `x509: certificate has expired or is not yet valid: current time ${formatTime(nowMs)} is ${bound}`
}

export function hostnameError({ dnsNames, ipAddresses, subject }: Certificate, hostname: string): string | undefined {
  if (ipAddresses.includes(hostname) || dnsNames.includes(hostname)) return undefined
  const isIp = parseIp(hostname) !== undefined
  if (!isIp && dnsNames.includes(hostname.replace(/^[^.]+/, '*'))) return undefined
  const valid = isIp ? ipAddresses : dnsNames
  if (valid.length > 0) return `x509: certificate is valid for ${valid.join(', ')}, not ${hostname}`
  if (isIp) return `x509: cannot validate certificate for ${hostname} because it doesn't contain any IP SANs`
  return subject.commonName === hostname
    ? 'x509: certificate relies on legacy Common Name field, use SANs instead'
    : `x509: certificate is not valid for any names, but wanted to match ${hostname}`
}

function chainError(chain: readonly Certificate[], roots: readonly Certificate[], nowMs: number): string | undefined {
  const [certificate, parent] = chain as readonly [Certificate, Certificate?]
  for (const root of roots)
    if (isIssuedBy(certificate, root) || isSame(certificate, root)) return validityError(root, nowMs)
  if (parent && isIssuedBy(certificate, parent))
    return validityError(parent, nowMs) ?? chainError(chain.slice(1), roots, nowMs)
  const name = certificate.issuer.commonName
  const hint = roots.some(({ subject }) => subject.commonName === name)
    ? ` (possibly because of "crypto/rsa: verification error" while trying to verify candidate authority certificate "${name}")`
    : ''
  return `x509: certificate signed by unknown authority${hint}`
}

function isSame(a: Certificate, b: Certificate): boolean {
  return a.modulus === b.modulus && a.rawSubject === b.rawSubject
}

export function isIssuedBy(certificate: Certificate, ca: Certificate): boolean {
  if (!certificate.isSigned || !ca.isCa || certificate.issuer.commonName !== ca.subject.commonName) return false
  return certificate.authorityKeyId === ca.keyId
}
