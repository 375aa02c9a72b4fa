// The proxy modes other than iptables.
import { failConfig } from '../../component-base/run.ts'
import { loadModule } from '../../os/kernel/modules.ts'
import { schedulers } from '../../os/net/ipvs.ts'
import type { Host } from '../../simulation/host.ts'
import { ipvsBackend } from './ipvs-backend.ts'
import { nftablesBackend } from './nftables-backend.ts'
import type { Backend, ProxyConfig } from './rule-writer.ts'

export function backendFor({ kernel }: Host, mode: string, config: ProxyConfig): Backend {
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
  const scheduler = config.ipvs?.scheduler || 'rr'
  if (!schedulers.includes(scheduler))
    failConfig(
      `the IPVS scheduler ${JSON.stringify(scheduler)} is not supported in this simulation: use ${schedulers.join(', ')}`,
    )
  loadModule(kernel.state, `ip_vs_${scheduler}`)
  return ipvsBackend(kernel.stack, config, scheduler)
}
