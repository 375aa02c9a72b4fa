// serverTLSBootstrap: the kubelet requests its serving certificate from the cluster. Like pkg/kubelet/certificate.
import type { RestClient } from '#workers/client-go/rest-client.ts'
import { certificateBlocks, readCertificate } from '#workers/lib/x509/certificate.ts'
import type { Host } from '#workers/simulation/host.ts'
import type { KubeletConfig } from '../config.ts'
import { requestCertificate } from './request-certificate.ts'

/** Resolves once an administrator has approved the request. */
export async function bootstrapServingCertificate(
  host: Host,
  { certDir, nodeName, nodeIp }: KubeletConfig,
  client: RestClient,
): Promise<string> {
  const path = `${certDir}/kubelet-server-current.pem`
  const stored = certificateBlocks(host.disk.readText(path) ?? '').join('\n')
  if ((readCertificate(stored)?.notAfterMs ?? 0) > host.clock.unixMs()) return stored
  const names = [
    { type: 'DNS', value: nodeName },
    { type: 'IP', value: nodeIp },
  ] as const
  return requestCertificate(host, client, { nodeName, names, path, signer: 'kubelet-serving', usage: 'server auth' })
}
