import type { FlagSpec, FlagTable, FlagType } from './pflag.ts'

/**
 * Builds a flag table from entries of the form `[short|]name[:type][=default]`. The type defaults to `string`.
 *
 * @example flagTable('o|output secure-port:int=6443 dry-run:bool')
 */
export function flagTable(entries: string, shared?: Partial<FlagSpec>): FlagTable {
  const table: Record<string, FlagSpec> = {}
  for (const [, short, name = '', type = 'string', value] of entries.matchAll(
    /(?:(\w)\|)?([\w-]+)(?::(\w+))?(?:=(\S*))?/g,
  ))
    table[name] = {
      type: type as FlagType,
      value: value ?? (type === 'bool' ? 'false' : ''),
      ...(short && { short }),
      ...shared,
    }
  return table
}
