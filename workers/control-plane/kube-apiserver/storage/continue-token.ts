// Encodes and decodes the continue tokens of paginated lists. Like apiserver/pkg/storage/continue.go.
import { decodeBase64, encodeBase64 } from '#workers/apimachinery/base64.ts'
import { jsonFindings } from '#workers/apimachinery/json-findings.ts'
import { badRequestStatus } from '#workers/apimachinery/status-error.ts'
import { reject } from '../status-error.ts'

/**
 * `after` is the page's last key, relative to the list's namespace. A revision of -1 continues at the latest revision.
 */
export function continueToken(revision: number, after: string): string {
  const token = `{"v":"meta.k8s.io/v1","rv":${revision},"start":${JSON.stringify(`/${after}\0`)}}`
  return encodeBase64(token).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '')
}

export function readContinueToken(token: string): { revision: number; after: string } {
  const bad = /[^A-Za-z0-9_-]/.exec(token)
  const text = bad === null ? fromBase64Url(token) : undefined
  if (text === undefined) {
    const at = bad === null ? Math.floor(token.length / 4) * 4 : bad.index
    return invalidToken(`continue key is not valid: illegal base64 data at input byte ${at}`)
  }
  const { v, rv, start } = parse(text)
  if (v !== 'meta.k8s.io/v1')
    return invalidToken(
      `continue key is not valid: server does not recognize this encoded version ${JSON.stringify(v ?? '')}`,
    )
  if (typeof rv !== 'number' || (rv <= 0 && rv !== -1))
    return invalidToken('continue key is not valid: incorrect encoded start resourceVersion (version meta.k8s.io/v1)')
  if (typeof start !== 'string' || start === '')
    return invalidToken('continue key is not valid: encoded start key empty (version meta.k8s.io/v1)')
  return { revision: rv, after: start.replace(/^\//, '').replace(/\0$/, '') }
}

function parse(text: string): { v?: unknown; rv?: unknown; start?: unknown } {
  try {
    const value: unknown = JSON.parse(text)
    return typeof value === 'object' && value !== null ? value : {}
  } catch {
    return invalidToken(`continue key is not valid: ${jsonFindings(text).error ?? ''}`)
  }
}

function fromBase64Url(text: string): string | undefined {
  if (text.length % 4 === 1) return undefined
  const plain = text.replaceAll('-', '+').replaceAll('_', '/')
  return decodeBase64(plain.padEnd(Math.ceil(plain.length / 4) * 4, '='))
}

function invalidToken(message: string): never {
  return reject(badRequestStatus(`invalid continue token: ${message}`))
}
