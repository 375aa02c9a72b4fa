// Handles the flags that a component has upstream but does not implement here, and --help and --version.
import { releaseOf } from '../apimachinery/release.ts'
import { flagTable } from '../lib/flags/flag-table.ts'
import { type Flags, type FlagTable, parseLine, unsupportedFlags } from '../lib/flags/pflag.ts'
import type { Host } from '../simulation/host.ts'
import { featureGateError } from './feature-gates.ts'
import { klog } from './klog.ts'
import { UsageError } from './run.ts'

/** Lists are in the notation of `flagTable`. */
export type FlagCatalog = {
  /** Tuning and diagnostics that change no object or response. Accepted with a warning. */
  readonly harmless: string
  /** Rejected unless set to the default. */
  readonly unsupported: string
  /** The feature behind an unsupported flag. */
  readonly features?: Readonly<Record<string, string>>
  readonly help?: Readonly<Record<string, string>>
}

export type ComponentFlags = {
  readonly name: string
  readonly implemented: FlagTable
  readonly catalog: () => Promise<{ readonly catalog: FlagCatalog }>
  /** Defaults to a klog warning. */
  readonly warn?: (message: string) => void
}

export async function parseWithCatalog(host: Host, spec: ComponentFlags): Promise<Flags> {
  const { name, implemented, warn = (message) => klog(host, 'W', 'flags.go:64', message) } = spec
  const { catalog } = await host.load(spec.catalog)
  const harmless = flagTable(catalog.harmless)
  const table = {
    ...flagTable(catalog.unsupported, { unsupported: true }),
    ...harmless,
    ...flagTable('h|help:bool version:bool'),
    ...implemented,
  }
  const words = host.args.map((word) => word.replace(/^--[^=]+/, (flag) => flag.replaceAll('_', '-')))
  const { flags, args } = parseLine(words, table, (message) => new UsageError(message), { singleDash: true })
  if (flags.bool('help') || flags.bool('version')) {
    host.stdio.stdout(flags.bool('help') ? usage(spec, catalog) : `Kubernetes ${releaseOf(host.disk, name)}\n`)
    host.exit(0)
  }
  if (args.some((arg) => arg !== ''))
    throw new UsageError(
      `"${name}" does not take any arguments, got [${args.map((arg) => JSON.stringify(arg)).join(' ')}]`,
    )
  for (const flag of unsupportedFlags(table, flags)) {
    if (flag === 'feature-gates' && name !== 'etcd' && holdsAlready(flags.string(flag))) continue
    const feature = catalog.features?.[flag]
    if (feature) throw new UsageError(`--${flag}: ${feature} is not supported in this simulation`)
    throw new UsageError(`--${flag} is not supported in this simulation`)
  }
  for (const flag of Object.keys(harmless)) if (flags.has(flag)) warn(`Flag --${flag} has no effect in this simulation`)
  return flags
}

function holdsAlready(gates: string): boolean {
  const settings = gates.split(',').map((pair) => pair.trim().split('=') as [string, string])
  return featureGateError(settings) === undefined
}

function usage({ name, implemented }: ComponentFlags, { harmless, help = {} }: FlagCatalog): string {
  const lines = (table: FlagTable): string =>
    Object.entries(table)
      .map(([flag, { type, value }]) => {
        const parts = [
          type !== 'bool' && (type === 'list' ? 'strings' : type),
          help[flag],
          value && `(default ${value})`,
        ]
        return `      --${flag} ${parts.filter(Boolean).join('   ')}\n`
      })
      .sort()
      .join('')
  return `Usage:\n  ${name} [flags]\n\nFlags:\n${lines(implemented)}\nAccepted without effect in this simulation:\n${lines(flagTable(harmless))}`
}
