// The rules that kube-proxy left in a kernel when it ended. A running kube-proxy writes its own again.

import type { ServicePortRule } from '../../apis/discovery/service-rules.ts'
import { iptablesBackend } from '../../node/kube-proxy/iptables-backend.ts'
import { ipvsBackend } from '../../node/kube-proxy/ipvs-backend.ts'
import { nftablesBackend } from '../../node/kube-proxy/nftables-backend.ts'
import { type ProxyConfig, RuleWriter } from '../../node/kube-proxy/rule-writer.ts'
import type { Machine } from '../../simulation/machine.ts'

type SavedRule = Omit<ServicePortRule, 'targets'> & { readonly targets: ReturnType<ServicePortRule['targets']> }

export type ServiceRules = {
  readonly config: ProxyConfig
  readonly services: readonly (readonly [key: string, rules: readonly SavedRule[]])[]
}

/** `isNeeded` saves the rules of a running kube-proxy too. */
export function captureServiceRules({ stack }: Machine, isNeeded: boolean): ServiceRules | undefined {
  const writer = stack.netfilter.deferred
  if (!(writer instanceof RuleWriter) || (writer.host?.alive && !isNeeded)) return undefined
  return {
    config: writer.config,
    services: [...writer.rules].map(([key, rules]) => [key, rules.map((one) => ({ ...one, targets: one.targets() }))]),
  }
}

export function restoreServiceRules({ stack }: Machine, { config, services }: ServiceRules): void {
  const backend =
    config.mode === 'ipvs'
      ? ipvsBackend(stack, config, config.ipvs?.scheduler || 'rr')
      : (config.mode === 'nftables' ? nftablesBackend : iptablesBackend)(stack, config)
  const writer = new RuleWriter(backend, config)
  stack.netfilter.deferred = writer
  for (const [key, rules] of services)
    writer.replace(
      key,
      rules.map((one) => ({ ...one, targets: () => one.targets })),
    )
}
