import { readCertificate } from '#workers/lib/x509/certificate.ts'
import { verifyError } from '#workers/lib/x509/verify.ts'
import type { Server } from '../server.ts'

/**
 * Why an extension API server rejects this server's proxy client certificate, if it does. Unlike Kubernetes, where the
 * extension server reads the same settings from a ConfigMap, the check runs here.
 */
export function frontProxyError({
  credentials: { proxyClient, frontProxyCa },
  flags,
  host,
}: Server): string | undefined {
  if (frontProxyCa === undefined) return undefined
  if (proxyClient === undefined) return 'no proxy client certificate'
  const allowed = flags.all('requestheader-allowed-names')
  const name = readCertificate(proxyClient)?.subject.commonName ?? ''
  if (allowed.length > 0 && !allowed.includes(name)) return `x509: subject with cn=${name} is not in the allowed list`
  return verifyError(proxyClient, frontProxyCa, host.clock.unixMs(), 'client auth')
}
