// The user that a client certificate names. Like apiserver/pkg/authentication/request/x509.
import { memoizeText } from '#workers/apimachinery/memoize.ts'
import { sha256 } from '#workers/lib/hash.ts'
import { readCertificate } from '#workers/lib/x509/certificate.ts'
import { fromPem } from '#workers/lib/x509/der.ts'
import { subjectOfIdentity } from '#workers/lib/x509/identity.ts'
import type { User } from '../endpoints/request-context.ts'

/** Takes PEM, which the caller must verify, or a plain identity. Equal input gives the same object. */
export const userOfCertificate = memoizeText((text): User => {
  const { commonName, organizations } = readCertificate(text)?.subject ?? subjectOfIdentity(text)
  let extra: User['extra'] | undefined
  return {
    name: commonName,
    groups: [...organizations, 'system:authenticated'],
    // Few requests need the fingerprint.
    get extra() {
      return (extra ??= {
        'authentication.kubernetes.io/credential-id': [`X509SHA256=${sha256(fromPem(text, 'CERTIFICATE') ?? text)}`],
      })
    },
  }
}, 10_000)
