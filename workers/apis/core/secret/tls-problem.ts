// Checks the PEM blocks of a certificate and its key, without parsing their content. Like Go's tls.X509KeyPair.

const blocks = /-----BEGIN ([A-Z0-9 ]+)-----[\s\S]*?-----END \1-----/g

export function tlsProblem(certificate: string, key: string): string | undefined {
  const [inCertificate, inKey] = [typesIn(certificate), typesIn(key)]
  if (!inCertificate.includes('CERTIFICATE')) {
    if (inCertificate.length === 0) return 'tls: failed to find any PEM data in certificate input'
    return inCertificate.length === 1 && isKey(inCertificate[0])
      ? 'tls: failed to find certificate PEM data in certificate input, but did find a private key; PEM inputs may have been switched'
      : `tls: failed to find "CERTIFICATE" PEM block in certificate input after skipping PEM blocks of the following types: [${inCertificate.join(' ')}]`
  }
  if (inKey.some(isKey)) return undefined
  if (inKey.length === 0) return 'tls: failed to find any PEM data in key input'
  return inKey.length === 1 && inKey[0] === 'CERTIFICATE'
    ? 'tls: found a certificate rather than a key in the PEM for the private key'
    : `tls: failed to find PEM block with type ending in "PRIVATE KEY" in key input after skipping PEM blocks of the following types: [${inKey.join(' ')}]`
}

function typesIn(text: string): readonly string[] {
  return [...text.matchAll(blocks)].map(([, type = '']) => type)
}

function isKey(type = ''): boolean {
  return type.endsWith('PRIVATE KEY')
}
