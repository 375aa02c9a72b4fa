// The `kubeconfig` phase. Like cmd/kubeadm/app/phases/kubeconfig.
import { encodeBase64 } from '#workers/apimachinery/base64.ts'
import type { KeyPair } from '#workers/lib/x509/issue.ts'
import type { Subject } from '#workers/lib/x509/types.ts'
import { fail } from '../kubeadm-error.ts'
import { baseUsages, issue, loadCertificate } from './certs.ts'
import type { KubeadmConfig, PhaseContext } from './context.ts'

export const kubeconfigNames = ['admin', 'super-admin', 'kubelet', 'controller-manager', 'scheduler'] as const
type KubeconfigName = (typeof kubeconfigNames)[number]

export function kubeconfigSubject(name: KubeconfigName, { nodeName }: KubeadmConfig): Subject {
  if (name === 'admin') return { commonName: 'kubernetes-admin', organizations: ['kubeadm:cluster-admins'] }
  if (name === 'super-admin') return { commonName: 'kubernetes-super-admin', organizations: ['system:masters'] }
  if (name === 'kubelet') return { commonName: `system:node:${nodeName}`, organizations: ['system:nodes'] }
  return { commonName: `system:kube-${name}`, organizations: [] }
}

export function ensureKubeconfig(
  context: PhaseContext,
  name: KubeconfigName,
  subject = kubeconfigSubject(name, context.config),
): void {
  const { config, files, print } = context
  const path = `${config.kubeconfigDir}/${name}.conf`
  const existing = files.get(path)
  if (existing !== undefined) {
    const ca = /certificate-authority-data: (\S+)/.exec(existing)?.[1]
    if (ca && ca !== encodeBase64(loadCertificate(context, 'ca').pem))
      fail(`a kubeconfig file "${path}" exists already but has got the wrong CA cert`)
    return print(`[kubeconfig] Using existing kubeconfig file: "${path}"`)
  }
  // Components use the API server on their own machine.
  const server = name.endsWith('admin') ? config.controlPlaneEndpoint : `${config.advertiseAddress}:${config.bindPort}`
  files.set(
    path,
    kubeconfigText(
      loadCertificate(context, 'ca').pem,
      server,
      subject.commonName,
      embeddedCredentials(issueClient(context, subject)),
    ),
  )
  print(`[kubeconfig] Writing "${name}.conf" kubeconfig file`)
}

export function issueClient(context: PhaseContext, subject: Subject, validityMs?: number): KeyPair {
  return issue(context, subject.commonName, 'ca', { subject, usages: [...baseUsages, 'client auth'] }, validityMs)
}

export function embeddedCredentials({ certificate, key }: KeyPair): readonly string[] {
  return [`client-certificate-data: ${encodeBase64(certificate)}`, `client-key-data: ${encodeBase64(key)}`]
}

export function kubeconfigText(
  caCertificate: string,
  server: string,
  user: string,
  credentials: readonly string[],
): string {
  const scalar = (text: string) => (/^[a-z][\w:.@-]*\w$/i.test(text) ? text : JSON.stringify(text))
  const contextName = scalar(`${user}@kubernetes`)
  return `apiVersion: v1
clusters:
- cluster:
    certificate-authority-data: ${encodeBase64(caCertificate)}
    server: https://${server}
  name: kubernetes
contexts:
- context:
    cluster: kubernetes
    user: ${scalar(user)}
  name: ${contextName}
current-context: ${contextName}
kind: Config
users:
- name: ${scalar(user)}
  user:
    ${credentials.join('\n    ')}
`
}
