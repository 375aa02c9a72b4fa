// openssl s_client: the certificate that a server shows, as `openssl x509` reads it on. Nothing is sent after the handshake.
import { certificateProblem, readServerCertificate } from '../../../lib/x509/server-certificate.ts'
import type { Http } from '../../../protocols/http.ts'
import { NetworkError } from '../../../simulation/network-error.ts'
import type { Builtin } from '../builtin.ts'
import { addressOf } from './curl-request.ts'

const codes: Readonly<Record<string, number>> = {
  'certificate has expired': 10,
  'self-signed certificate': 18,
  'unable to get local issuer certificate': 20,
}

export const sClient: Builtin = async ({ args, shell, out, err }) => {
  const value = (name: string): string => (args.includes(name) ? (args[args.indexOf(name) + 1] ?? '') : '')
  const [host = '', port = '443'] = (value('-connect') || args.findLast((one) => /^[^-].*:\d+$/.test(one)) || '').split(
    ':',
  )
  if (host === '') {
    err('s_client: -connect HOST:PORT says whom to ask\n')
    return 1
  }
  const authorities = shell.files.read(value('-CAfile')) ?? ''
  const serverName = value('-servername') || host
  const certificate = await shownBy(shell.host, `${addressOf(shell.host, host)}:${port}`, serverName)
  if (certificate instanceof NetworkError) {
    const why = certificate.code === 'refused' ? 'Connection refused' : 'Connection timed out'
    err(
      certificate.code === 'reset'
        ? 's_client: that server shows no certificate here\n'
        : `connect: ${why}\nconnect:errno=111\n`,
    )
    return 1
  }
  out('CONNECTED(00000003)\n')
  const found = certificate === undefined ? undefined : readServerCertificate(certificate)
  if (!found || certificate === undefined) {
    out('---\nno peer certificate available\n---\n')
    return 1
  }
  const { subject, issuer, notBefore, notAfter, names, commonName } = found
  const problem = certificateProblem(certificate, names[0] ?? commonName, authorities, shell.host.clock.unixMs())
  const reason = problem?.replace('SSL certificate problem: ', '') ?? 'ok'
  const code = codes[reason] ?? 0
  err(`depth=0 ${subject}\n${code === 0 ? '' : `verify error:num=${code}:${reason}\n`}verify return:1\n`)
  out(`---
Certificate chain
 0 s:${subject}
   i:${issuer}
   v:NotBefore: ${notBefore}; NotAfter: ${notAfter}
---
Server certificate
${certificate.trim()}
subject=${subject}
issuer=${issuer}
---
Verify return code: ${code} (${reason})
---
`)
  err('DONE\n')
  return 0
}

/** A client that trusts nobody ends the connection when it has seen the certificate. */
async function shownBy(
  { network }: Parameters<Builtin>[0]['shell']['host'],
  address: string,
  serverName: string,
): Promise<string | undefined | NetworkError> {
  const handshake = { serverName, authorities: '' }
  const probe = { method: 'HEAD', path: '/', headers: { host: serverName }, body: '', handshake }
  try {
    return (await network.call<Http>('http', address, probe, { timeoutMs: 10_000 })).certificate
  } catch (error) {
    if (error instanceof NetworkError) return error
    throw error
  }
}
