// The only SQL that is simulated: a SELECT of constants, as probes use it.
import type { Reply } from './server.ts'

/** `functions` are by their lowercase text, such as `version()`. `columnOf` names a column that has no alias. */
export function select(
  query: string,
  functions: ReadonlyMap<string, string>,
  columnOf: (expression: string) => string,
): Reply {
  const cells = (/^select\s+(.+)$/is.exec(query)?.[1] ?? '').split(',').map((item) => {
    const [, expression = '', alias] = /^\s*(.*?)(?:\s+as\s+(\w+))?\s*$/is.exec(item) ?? []
    const value = /^-?\d+$/.test(expression)
      ? expression
      : (/^'([^']*)'$/.exec(expression)?.[1] ?? functions.get(expression.toLowerCase()))
    return { column: alias ?? columnOf(expression), value }
  })
  if (cells.some(({ value }) => value === undefined))
    return {
      error: `ERROR: this SQL is not supported in this simulation. Supported: SELECT of constants and ${[...functions.keys()].join(', ')}`,
    }
  return { columns: cells.map(({ column }) => column), rows: [cells.map(({ value = '' }) => value)] }
}
