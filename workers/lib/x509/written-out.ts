import { issueKeyPair } from './issue.ts'
import { readLegacyCertificate } from './legacy.ts'

/** A plain-text certificate or identity (legacy.ts) as X.509, for display. Undefined for any other input. */
export function writtenOut(text: string): string | undefined {
  const legacy = readLegacyCertificate(text)
  return (
    legacy &&
    issueKeyPair({ ...legacy, signer: { subject: legacy.issuer, rawSubject: '', keyId: '' } }, text).certificate
  )
}
