// Tokens of service accounts: JSON Web Tokens, without a signature that could be checked outside of the simulation.
// Like pkg/serviceaccount/jwt.go.
import { bytesToBase64, decodeBase64, encodeBase64 } from '#workers/apimachinery/base64.ts'

export type TokenClaims = {
  /** The encoded JWT header, which names the signing key. */
  readonly header: string
  readonly issuer: string
  readonly namespace: string
  readonly serviceAccount: string
  readonly uid: string
  readonly audiences: readonly string[]
  readonly expiresAtMs: number
  /** The objects that must still exist for the token to be valid. */
  readonly bound: readonly { readonly plural: string; readonly name: string; readonly uid: string }[]
  readonly extra: Readonly<Record<string, readonly string[]>>
}

type Ref = { readonly name: string; readonly uid: string }
type Payload = {
  readonly aud?: unknown
  readonly iss?: unknown
  readonly exp: number
  readonly jti?: unknown
  readonly 'kubernetes.io': {
    readonly namespace: string
    readonly serviceaccount: Ref
    readonly pod?: Ref
    readonly node?: Ref
    readonly secret?: Ref
  }
}

export type TokenSettings = {
  /** New tokens name the first. */
  readonly issuers: readonly string[]
  readonly audiences: readonly string[]
  readonly signingHeader: string
  readonly acceptedHeaders: readonly string[]
  /** As JSON Web Keys. */
  readonly publicKeys: readonly { readonly kid: string; readonly n: string }[]
}

/** Keys are given by their modulus. */
export function tokenSettings(
  issuers: readonly string[],
  audiences: readonly string[],
  signingKey: Uint8Array,
  keys: readonly Uint8Array[],
): TokenSettings {
  const keyIdOf = (modulus: Uint8Array) => urlSafe(bytesToBase64(modulus.subarray(-32)))
  const headerOf = (kid: string) => base64Url(`{"alg":"RS256","kid":"${kid}"}`)
  return {
    issuers,
    audiences: audiences.length > 0 ? audiences : issuers,
    signingHeader: headerOf(keyIdOf(signingKey)),
    acceptedHeaders: keys.map(keyIdOf).map(headerOf),
    publicKeys: keys.map((key) => ({ kid: keyIdOf(key), n: urlSafe(bytesToBase64(key.subarray(1))) })),
  }
}

export type BoundTo =
  | {
      readonly kind: string
      readonly name: string
      readonly uid: string
      /** The pod's node, if it is known. */
      readonly node?: Ref | undefined
    }
  | undefined

/** Issues a token that is valid until `expiresAtMs`. */
export function makeToken(
  settings: TokenSettings,
  account: { readonly namespace: string; readonly name: string; readonly uid: string },
  audiences: readonly string[],
  issuedAtMs: number,
  expiresAtMs: number,
  boundTo: BoundTo,
  id: string,
): string {
  const seconds = (ms: number) => Math.floor(ms / 1000)
  const payload = {
    aud: audiences.length > 0 ? audiences : settings.audiences,
    exp: seconds(expiresAtMs),
    iat: seconds(issuedAtMs),
    iss: settings.issuers[0],
    jti: id,
    'kubernetes.io': {
      namespace: account.namespace,
      ...(boundTo?.node ? { node: boundTo.node } : {}),
      ...(boundTo ? { [boundTo.kind.toLowerCase()]: { name: boundTo.name, uid: boundTo.uid } } : {}),
      serviceaccount: { name: account.name, uid: account.uid },
    },
    nbf: seconds(issuedAtMs),
    sub: `system:serviceaccount:${account.namespace}:${account.name}`,
  }
  return [settings.signingHeader, base64Url(JSON.stringify(payload)), id.replaceAll('-', '')].join('.')
}

/** Parses a token's claims. Returns undefined if it is not a service account token. */
export function readToken(token: string): TokenClaims | undefined {
  const parts = token.split('.')
  if (parts.length !== 3) return undefined
  try {
    const payload = JSON.parse(decodeBase64(fromBase64Url(parts[1] ?? '')) ?? '') as Payload
    const { namespace, serviceaccount, pod, node, secret } = payload['kubernetes.io']
    const bindings = { pods: pod, secrets: secret, nodes: pod ? undefined : node }
    return {
      header: parts[0] ?? '',
      issuer: String(payload.iss),
      namespace: String(namespace),
      serviceAccount: String(serviceaccount.name),
      uid: String(serviceaccount.uid),
      audiences: [payload.aud].flat().map(String),
      expiresAtMs: Number(payload.exp) * 1000,
      bound: Object.entries(bindings).flatMap(([plural, ref]) =>
        ref ? [{ plural, name: String(ref.name), uid: String(ref.uid) }] : [],
      ),
      extra: {
        'authentication.kubernetes.io/credential-id': [`JTI=${String(payload.jti)}`],
        ...(pod ? named('pod', pod) : {}),
        ...(node ? named('node', node) : {}),
      },
    }
  } catch {
    return undefined
  }
}

function named(kind: string, { name, uid }: { name: string; uid: string }): Record<string, readonly string[]> {
  return {
    [`authentication.kubernetes.io/${kind}-name`]: [name],
    [`authentication.kubernetes.io/${kind}-uid`]: [uid],
  }
}

function base64Url(text: string): string {
  return urlSafe(encodeBase64(text))
}

function urlSafe(base64: string): string {
  return base64.replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '')
}

function fromBase64Url(text: string): string {
  const plain = text.replaceAll('-', '+').replaceAll('_', '/')
  return plain.padEnd(Math.ceil(plain.length / 4) * 4, '=')
}
