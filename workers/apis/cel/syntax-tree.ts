// Traverses the syntax tree of an expression.
import type { ASTNode } from '@marcbachmann/cel-js'

/** The node and its descendants, in source order. */
export function nodesIn(node: ASTNode): readonly ASTNode[] {
  return [node, ...childrenOf(node.args).flatMap(nodesIn)]
}

export function childrenOf(value: unknown): readonly ASTNode[] {
  if (Array.isArray(value)) return value.flatMap(childrenOf)
  return typeof value === 'object' && value !== null && 'op' in value ? [value as ASTNode] : []
}
