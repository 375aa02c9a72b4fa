// Plain-text credentials, which saved runs of format 1 contain:
//   certificate   PEM around `CN=name,O=group;issuer=CN=ca;names=a,b;since=MS`
//   key           PEM around `key of CN=name`
//   identity      `name;O=group,O=group`, as a kubeconfig's client certificate. The HTTP bridge also authenticates this way.
import { parseIp } from '../ip.ts'
import { fromPem, textOf } from './der.ts'
import type { Certificate, Subject } from './types.ts'

const dayMs = 86_400_000

export function isPlainIdentity(text: string): boolean {
  return /^(system:[\w:.-]+|[\w:.@-]+(?=;))(;.*)?\s*$/.test(text)
}

export function subjectOfIdentity(identity: string): Subject {
  const [commonName = '', groups = ''] = identity.trim().split(';')
  return { ...parseSubject(groups), commonName }
}

/** Reads a plain-text certificate or identity. */
export function readLegacyCertificate(text: string): Certificate | undefined {
  const isIdentity = isPlainIdentity(text)
  const body = isIdentity ? `${text.trim()};issuer=CN=kubernetes` : textOf(fromPem(text, 'CERTIFICATE'))
  if (!isIdentity && !/^(CN|O)=/.test(body)) return undefined
  const [name = '', ...fields] = body.split(';')
  const field = (key: string) => fields.find((part) => part.startsWith(`${key}=`))?.slice(key.length + 1)
  const names = field('names')?.split(',') ?? []
  const isCa = field('issuer') === undefined
  const sinceMs = Number(/;since=(\d{1,14})/.exec(body)?.[1] ?? Date.UTC(2026, 0, 1))
  return {
    subject: isIdentity ? subjectOfIdentity(text) : parseSubject(name),
    issuer: parseSubject(field('issuer') ?? name),
    // A restored cluster boots at the start of virtual time, before any renewal.
    notBeforeMs: Date.UTC(2025, 11, 31, 23, 55),
    notAfterMs: sinceMs + (isCa ? 3650 : 365) * dayMs,
    usages: ['digital signature', 'key encipherment', ...(names.length > 0 ? ['server auth'] : []), 'client auth'],
    dnsNames: names.filter((one) => !parseIp(one)),
    ipAddresses: names.filter((one) => parseIp(one)),
    isCa,
    rawSubject: '',
    modulus: '',
    keyId: '',
    authorityKeyId: '',
    isSigned: true,
    isLegacy: true,
  }
}

/** The common name that a plain-text key belongs to. */
export function ownerOfLegacyKey(pem: string): string | undefined {
  const [, subject] = /^key of (.*)$/.exec(textOf(fromPem(pem, 'RSA PRIVATE KEY'))) ?? []
  return subject === undefined ? undefined : parseSubject(subject).commonName
}

function parseSubject(text: string): Subject {
  const values = (prefix: string) =>
    text.split(',').flatMap((part) => (part.startsWith(prefix) ? [part.slice(prefix.length)] : []))
  return { commonName: values('CN=')[0] ?? '', organizations: values('O=') }
}
