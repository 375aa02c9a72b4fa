// MetalLB's address pools.
import { notSupported } from '../../apimachinery/not-supported.ts'
import type { KubeObject } from '../../apimachinery/object.ts'
import type { Resource } from '../../apimachinery/resource.ts'
import { ipv4Range, ipv4ToNumber } from '../../lib/ip.ts'
import type { Host } from '../../simulation/host.ts'

export const metalLbResource = (plural: string): Resource => ({
  group: 'metallb.io',
  version: 'v1beta1',
  plural,
  namespaced: true,
})

export type Pool = KubeObject & {
  readonly spec?: {
    readonly addresses?: readonly string[]
    readonly autoAssign?: boolean
    readonly avoidBuggyIPs?: boolean
    readonly serviceAllocation?: unknown
  }
}

type Range = readonly [first: number, last: number]

/** Of a CIDR or `first-last`. */
function parseRange(text: string): Range | undefined {
  const cidr = ipv4Range(`${text}`)
  if (cidr) return [cidr.base, cidr.base + cidr.size - 1]
  const [first = Number.NaN, last = Number.NaN] = `${text}`.split('-').map((part) => ipv4ToNumber(part.trim()))
  return first <= last ? [first, last] : undefined
}

const addressesOf = ({ spec }: Pool): readonly string[] => (Array.isArray(spec?.addresses) ? spec.addresses : [])

export function rangesOf(pool: Pool): Range[] {
  return addressesOf(pool).flatMap((text) => {
    const range = parseRange(text)
    return range ? [range] : []
  })
}

export function poolWith(pools: readonly Pool[], address: string): Pool | undefined {
  const number = ipv4ToNumber(address)
  return pools.find((pool) => rangesOf(pool).some(([first, last]) => number >= first && number <= last))
}

export function problemOf(pool: Pool, others: readonly Pool[]): string | undefined {
  const { name } = pool.metadata
  if (addressesOf(pool).length === 0) return `parsing address pool ${name}: pool has no prefixes defined`
  if (pool.spec?.serviceAllocation) return notSupported(`parsing address pool ${name}: serviceAllocation`)
  const taken = others.filter(({ metadata }) => metadata.name !== name).flatMap(rangesOf)
  for (const text of addressesOf(pool)) {
    const range = parseRange(text)
    if (!range)
      return `parsing address pool ${name}: invalid CIDR "${text}" in pool "${name}": expected an IPv4 CIDR or range`
    if (taken.some(([first, last]) => first <= range[1] && range[0] <= last))
      return `CIDR "${text}" in pool "${name}" overlaps with an already defined CIDR`
  }
  return undefined
}

export function ownNamespace({ fs, env }: Host): string {
  return (
    env['METALLB_NAMESPACE'] ??
    fs.tryRead('/var/run/secrets/kubernetes.io/serviceaccount/namespace') ??
    'metallb-system'
  )
}

export function log(host: Host, level: 'info' | 'error', fields: Readonly<Record<string, string>>): void {
  host.stdio.stdout(`${JSON.stringify({ ...fields, level, ts: host.clock.timestamp() })}\n`)
}

export const logError = (host: Host, error: string): void => log(host, 'error', { error })
