// The server side of TLS handshakes with clients and peers.
import { verifyError } from '#workers/lib/x509/verify.ts'
import type { EtcdCaller, EtcdError, EtcdResult } from '#workers/protocols/etcd.ts'
import type { EtcdConfig } from '../config.ts'

/** Errors are worded as the client's gRPC library reports them. */
export function handshake(
  config: EtcdConfig,
  endpoint: 'client' | 'peer',
  caller: EtcdCaller | undefined,
  nowMs: number,
): EtcdResult | EtcdError {
  const tls = endpoint === 'client' ? config.clientTls : config.peerTls
  const notTls = 'tls: first record does not look like a TLS handshake'
  const reject = (error: string, message: string): EtcdResult | EtcdError => {
    config.log('warn', 'embed/config_logging.go:188', `rejected connection on ${endpoint} endpoint`, { error })
    return { type: 'error', code: 'Unavailable', message }
  }
  const alert = (text: string) =>
    `error reading server preface: remote error: tls: ${config.version.startsWith('3.4.') ? 'bad certificate' : text}`
  if (!tls && caller?.tls) return reject(notTls, `transport: authentication handshake failed: ${notTls}`)
  if (tls && !caller?.tls) return reject(notTls, 'error reading server preface: EOF')
  if (tls?.authorities !== undefined) {
    if (!caller?.certificate) return reject("tls: client didn't provide a certificate", alert('certificate required'))
    const error = verifyError(caller.certificate, tls.authorities, nowMs, 'client auth')
    if (error) return reject(`tls: failed to verify certificate: ${error}`, alert(alertFor(error)))
  }
  return { type: 'connect', certificate: tls?.certificate ?? '' }
}

function alertFor(error: string): string {
  if (error.includes('unknown authority')) return 'unknown certificate authority'
  return error.includes('expired') ? 'expired certificate' : 'bad certificate'
}
