// What the controller reads in Secrets: certificates for hosts, and passwords. Like createServers in controller.go, and store.

import { decodeBase64 } from '../../apimachinery/base64.ts'
import type { Secret } from '../../apis/core/types.ts'
import type { Ingress } from '../../apis/networking/types.ts'
import { issueKeyPair } from '../../lib/x509/issue.ts'
import { isCertificateFor, readServerCertificate } from '../../lib/x509/server-certificate.ts'

/** As PEM, by host, and what is wrong with those that are not there. */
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

/** Lines as htpasswd writes them: the key `auth`, or a key for each user. */
export function passwordsIn(secret: Secret | undefined, isMap: boolean): string | undefined {
  const entries = Object.entries(secret?.data ?? {}).map(([key, value]) => [key, decodeBase64(value) ?? ''] as const)
  if (!secret) return undefined
  return isMap ? entries.map((entry) => entry.join(':')).join('\n') : entries.find(([key]) => key === 'auth')?.[1]
}

/** What nginx shows where it has no certificate for a host. */
export function makeFakeCertificate(nowMs: number): string {
  const template = {
    subject: { commonName: 'Kubernetes Ingress Controller Fake Certificate', organizations: ['Acme Co'] },
    dnsNames: ['ingress.local'],
    notBeforeMs: nowMs,
    notAfterMs: nowMs + 365 * 86_400_000,
    usages: ['digital signature', 'key encipherment', 'server auth'],
  }
  return issueKeyPair(template, 'fake').certificate
}
