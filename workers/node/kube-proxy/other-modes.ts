// The proxy modes other than iptables.
import { releaseOf } from '../../apimachinery/release.ts'
import { parseRelease } from '../../apimachinery/release-history.ts'
import { klog } from '../../component-base/klog.ts'
import { failConfig } from '../../component-base/run.ts'
import { loadModule } from '../../os/kernel/modules.ts'
import { schedulers } from '../../os/net/ipvs.ts'
import type { Host } from '../../simulation/host.ts'
import { reportNoEffect } from '../../simulation/unsupported.ts'
import { ipvsBackend } from './ipvs-backend.ts'
import { nftablesBackend } from './nftables-backend.ts'
import type { Backend, ProxyConfig } from './rule-writer.ts'

const otherSchedulers = ['dh', 'fo', 'lblc', 'lblcr', 'mh', 'nq', 'ovf', 'sed', 'twos']
const ipvsDeprecation =
  "The ipvs proxier has been deprecated and will be disabled by default in Kubernetes 1.40 and removed in Kubernetes 1.43. Migrate to the 'nftables' proxier instead."

export function backendFor(host: Host, mode: string, config: ProxyConfig): Backend {
  const { kernel } = host
  if (mode === 'nftables') {
    loadModule(kernel.state, 'nf_tables')
    return nftablesBackend(kernel.stack, config)
  }
  if (mode !== 'ipvs') {
    const note = mode === 'userspace' ? ' (the userspace mode was removed in Kubernetes 1.26)' : ''
    return failConfig(
      `failed validate: KubeProxyConfiguration.Mode.ProxyMode: Invalid value: ${JSON.stringify(mode)}: must be iptables, ipvs, nftables or blank (blank means the best-available proxy [currently iptables])${note}`,
    )
  }
  const wanted = config.ipvs?.scheduler || 'rr'
  const scheduler = schedulers.includes(wanted) ? wanted : 'rr'
  if (scheduler !== wanted) {
    if (!otherSchedulers.includes(wanted))
      failConfig(`can't use the IPVS proxier: no scheduler ${JSON.stringify(wanted)}`)
    reportNoEffect(host, `The IPVS scheduler ${wanted}`, (text) =>
      klog(host, 'W', 'proxier.go:381', `${text}: using rr`),
    )
  }
  if ((parseRelease(releaseOf(host.disk, 'kube-proxy'))?.minor ?? 0) >= 35)
    klog(host, 'E', 'server_linux.go:196', ipvsDeprecation, {})
  loadModule(kernel.state, `ip_vs_${scheduler}`)
  return ipvsBackend(kernel.stack, config, scheduler)
}
