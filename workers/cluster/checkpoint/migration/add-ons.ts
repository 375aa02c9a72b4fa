// The add-ons of release 0.1.0, whose configuration left out what they now need.
import type { PodSandboxConfig } from '#workers/protocols/cri.ts'

const corefileWithoutForward =
  /^(\.:53 \{\n {4}errors\n[\s\S]* {7}ttl 30\n {4}\}\n)( {4}cache 30\n {4}loop\n {4}reload\n {4}loadbalance\n\}\n)$/

/** There was no upstream server to forward to. */
export function migrateCorefile(text: string): string {
  return text.includes('forward') ? text : text.replace(corefileWithoutForward, '$1    forward . /etc/resolv.conf\n$2')
}

/** Nodes had no resolver, so a sandbox with their DNS settings has none. Takes any object, and changes only such a one. */
export function migrateSandbox(config: object): object {
  const { dns, hostNetwork } = config as Partial<PodSandboxConfig>
  const hasNoResolver = hostNetwork !== undefined && Array.isArray(dns?.servers) && dns.servers.length === 0
  return hasNoResolver ? { ...config, dns: { ...dns, servers: ['8.8.8.8'] } } : config
}

/** metrics-server did not verify kubelets. Takes any object, and changes only a container with that image. */
export function migrateMetricsServer(container: object): object {
  const { image, args = [] } = container as { readonly image?: unknown; readonly args?: unknown }
  if (typeof image !== 'string' || !image.includes('/metrics-server:') || !Array.isArray(args)) return container
  // A container's status names the image too.
  if ('imageID' in container) return container
  const isCurrent = args.some((arg) =>
    /^--(cert-dir|kubelet-insecure-tls|kubelet-certificate-authority)/.test(`${arg}`),
  )
  return isCurrent ? container : { ...container, args: [...args, '--kubelet-insecure-tls'] }
}
