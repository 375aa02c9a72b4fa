// The certificates and keys that the API server's flags name.
import { loadCaBundle, loadKeyPair, readFile } from '#workers/component-base/files.ts'
import { klog } from '#workers/component-base/klog.ts'
import { ConfigError, failConfig, withErrorPrefix } from '#workers/component-base/run.ts'
import type { Flags } from '#workers/lib/flags/pflag.ts'
import { fromPem, readAll } from '#workers/lib/x509/der.ts'
import { issueKeyPair } from '#workers/lib/x509/issue.ts'
import { modulusOf, modulusOfPublicKey } from '#workers/lib/x509/keys.ts'
import type { Host } from '#workers/simulation/host.ts'
import { type TokenSettings, tokenSettings } from '../authentication/service-account-token.ts'

/** Certificates are PEM. The mutable ones follow their files. */
export type Credentials = {
  serving: string
  clientCa: string | undefined
  readonly frontProxyCa: string | undefined
  readonly proxyClient: string | undefined
  readonly kubeletCa: string | undefined
  readonly kubeletClient: string | undefined
  readonly tokens: TokenSettings
}

export function loadCredentials(host: Host, flags: Flags): Credentials {
  const pair = (certificate: string, key: string) => loadKeyPair(host, flags.string(certificate), flags.string(key))
  const bundle = (name: string) => loadCaBundle(host, flags.string(name))
  const dynamic = () => ({
    serving: pair('tls-cert-file', 'tls-private-key-file') ?? selfSigned(host),
    clientCa: bundle('client-ca-file'),
  })
  const credentials = {
    tokens: loadTokenSettings(host, flags),
    ...dynamic(),
    frontProxyCa: bundle('requestheader-client-ca-file'),
    proxyClient: pair('proxy-client-cert-file', 'proxy-client-key-file'),
    kubeletCa: bundle('kubelet-certificate-authority'),
    kubeletClient: pair('kubelet-client-certificate', 'kubelet-client-key'),
  }
  // Like dynamiccertificates: the last valid content stays in use.
  const reload = () => {
    try {
      Object.assign(credentials, dynamic())
    } catch (error) {
      if (!(error instanceof ConfigError)) throw error
      klog(host, 'E', 'dynamic_serving_content.go:221', 'Unhandled Error', {
        err: `key failed with : ${error.message}`,
      })
    }
  }
  for (const name of ['tls-cert-file', 'tls-private-key-file', 'client-ca-file'])
    if (flags.string(name) !== '') host.disk.watch(flags.string(name), () => host.clock.after(100, reload))
  return credentials
}

function selfSigned(host: Host): string {
  klog(host, 'I', 'serving.go:380', 'Generated self-signed cert')
  const nowMs = host.clock.unixMs()
  const subject = { commonName: `${host.address}@${Math.floor(nowMs / 1000)}`, organizations: [] }
  const validity = { notBeforeMs: nowMs - 3_600_000, notAfterMs: nowMs + 365 * 86_400_000 }
  return issueKeyPair(
    { subject, ipAddresses: [host.address, '127.0.0.1'], usages: ['server auth'], ...validity },
    subject.commonName,
  ).certificate
}

function loadTokenSettings(host: Host, flags: Flags): TokenSettings {
  const path = flags.string('service-account-signing-key-file')
  const readSigningKey = () =>
    modulusOf(readFile(host, path)) ??
    failConfig(`error reading private key file ${path}: data does not contain a valid RSA or ECDSA private key`)
  const signingKey = withErrorPrefix('failed to parse service-account-issuer-key-file', readSigningKey)
  const publicKeys = flags.all('service-account-key-file').map((file) => {
    const pem = readFile(host, file)
    const der = fromPem(pem, 'PUBLIC KEY')
    const modulus = der ? modulusOfPublicKey(readAll(der)?.[0]) : modulusOf(pem)
    return (
      modulus ??
      failConfig(`error reading public key file ${file}: data does not contain any valid RSA or ECDSA public keys`)
    )
  })
  return tokenSettings(flags.all('service-account-issuer'), flags.all('api-audiences'), signingKey, publicKeys)
}
