const errnos: Readonly<Record<string, number>> = {
  ECONNREFUSED: -111,
  ETIMEDOUT: -110,
  EHOSTUNREACH: -113,
  ENETUNREACH: -101,
  ENOTFOUND: -3008,
  EAI_AGAIN: -3001,
}

const messages: Readonly<Record<string, string>> = {
  ECONNRESET: 'socket hang up',
  EPROTO: 'write EPROTO: SSL routines: wrong version number',
  CERT_HAS_EXPIRED: 'certificate has expired',
  DEPTH_ZERO_SELF_SIGNED_CERT: 'self-signed certificate',
  ERR_TLS_CERT_ALTNAME_INVALID: "Hostname/IP does not match certificate's altnames",
  UNABLE_TO_VERIFY_LEAF_SIGNATURE: 'unable to verify the first certificate',
}

/** The error of Node.js for a failed lookup or connection. */
export function networkError(
  { code, address }: { readonly code: string; readonly address: string },
  lookup = 'getaddrinfo',
): Error {
  if (messages[code]) return Object.assign(new Error(messages[code]), { code })
  const [name, port] = address.split(':')
  const syscall = port ? 'connect' : lookup
  const place = port ? { address: name, port: Number(port) } : { hostname: name }
  return Object.assign(new Error(`${syscall} ${code} ${address}`), { errno: errnos[code], code, syscall, ...place })
}
