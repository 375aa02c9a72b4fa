// A client identity in plain text, `name;O=group,O=group`. The HTTP bridge sends it in place of a certificate, because
// it has authenticated the client itself.
import type { Subject } from './types.ts'

export function isPlainIdentity(text: string): boolean {
  return /^(system:[\w:.-]+|[\w:.@-]+(?=;))(;.*)?\s*$/.test(text)
}

export function subjectOfIdentity(identity: string): Subject {
  const [commonName = '', groups = ''] = identity.trim().split(';')
  return { ...parseSubject(groups), commonName }
}

/** `CN=name,O=group`. */
export function parseSubject(text: string): Subject {
  const values = (prefix: string) =>
    text.split(',').flatMap((part) => (part.startsWith(prefix) ? [part.slice(prefix.length)] : []))
  return { commonName: values('CN=')[0] ?? '', organizations: values('O=') }
}
