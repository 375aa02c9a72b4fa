// Renews the kubelet's client certificate before it expires. Like client-go/util/certificate.
import { formatTime } from '#workers/apimachinery/time.ts'
import type { ClientConfig } from '#workers/client-go/kubeconfig.ts'
import type { RestClient } from '#workers/client-go/rest-client.ts'
import { klog } from '#workers/component-base/klog.ts'
import { readCertificate } from '#workers/lib/x509/certificate.ts'
import type { Host } from '#workers/simulation/host.ts'
import type { KubeletConfig } from '../config.ts'
import { requestCertificate } from './request-certificate.ts'

const checkMs = 60_000

/** Rotates after 70 to 90 percent of each certificate's lifetime, and gives the new one to `clients`. */
export async function rotateClientCertificate(
  host: Host,
  { nodeName, certDir }: KubeletConfig,
  { identity }: ClientConfig,
  requester: RestClient,
  clients: readonly RestClient[],
): Promise<void> {
  const { clock, random } = host
  let certificate = readCertificate(identity['x-client-cert'] ?? '')
  while (certificate) {
    const { notBeforeMs, notAfterMs } = certificate
    const deadlineMs = notBeforeMs + Math.floor(((notAfterMs - notBeforeMs) * (70 + random.below(21))) / 100)
    klog(host, 'I', 'certificate_manager.go:715', 'Certificate rotation deadline determined', {
      expiration: formatTime(notAfterMs),
      deadline: formatTime(deadlineMs),
    })
    // In steps, because the machine's clock can be set. The first step also keeps a very short lifetime from causing a busy loop.
    do await clock.sleep(Math.min(checkMs, Math.max(1000, deadlineMs - clock.unixMs())))
    while (clock.unixMs() < deadlineMs)
    const renewed = await requestCertificate(host, requester, {
      nodeName,
      path: `${certDir}/kubelet-client-current.pem`,
      names: [],
      signer: 'kube-apiserver-client-kubelet',
      usage: 'client auth',
    })
    for (const client of clients) client.setIdentity({ 'x-client-cert': renewed.trim() })
    certificate = readCertificate(renewed)
  }
}
