// The certificates of the kubelet's server, and the authentication of its clients.

import { loadCaBundle, loadKeyPair } from '#workers/component-base/files.ts'
import { klog } from '#workers/component-base/klog.ts'
import { withErrorPrefix } from '#workers/component-base/run.ts'
import { issueKeyPair } from '#workers/lib/x509/issue.ts'
import { verifyError } from '#workers/lib/x509/verify.ts'
import type { KubeApiRequest } from '#workers/protocols/kube-api.ts'
import type { Host } from '#workers/simulation/host.ts'
import type { KubeletConfig } from '../config.ts'

export type ServerTls = {
  /** Undefined until a requested certificate is issued. */
  certificate: string | undefined
  readonly clientCa: string | undefined
  readonly allowsAnonymous: boolean
}

export function loadServerTls(host: Host, config: KubeletConfig): ServerTls {
  const { clientCaFile, tlsCertFile, tlsKeyFile, serverTlsBootstrap, allowsAnonymous } = config
  const clientCa = withErrorPrefix(`unable to load client CA file ${clientCaFile}`, () =>
    loadCaBundle(host, clientCaFile),
  )
  const certificate =
    loadKeyPair(host, tlsCertFile, tlsKeyFile) ?? (serverTlsBootstrap ? undefined : selfSigned(host, config))
  return { certificate, clientCa, allowsAnonymous }
}

/** Signed by a throwaway CA, for the node name only. Like GenerateSelfSignedCertKey. */
function selfSigned(host: Host, { certDir, nodeName }: KubeletConfig): string | undefined {
  const [certificatePath, keyPath] = [`${certDir}/kubelet.crt`, `${certDir}/kubelet.key`]
  if (host.disk.has(certificatePath) && host.disk.has(keyPath)) return loadKeyPair(host, certificatePath, keyPath)
  const nowMs = host.clock.unixMs()
  const named = (name: string) => ({ commonName: `${name}@${Math.floor(nowMs / 1000)}`, organizations: [] })
  const template = {
    subject: named(nodeName),
    signer: { subject: named(`${nodeName}-ca`), rawSubject: '', keyId: '' },
    dnsNames: [nodeName],
    usages: ['digital signature', 'key encipherment', 'server auth'],
    notBeforeMs: nowMs - 3_600_000,
    notAfterMs: nowMs - 3_600_000 + 365 * 86_400_000,
  }
  const { certificate, key } = issueKeyPair(template, template.subject.commonName)
  host.disk.write(certificatePath, certificate)
  host.disk.write(keyPath, key)
  host.fs.chmod(keyPath, 0o600)
  return certificate
}

/** Unlike Kubernetes: metrics-server's bearer token is not reviewed. Those of other clients are, in server-auth.ts. */
export function isAuthenticated(
  host: Host,
  { clientCa, allowsAnonymous }: ServerTls,
  { headers }: Pick<KubeApiRequest, 'headers'>,
): boolean {
  const certificate = headers['x-client-cert']
  if (certificate === undefined || clientCa === undefined) return allowsAnonymous || 'authorization' in headers
  const err = verifyError(certificate, clientCa, host.clock.unixMs(), 'client auth')
  if (err) klog(host, 'E', 'server.go:332', 'Unable to authenticate the request due to an error', { err })
  return err === undefined
}
