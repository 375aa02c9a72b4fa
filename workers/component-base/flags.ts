// Parses a component's command line. An upstream flag that is not implemented is reported as having no effect.
import { notSupported } from '../apimachinery/not-supported.ts'
import { type Flags, type FlagTable, parseLine, unsupportedFlags } from '../lib/flags/pflag.ts'
import type { Host } from '../simulation/host.ts'
import type { ComponentFlags } from './flag-catalog.ts'
import { failConfig, UsageError } from './run.ts'

export async function parseComponentFlags(host: Host, spec: ComponentFlags): Promise<Flags> {
  const flags = tryParse(host.args, spec.implemented)
  if (flags) return flags
  const { parseWithCatalog } = await host.load(() => import('./flag-catalog.ts'))
  return parseWithCatalog(host, spec)
}

/** The flags that kubeadm writes are all implemented, so a booting cluster loads no catalog. */
function tryParse(words: readonly string[], table: FlagTable): Flags | undefined {
  try {
    const { flags, args } = parseLine(words, table, (message) => new UsageError(message), { singleDash: true })
    return args.length === 0 && unsupportedFlags(table, flags).length === 0 ? flags : undefined
  } catch (error) {
    if (error instanceof UsageError) return undefined
    throw error
  }
}

/** The error of binding to an address that the process does not have. */
export function bindError(host: Host, address: string, port: number): string | undefined {
  if ([host.address, '', '0.0.0.0', '::', '[::]', '[::1]', 'localhost'].includes(address) || address.startsWith('127.'))
    return undefined
  return `listen tcp ${address}:${port}: bind: cannot assign requested address`
}

/** Validates --bind-address and returns --secure-port. */
export function securePortOf(host: Host, flags: Flags): number {
  const [address, port] = [flags.string('bind-address'), flags.int('secure-port')]
  if (port < 0 || port > 65_535) failConfig(`--secure-port ${port} must be between 0 and 65535, inclusive`)
  const error = bindError(host, address, port)
  return error ? failConfig(`failed to create listener: failed to listen on ${address}:${port}: ${error}`) : port
}

/** A loop with a shorter period would stall virtual time. */
export function checkPeriod(name: string, periodMs: number): number {
  return periodMs >= 100 ? periodMs : failConfig(notSupported(`${name} below 100ms`))
}
