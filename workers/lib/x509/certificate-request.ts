// Reads a PKCS #10 certificate request.
import { extensionReader, isOid, namesOfType, nameTags, readName, signedParts } from './certificate.ts'
import { partsOf, tags } from './der.ts'
import { oids } from './keys.ts'
import type { CertificateRequest } from './types.ts'

export function readCertificateRequest(pem: string): CertificateRequest | undefined {
  const [body, , signature] = signedParts(pem, 'CERTIFICATE REQUEST')
  const [version, subject, publicKey, attributes] = partsOf(body)
  if (version?.tag !== tags.integer || !subject || !publicKey || !signature) return undefined
  const requested = partsOf(attributes).find((one) => isOid(partsOf(one)[0], oids.extensionRequest))
  const names = partsOf(extensionReader(partsOf(partsOf(requested)[1])[0])(oids.alternativeNames))
  return {
    subject: readName(subject),
    dnsNames: namesOfType(names, nameTags.dns),
    ipAddresses: namesOfType(names, nameTags.ip),
    emailAddresses: namesOfType(names, nameTags.email),
    uris: namesOfType(names, nameTags.uri),
    alternativeNames: Object.values(nameTags).flatMap((type) =>
      names.filter(({ tag }) => tag === type).map(({ bytes }) => bytes),
    ),
    subjectBytes: subject.bytes,
    publicKey: publicKey.bytes,
  }
}
