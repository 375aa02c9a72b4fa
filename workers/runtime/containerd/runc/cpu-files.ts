// The files of a cgroup's CPU controller.
import type { ContainerConfig } from '#workers/protocols/cri.ts'
import type { CpuAccount } from './cpu-account.ts'

/** The kubelet makes 100m into 102 shares, and runc maps the shares 2 to 262,144 onto the weights 1 to 10,000, which gives 4. */
export function cpuWeight({ cpuRequestMillis = 0 }: ContainerConfig, pod: string): number {
  const shares = Math.min(Math.max(2, Math.floor((cpuRequestMillis * 1024) / 1000)), 262_144)
  return pod ? 1 + Math.floor(((shares - 2) * 9999) / 262_142) : 100
}

/** Unlike Linux: no time is spent in the kernel. */
export function cpuFiles(account: CpuAccount, nowMs: number): Record<string, string | number> {
  const { usedMs, periods, throttledPeriods, throttledMs } = account.stat(nowMs)
  const stat = {
    usage_usec: usedMs * 1000,
    user_usec: usedMs * 1000,
    system_usec: 0,
    nr_periods: periods,
    nr_throttled: throttledPeriods,
    throttled_usec: throttledMs * 1000,
  }
  return {
    'cpu.max': `${Number.isFinite(account.limitMillis) ? account.limitMillis * 100 : 'max'} 100000`,
    'cpu.weight': account.weight,
    'cpu.stat': Object.entries(stat)
      .map(([name, value]) => `${name} ${Math.round(value)}`)
      .join('\n'),
  }
}
