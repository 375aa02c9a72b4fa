// Parsed certificates and requests.

export type Subject = { readonly commonName: string; readonly organizations: readonly string[] }

/** Binary fields are strings with one character per byte, so that they compare with `===`. */
export type Certificate = {
  readonly subject: Subject
  readonly issuer: Subject
  readonly notBeforeMs: number
  readonly notAfterMs: number
  /** Named as in a CertificateSigningRequest: `client auth`. */
  readonly usages: readonly string[]
  readonly dnsNames: readonly string[]
  readonly ipAddresses: readonly string[]
  readonly isCa: boolean
  readonly rawSubject: string
  readonly modulus: string
  readonly keyId: string
  /** The `keyId` of the signer; '' if self-signed. */
  readonly authorityKeyId: string
  /** Whether the signature matches the content. */
  readonly isSigned: boolean
}

export type CertificateRequest = {
  readonly subject: Subject
  readonly dnsNames: readonly string[]
  readonly ipAddresses: readonly string[]
  readonly emailAddresses: readonly string[]
  readonly uris: readonly string[]
  /** All the names above, in DER. */
  readonly alternativeNames: readonly Uint8Array[]
  readonly subjectBytes: Uint8Array
  readonly publicKey: Uint8Array
}
