// yq's @csv and @tsv. Fields are quoted like Go's encoding/csv.
import { isMap, isScalar, isSeq, type Node } from 'yaml'
import { ToolError } from '../tool-error.ts'
import { childrenOf, stringNode, tagOf, textOf, valuesOf } from './yq-nodes.ts'

const needsScalars = 'csv encoding only works for arrays of scalars (string/numbers/booleans)'
const needsMaps =
  'csv object encoding only works for arrays of flat objects (string key => string/numbers/boolean value)'

export function toCsv(node: Node, separator: string): string {
  if (isScalar(node)) return textOf(node)
  if (!isSeq(node)) throw new ToolError(`csv encoding only works for arrays, got: ${tagOf(node)}`)
  const field = (value: Node): string => {
    const text = textOf(value)
    return text.includes(separator) || /^\s|["\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text
  }
  return rowsOf(valuesOf(node))
    .map((row) => requireAll(row, isScalar, needsScalars).map(field).join(separator))
    .join('\n')
}

/** The first item decides the shape. If it is a map, its keys are the header. */
function rowsOf(items: Node[]): Node[][] {
  const [first] = items
  if (isSeq(first)) return requireAll(items, isSeq, needsScalars).map(valuesOf)
  if (!isMap(first)) return [items]
  const keys = childrenOf(first).map(([key]) => key)
  const records = requireAll(items, isMap, needsMaps).map((item) => new Map(childrenOf(item)))
  return [
    keys.map((key) => stringNode(`${key}`)),
    ...records.map((record) => keys.map((key) => record.get(key) ?? stringNode(''))),
  ]
}

function requireAll(nodes: Node[], isValid: (node: Node) => boolean, message: string): Node[] {
  for (const [index, node] of nodes.entries())
    if (!isValid(node)) throw new ToolError(`${message}, child[${index}] is a ${tagOf(node)}`)
  return nodes
}
