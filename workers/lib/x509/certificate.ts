// Reads X.509 certificates and certificate requests.
// Unlike X.509: the signature is a checksum of the content, and the authority key identifier says which key signed.
import { memoizeText } from '../../apimachinery/memoize.ts'
import { fromUtf8 } from '../../apimachinery/utf8.ts'
import { formatIp, ipOfBytes } from '../ip.ts'
import { type Der, fromPem, oid, partsOf, readAll, textOf } from './der.ts'
import { modulusOfPublicKey, oids } from './keys.ts'
import type { Certificate, Subject } from './types.ts'

/** In the order of their bits in keyUsage. */
export const keyUsages = [
  'digital signature',
  'content commitment',
  'key encipherment',
  'data encipherment',
  'key agreement',
  'cert sign',
]
export const extendedUsages: readonly (readonly [usage: string, oid: string])[] = [
  ['server auth', '1.3.6.1.5.5.7.3.1'],
  ['client auth', '1.3.6.1.5.5.7.3.2'],
]

/** The certificate blocks of a PEM text, without any keys. */
export function certificateBlocks(pem: string): readonly string[] {
  return pem.match(/-----BEGIN CERTIFICATE-----[^-]*-----END CERTIFICATE-----/g) ?? []
}

/** Every valid certificate in a PEM text. Cached: servers verify certificates on every request. */
export const readCertificates: (pem: string) => readonly Certificate[] = memoizeText((pem) => {
  const blocks = certificateBlocks(pem)
  if (blocks[0] !== pem) return blocks.flatMap((block) => readCertificates(block))
  const certificate = parseCertificate(pem)
  return certificate ? [certificate] : []
}, 20_000)

export function readCertificate(pem: string): Certificate | undefined {
  return readCertificates(pem)[0]
}

function parseCertificate(pem: string): Certificate | undefined {
  const [body, , signature] = signedParts(pem, 'CERTIFICATE')
  const [, , issuer, validity, subject, publicKey, ...rest] = partsOf(body).filter(({ tag }) => tag !== 0xa0)
  const [notBefore, notAfter] = partsOf(validity)
  if (!body || !issuer || !subject || !notBefore || !notAfter || !signature) return undefined
  const [notBeforeMs, notAfterMs] = [readTime(notBefore), readTime(notAfter)]
  if (Number.isNaN(notBeforeMs + notAfterMs)) return undefined
  const extension = extensionReader(partsOf(rest.find(({ tag }) => tag === 0xa3))[0])
  const names = partsOf(extension(oids.alternativeNames))
  const bits = extension(oids.keyUsage)?.content[1] ?? 0
  const purposes = partsOf(extension(oids.extendedKeyUsage))
  return {
    subject: readName(subject),
    issuer: readName(issuer),
    notBeforeMs,
    notAfterMs,
    usages: [
      ...keyUsages.filter((_, index) => (bits & (0x80 >> index)) !== 0),
      ...extendedUsages.filter(([, id]) => purposes.some((one) => isOid(one, id))).map(([usage]) => usage),
    ],
    dnsNames: namesOfType(names, nameTags.dns),
    ipAddresses: namesOfType(names, nameTags.ip),
    isCa: partsOf(extension(oids.basicConstraints)).length > 0,
    rawSubject: textOf(subject.bytes),
    modulus: textOf(modulusOfPublicKey(publicKey)),
    keyId: textOf(extension(oids.subjectKeyId)?.content ?? (publicKey && keyIdOf(publicKey.bytes))),
    authorityKeyId: textOf(partsOf(extension(oids.authorityKeyId))[0]?.content),
    isSigned: textOf(signature.content.subarray(1)) === textOf(signatureOf(body.bytes)),
  }
}

/** The last 20 bytes of the modulus, which the exponent follows. */
export function keyIdOf(publicKey: Uint8Array): Uint8Array {
  return publicKey.subarray(-25, -5)
}

/** In the order in which Go writes them. */
export const nameTags = { dns: 0x82, email: 0x81, ip: 0x87, uri: 0x86 } as const

export function namesOfType(names: readonly Der[], type: number): string[] {
  return names
    .filter(({ tag }) => tag === type)
    .map(({ content }) => (type === nameTags.ip ? formatIp(ipOfBytes([...content])) : textOf(content)))
}

export function extensionReader(list: Der | undefined): (id: string) => Der | undefined {
  const extensions = partsOf(list).map(partsOf)
  return (id) => partsOf(extensions.find((parts) => isOid(parts[0], id))?.at(-1))[0]
}

export function readName(name: Der): Subject {
  const pairs = partsOf(name).flatMap(partsOf).map(partsOf)
  const values = (id: string) =>
    pairs.filter((pair) => isOid(pair[0], id)).map((pair) => fromUtf8(pair[1]?.content ?? []))
  return { commonName: values(oids.commonName)[0] ?? '', organizations: values(oids.organization) }
}

export function isOid(element: Der | undefined, id: string): boolean {
  const expected = oid(id)
  return element?.bytes.at(-1) === expected.at(-1) && textOf(element?.bytes) === textOf(expected)
}

export function signedParts(pem: string, label: string): readonly Der[] {
  const bytes = fromPem(pem, label)
  return bytes ? partsOf(readAll(bytes)?.[0]) : []
}

function readTime({ tag, content }: Der): number {
  const text = textOf(content)
  const [, year = '', month, day, hours, minutes, seconds] =
    /^(\d{2,4}?)(\d\d)(\d\d)(\d\d)(\d\d)(\d\d)Z$/.exec(text) ?? []
  const full = tag === 0x17 ? `${Number(year) < 50 ? '20' : '19'}${year}` : year
  return Date.parse(`${full}-${month}-${day}T${hours}:${minutes}:${seconds}Z`)
}

/** FNV-1a stretched to 256 bytes. Saved runs contain these signatures, so the function must not change. */
export function signatureOf(body: Uint8Array): Uint8Array {
  const prime = 0x01000193
  const signature = new DataView(new ArrayBuffer(256))
  let sum = 0x811c9dc5
  for (let i = 0; i < body.length; i++) sum = Math.imul(sum ^ (body[i] as number), prime)
  for (let at = 0; at < 256; at += 4) {
    sum = Math.imul(Math.imul(sum ^ at, prime), prime)
    signature.setInt32(at, sum)
  }
  return new Uint8Array(signature.buffer)
}
