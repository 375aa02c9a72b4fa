// Handles the flags that a component has upstream but does not implement here, and --help and --version.

import { releaseOf } from '../apimachinery/release.ts'
import { flagTable } from '../lib/flags/flag-table.ts'
import { type Flags, type FlagTable, parseLine, unsupportedFlags } from '../lib/flags/pflag.ts'
import type { Host } from '../simulation/host.ts'
import { reportNoEffect } from '../simulation/unsupported.ts'
import { featureGateError, skippedGates } from './feature-gates.ts'
import { klog } from './klog.ts'
import { UsageError } from './run.ts'
import { skipError } from './skip-flag.ts'

/** Lists are in the notation of `flagTable`. */
export type FlagCatalog = {
  /** Tuning and diagnostics that change no object or response. Reported whenever they are given. */
  readonly harmless: string
  /** Skipped, and reported unless they are set to the default. */
  readonly unsupported: string
  /** The valid values of skipped flags. */
  readonly choices?: Readonly<Record<string, readonly string[]>>
  readonly help?: Readonly<Record<string, string>>
}

export type ComponentFlags = {
  readonly name: string
  readonly implemented: FlagTable
  readonly catalog: () => Promise<{ readonly catalog: FlagCatalog }>
  /** Defaults to a klog warning. */
  readonly warn?: (message: string) => void
}

/** kubeadm writes these for some releases, so they are not the user's settings. */
const setByKubeadm = /^(pod-infra-container-image|experimental-(initial-corrupt-check|watch-progress-notify-interval))$/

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
  const values = new Map(flags.given())
  const skipped = unsupportedFlags(table, flags).flatMap((flag) => {
    const value = values.get(flag) ?? ''
    // etcd has gates of its own.
    if (flag === 'feature-gates' && name !== 'etcd') return gatesWithoutEffect(value)
    const error = skipError(host, flag, value, catalog.choices?.[flag])
    if (error) throw new UsageError(error)
    return `Flag --${flag}`
  })
  for (const flag of Object.keys(harmless))
    if (flags.has(flag) && !setByKubeadm.test(flag)) skipped.push(`Flag --${flag}`)
  for (const feature of skipped) reportNoEffect(host, feature, warn)
  return flags
}

function gatesWithoutEffect(gates: string): string[] {
  const settings = gates
    .split(',')
    .filter((pair) => pair.trim() !== '')
    .map((pair) => pair.split('=').map((part) => part.trim()) as [string, string])
  const error = featureGateError(settings)
  if (error) throw new UsageError(`invalid argument "${gates}" for "--feature-gates" flag: ${error}`)
  return skippedGates(settings)
}

function usage({ name, implemented }: ComponentFlags, { harmless, unsupported, help = {} }: FlagCatalog): string {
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
  return `Usage:\n  ${name} [flags]\n\nFlags:\n${lines(implemented)}\nAccepted without effect in this simulation:\n${lines(flagTable(`${harmless} ${unsupported}`))}`
}
