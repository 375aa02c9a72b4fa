// TLS bootstrapping: the kubelet trades a bootstrap token for its own client certificate and kubeconfig.
// Like pkg/kubelet/certificate/bootstrap. Unlike Kubernetes, static pods wait until it is done.
import { encodeBase64 } from '#workers/apimachinery/base64.ts'
import { loadKubeconfig } from '#workers/client-go/kubeconfig.ts'
import { RestClient } from '#workers/client-go/rest-client.ts'
import { klog } from '#workers/component-base/klog.ts'
import { failConfig } from '#workers/component-base/run.ts'
import type { Host } from '#workers/simulation/host.ts'
import type { KubeletConfig } from '../config.ts'
import { requestCertificate } from './request-certificate.ts'

export async function bootstrapClientCertificate(
  host: Host,
  config: KubeletConfig,
  bootstrapPath: string,
): Promise<void> {
  const { nodeName, certDir, kubeconfig } = config
  const bootstrap = await loadKubeconfig(host, bootstrapPath).catch((error: Error) =>
    failConfig(`failed to run Kubelet: unable to load bootstrap kubeconfig: ${error.message}`),
  )
  klog(
    host,
    'I',
    'bootstrap.go:101',
    'Use the bootstrap credentials to request a cert, and set kubeconfig to point to the certificate dir',
  )
  const path = `${certDir}/kubelet-client-current.pem`
  const client = new RestClient(host, { ...bootstrap, userAgent: 'kubelet', timeoutMs: 10_000 })
  await requestCertificate(host, client, {
    nodeName,
    path,
    names: [],
    signer: 'kube-apiserver-client-kubelet',
    usage: 'client auth',
  })
  const ca = bootstrap.handshake?.authorities
  host.disk.write(
    kubeconfig,
    `apiVersion: v1
clusters:
- cluster:
    ${ca ? `certificate-authority-data: ${encodeBase64(ca)}` : 'insecure-skip-tls-verify: true'}
    server: https://${bootstrap.server}
  name: default-cluster
contexts:
- context:
    cluster: default-cluster
    namespace: default
    user: default-auth
  name: default-context
current-context: default-context
kind: Config
users:
- name: default-auth
  user:
    client-certificate: ${path}
    client-key: ${path}
`,
  )
  host.fs.chmod(kubeconfig, 0o600)
  await host.disk.sync()
}
