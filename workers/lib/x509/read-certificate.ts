// What both sides of a handshake read in the certificates of simple-certificate.ts.
import { decodeBase64 } from '../../apimachinery/base64.ts'
import type { SimpleCertificate } from './simple-certificate.ts'

/** The first certificate of a text; undefined when there is none. */
export function certificateText(text: string): SimpleCertificate | undefined {
  const body = bodyOf(text, 'CERTIFICATE')
  if (body === undefined) return undefined
  const [subject = '', ...rest] = body.split(';')
  const field = (name: string) => rest.find((part) => part.startsWith(`${name}=`))?.slice(name.length + 1)
  return { subject, issuer: field('issuer') ?? subject, names: (field('names') ?? '').split(',').filter(Boolean) }
}

export function isKeyOf(key: string, certificate: SimpleCertificate): boolean {
  return bodyOf(key, 'RSA PRIVATE KEY') === `key of ${certificate.subject}`
}

/** Whether one of the authorities of a text has signed it. */
export function isSignedByOneOf(certificate: SimpleCertificate, authorities: string): boolean {
  const blocks = authorities.match(/-----BEGIN CERTIFICATE-----[\s\S]*?-----END CERTIFICATE-----/g) ?? []
  return blocks.some((block) => certificateText(block)?.subject === certificate.issuer)
}

/** `kube-etcd` of `CN=kube-etcd,O=…`. */
export function commonNameOf({ subject }: SimpleCertificate): string {
  return /(?:^|,)CN=([^,]*)/.exec(subject)?.[1] ?? ''
}

function bodyOf(text: string, kind: string): string | undefined {
  const begin = `-----BEGIN ${kind}-----`
  const at = text.indexOf(begin)
  const end = text.indexOf(`-----END ${kind}-----`, at)
  return at < 0 || end < 0 ? undefined : decodeBase64(text.slice(at + begin.length, end).replace(/\s/g, ''))
}
