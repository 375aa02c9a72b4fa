// Loadable kernel modules.
import type { KernelState } from '../../simulation/host.ts'

export const kernelRelease = '6.12.48-amd64'

/** Size in pages, then the modules that it needs. */
const modules: ReadonlyMap<string, readonly [number, ...string[]]> = new Map([
  ['br_netfilter', [9, 'bridge']],
  ['bridge', [95]],
  ['dummy', [3]],
  ['ip_set', [17]],
  ['ip_tables', [7]],
  ['ip_vs', [55, 'nf_conntrack']],
  ['ip_vs_lc', [3, 'ip_vs']],
  ['ip_vs_rr', [3, 'ip_vs']],
  ['ip_vs_sh', [3, 'ip_vs']],
  ['ip_vs_wlc', [3, 'ip_vs']],
  ['ip_vs_wrr', [3, 'ip_vs']],
  ['ipip', [5]],
  ['iptable_nat', [3, 'ip_tables', 'nf_nat']],
  ['nf_conntrack', [50]],
  ['nf_nat', [16, 'nf_conntrack']],
  ['nf_tables', [93]],
  ['overlay', [53]],
  ['sctp', [126]],
  ['veth', [10]],
  ['vxlan', [38]],
])

export function isKnownModule(name: string): boolean {
  return modules.has(name)
}

/** Loads a module after those it needs. False if there is no such module. */
export function loadModule(kernel: KernelState, name: string): boolean {
  const [pages, ...needed] = modules.get(name) ?? []
  for (const other of needed) loadModule(kernel, other)
  if (pages && !kernel.modules.includes(name)) kernel.modules = [name, ...kernel.modules]
  return pages !== undefined
}

export function usersOfModule(kernel: KernelState, name: string): string[] {
  return kernel.modules.filter((other) => modules.get(other)?.includes(name))
}

/** The text of /proc/modules. */
export function moduleTable(kernel: KernelState): string {
  const lines = kernel.modules.map((name) => {
    const users = usersOfModule(kernel, name)
    return `${name} ${(modules.get(name)?.[0] ?? 0) * 4096} ${users.length} ${users.map((one) => `${one},`).join('') || '-'} Live 0x0000000000000000\n`
  })
  return lines.join('')
}
