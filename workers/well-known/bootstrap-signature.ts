// The signature by which the holder of a bootstrap token can trust cluster-info. Like cluster-bootstrap/token/jws.
import { hmac } from '@noble/hashes/hmac.js'
import { sha256 } from '@noble/hashes/sha2.js'
import { bytesToBase64 } from '../apimachinery/base64.ts'
import { utf8Bytes } from '../apimachinery/utf8.ts'

export const signaturePrefix = 'jws-kubeconfig-'

export function signatureKey(tokenId: string): string {
  return signaturePrefix + tokenId
}

/** A detached JWS with HS256. `token` is `id.secret`. */
export function signClusterInfo(kubeconfig: string, token: string): string {
  const [kid, secret = ''] = token.split('.')
  const bytes = (text: string): Uint8Array => Uint8Array.from(utf8Bytes(text))
  const encode = (data: Uint8Array): string =>
    bytesToBase64(data).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '')
  const header = encode(bytes(JSON.stringify({ alg: 'HS256', kid })))
  return `${header}..${encode(hmac(sha256, bytes(secret), bytes(`${header}.${encode(bytes(kubeconfig))}`)))}`
}
