// serverTLSBootstrap: the kubelet requests its serving certificate from the cluster. Like pkg/kubelet/certificate.

import { decodeBase64, encodeBase64 } from '../../../apimachinery/base64.ts'
import type { KubeObject } from '../../../apimachinery/object.ts'
import type { RestClient } from '../../../client-go/rest-client.ts'
import { isApiError } from '../../../client-go/rest-client.ts'
import { klog } from '../../../component-base/klog.ts'
import { certificateBlocks, readCertificate } from '../../../lib/x509/certificate.ts'
import { toPem } from '../../../lib/x509/der.ts'
import { namePartsOf, privateKeyPem } from '../../../lib/x509/issue.ts'
import { makeRequest, newModulus } from '../../../lib/x509/keys.ts'
import type { Host } from '../../../simulation/host.ts'
import { NetworkError } from '../../../simulation/network-error.ts'
import type { KubeletConfig } from '../config.ts'

type SigningRequest = KubeObject & { readonly spec: object; readonly status?: { readonly certificate?: string } }

const requests = {
  group: 'certificates.k8s.io',
  version: 'v1',
  kind: 'CertificateSigningRequest',
  plural: 'certificatesigningrequests',
  namespaced: false,
}
const pollMs = 5000

/** Resolves once an administrator has approved the request. */
export async function bootstrapServingCertificate(
  host: Host,
  { certDir, nodeName, nodeIp }: KubeletConfig,
  client: RestClient,
): Promise<string> {
  const path = `${certDir}/kubelet-server-current.pem`
  const stored = certificateBlocks(host.disk.readText(path) ?? '').join('\n')
  if ((readCertificate(stored)?.notAfterMs ?? 0) > host.clock.unixMs()) return stored
  const modulus = newModulus(`${nodeName} serving ${host.clock.unixMs()}`)
  const subject = namePartsOf({ commonName: `system:node:${nodeName}`, organizations: ['system:nodes'] })
  const request = makeRequest(modulus, subject, [
    { type: 'DNS', value: nodeName },
    { type: 'IP', value: nodeIp },
  ])
  const certificate = await untilIssued(host, client, {
    request: encodeBase64(toPem(request, 'CERTIFICATE REQUEST')),
    signerName: 'kubernetes.io/kubelet-serving',
    usages: ['digital signature', 'key encipherment', 'server auth'],
  })
  host.disk.write(path, certificate + privateKeyPem(modulus))
  host.fs.chmod(path, 0o600)
  return certificate
}

async function untilIssued(host: Host, client: RestClient, spec: object): Promise<string> {
  const object = {
    apiVersion: 'certificates.k8s.io/v1',
    kind: requests.kind,
    metadata: { name: '', generateName: 'csr-' },
    spec,
  }
  for (let name = ''; ; await host.clock.sleep(pollMs)) {
    try {
      name ||= (await client.create(requests, '', object)).metadata.name
      const { status } = await client.get<SigningRequest>(requests, '', name)
      if (status?.certificate) return decodeBase64(status.certificate) ?? ''
    } catch (error) {
      if (!(error instanceof NetworkError || isApiError(error))) throw error
      klog(
        host,
        'E',
        'certificate_manager.go:596',
        'Failed while requesting a signed certificate from the control plane',
        { err: error.message },
      )
      if (isApiError(error, 'NotFound')) name = ''
    }
  }
}
