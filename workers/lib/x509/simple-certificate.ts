// Certificates as the files of a cluster's machines hold them: PEM around a line of text, `CN=…;issuer=CN=…;names=a,b`. A
// handshake compares them.
// Unlike X.509: there is no signature. Nobody in this simulation could make a false one.
import { encodeBase64 } from '../../apimachinery/base64.ts'

export type SimpleCertificate = {
  /** `CN=etcd-ca`, or `CN=apiserver-etcd-client,O=…`. */
  readonly subject: string
  /** The subject itself for an authority. */
  readonly issuer: string
  /** Host names and addresses that it is for. */
  readonly names: readonly string[]
}

export function certificatePem({ subject, issuer, names }: SimpleCertificate): string {
  const parts = [
    subject,
    ...(issuer === subject ? [] : [`issuer=${issuer}`]),
    ...(names.length > 0 ? [`names=${names.join(',')}`] : []),
  ]
  return pem('CERTIFICATE', parts.join(';'))
}

/** The key that belongs to a certificate of that subject. */
export function privateKeyPem(subject: string): string {
  return pem('RSA PRIVATE KEY', `key of ${subject}`)
}

function pem(kind: string, text: string): string {
  return `-----BEGIN ${kind}-----\n${encodeBase64(text)}\n-----END ${kind}-----\n`
}
