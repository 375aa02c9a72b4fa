import type { FlagTable } from './pflag.ts'

/** One help line for each supported flag. */
export function flagUsage(table: FlagTable): string {
  return Object.entries(table)
    .filter(([, { unsupported }]) => !unsupported)
    .map(([name, { short, type, value }]) => {
      const operand = type === 'bool' ? '' : ` ${type === 'list' || type === 'array' ? 'strings' : type}`
      return `  ${short ? `-${short},` : '   '} --${name}${operand}${value && value !== 'false' ? ` (default ${value})` : ''}\n`
    })
    .join('')
}
