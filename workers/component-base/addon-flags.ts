// The command line of an add-on that has no flag catalog.

import { flagTable } from '../lib/flags/flag-table.ts'
import { parseLine, unsupportedFlags } from '../lib/flags/pflag.ts'
import type { Host, Program } from '../simulation/host.ts'
import { reportNoEffect } from '../simulation/unsupported.ts'
import { skipError } from './skip-flag.ts'

/** In the notation of `flagTable`. `harmless` flags are not reported, because the add-on's own manifests set them. */
export type AddonFlags = { readonly implemented?: string; readonly harmless?: string; readonly unsupported?: string }

/** Returns the flags that were given. An unknown one ends the program, and an unsupported one is skipped and reported. */
export function addonFlags(
  host: Host,
  { implemented = '', harmless = '', unsupported = '' }: AddonFlags,
): Readonly<Record<string, string>> {
  const fail = (message: string): never => {
    host.stdio.error(`Error: ${message}\n`)
    return host.exit(1)
  }
  const table = { ...flagTable(unsupported, { unsupported: true }), ...flagTable(`${harmless} ${implemented}`) }
  const { flags } = parseLine(host.args, table, fail, { singleDash: true })
  const given = Object.fromEntries(flags.given())
  for (const name of unsupportedFlags(table, flags)) {
    const error = skipError(host, name, given[name] ?? '')
    if (error) fail(error)
    reportNoEffect(host, `Flag --${name}`)
  }
  return given
}

/** Checks the command line before the program starts. */
export function withFlags(flags: AddonFlags, program: Program): Program {
  return async (host) => {
    addonFlags(host, flags)
    return program(host)
  }
}
