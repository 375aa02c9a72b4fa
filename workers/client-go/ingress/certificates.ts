// Selects a certificate for each Ingress host from the TLS Secrets.
import { decodeBase64 } from '../../apimachinery/base64.ts'
import type { Secret } from '../../apis/core/types.ts'
import type { Ingress } from '../../apis/networking/types.ts'
import { isCertificateFor, readServerCertificate } from '../../lib/x509/server-certificate.ts'

/** Returns PEM certificates by host, and a message for each certificate that is missing or does not match its host. */
export function certificatesOf(
  ingresses: readonly Ingress[],
  secretOf: (name: string) => Secret | undefined,
): { readonly certificates: Readonly<Record<string, string>>; readonly problems: readonly string[] } {
  const certificates: Record<string, string> = {}
  const problems: string[] = []
  for (const { metadata, spec } of ingresses)
    for (const host of new Set((spec.rules ?? []).map((rule) => rule.host ?? ''))) {
      if (host === '' || Object.hasOwn(certificates, host)) continue
      const pemOf = (name = '') => {
        const { data } = secretOf(`${metadata.namespace}/${name}`) ?? {}
        return data?.['tls.crt'] && data['tls.key'] ? decodeBase64(data['tls.crt']) : undefined
      }
      const isFor = (pem: string | undefined) => {
        const certificate = pem === undefined ? undefined : readServerCertificate(pem)
        return certificate !== undefined && isCertificateFor(certificate, host)
      }
      const named = spec.tls?.find(({ hosts }) => hosts?.includes(host))
      const secretName = (named ?? spec.tls?.find((one) => isFor(pemOf(one.secretName))))?.secretName
      if (!secretName) continue
      const pem = pemOf(secretName)
      const name = `"${metadata.namespace}/${secretName}"`
      if (pem === undefined)
        problems.push(`Error getting SSL certificate ${name}: it was not found. Using default certificate`)
      else if (!isFor(pem))
        problems.push(
          `SSL certificate ${name} does not contain a Common Name or Subject Alternative Name for server "${host}"`,
        )
      else certificates[host] = pem
    }
  return { certificates, problems }
}
