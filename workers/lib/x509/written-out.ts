// The certificates of simple-certificate.ts, and those in the kubeconfigs of machines, written out as X.509: for whoever looks at
// them. Fetched when somebody does. `since=` in their text is when they were made, in ms since 1970; without it kubeadm made them when
// virtual time began.
import { decodeBase64 } from '../../apimachinery/base64.ts'
import { makeCertificate, readCertificateRequest } from './certificate.ts'
import { toPem } from './der.ts'
import { type AlternativeName, drawn, makePrivateKey, makeRequest, modulusOf, type NamePart } from './keys.ts'
import { certificateText } from './read-certificate.ts'

const setUpMs = Date.UTC(2026, 0, 1)
const dayMs = 86_400_000
/** kubeadm has certificates begin a little earlier, for clocks that are behind. */
const allowanceMs = 5 * 60_000
const oids: Readonly<Record<string, string>> = { CN: '2.5.4.3', O: '2.5.4.10' }
const isSubject = /^(CN|O)=/
const block = /-----BEGIN CERTIFICATE-----([\s\S]*?)-----END CERTIFICATE-----/

/** Undefined when it is no such text, but X.509 already, say. */
export function writtenOut(text: string): string | undefined {
  const body = decodeBase64((block.exec(text)?.[1] ?? '').replace(/\s/g, ''))
  // Of the control plane, or with groups: any other word is no certificate.
  const isIdentity = /^(system:[\w:.-]+|[\w:.-]+(?=;O=))(;(O=[\w:.-]+,?)*)?(;since=\d+)?\s*$/.test(text)
  const simple = isSubject.test(body ?? '') ? certificateText(text) : isIdentity ? ofIdentity(text) : undefined
  if (!simple) return undefined
  const sinceMs = Number(/;since=(\d+)/.exec(isSubject.test(body ?? '') ? (body ?? '') : text)?.[1] ?? setUpMs)
  const { subject, issuer, names } = simple
  const isAuthority = subject === issuer
  const modulus = modulusOf(toPem(makePrivateKey(2048, `${subject} ${sinceMs}`), 'PRIVATE KEY')) ?? new Uint8Array()
  const request = toPem(makeRequest(modulus, partsOf(subject), names.map(alternativeName)), 'CERTIFICATE REQUEST')
  const read = readCertificateRequest(request)
  if (!read) return undefined
  return makeCertificate(read, {
    serial: [...drawn(`serial of ${subject} ${sinceMs}`, 8)].map((byte, at) => (at === 0 ? byte & 0x7f : byte)),
    notBeforeMs: sinceMs - allowanceMs,
    notAfterMs: sinceMs + (isAuthority ? 3650 : 365) * dayMs,
    usages: ['digital signature', 'key encipherment', ...usagesOf(subject, names)],
    issuer: issuer.replace('CN=', ''),
    ...(isAuthority ? { ownSignature: drawn(`signature of ${subject}`, 256) } : {}),
  })
}

/** Members of etcd are each other's clients. */
function usagesOf(subject: string, names: readonly string[]): readonly string[] {
  if (names.length === 0) return ['client auth']
  return subject === 'CN=kube-apiserver' ? ['server auth'] : ['server auth', 'client auth']
}

/** `system:node:worker-1;O=system:nodes`. */
function ofIdentity(text: string) {
  const [name = '', groups = ''] = text.trim().split(';')
  const subject = [...groups.split(',').filter((one) => one.startsWith('O=')), `CN=${name}`].join(',')
  return { subject, issuer: 'CN=kubernetes', names: [] }
}

function partsOf(subject: string): NamePart[] {
  return subject.split(',').map((part) => {
    const [name = '', value = ''] = part.split('=')
    return { oid: oids[name] ?? oids['CN'] ?? '', value }
  })
}

function alternativeName(name: string): AlternativeName {
  const isV6 = /^[\da-f:]+$/.test(name) && name.includes(':')
  if (!isV6) return { type: /^[\d.]+$/.test(name) ? 'IP' : 'DNS', value: name }
  const bytes = name.split(':').flatMap((part) => {
    const number = Number.parseInt(part, 16)
    return [number >> 8, number & 255]
  })
  return { type: 'IP', value: bytes.join('.') }
}
