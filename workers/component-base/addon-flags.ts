// The command line of an add-on that has no flag catalog.
import { flagTable } from '../lib/flags/flag-table.ts'
import { parseLine, unsupportedFlags } from '../lib/flags/pflag.ts'
import type { Host, Program } from '../simulation/host.ts'

/** In the notation of `flagTable`. */
export type AddonFlags = { readonly implemented?: string; readonly harmless?: string; readonly unsupported?: string }

/** Returns the flags that were given. An unknown or unsupported one ends the program. */
export function addonFlags(
  host: Host,
  { implemented = '', harmless = '', unsupported = '' }: AddonFlags,
): Readonly<Record<string, string>> {
  const fail = (message: string): never => {
    host.stdio.stderr(`Error: ${message}\n`)
    return host.exit(1)
  }
  const table = { ...flagTable(unsupported, { unsupported: true }), ...flagTable(`${harmless} ${implemented}`) }
  const { flags } = parseLine(host.args, table, fail, { singleDash: true })
  for (const name of unsupportedFlags(table, flags)) fail(`--${name} is not supported in this simulation`)
  return Object.fromEntries(flags.given())
}

/** Checks the command line before the program starts. */
export function withFlags(flags: AddonFlags, program: Program): Program {
  return async (host) => {
    addonFlags(host, flags)
    return program(host)
  }
}
