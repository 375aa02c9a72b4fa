// Types for the undeclared internals that the evaluator passes to a macro.
import type { ASTNode } from '@marcbachmann/cel-js'

export type Type = {
  readonly name: string
  readonly kind: string
  readonly keyType: Type
  readonly valueType: Type
  readonly isDynOrBool: () => boolean
}
export type Context = {
  readonly forkWithVariable: (name: string, type: Type) => Context
  readonly reuse: (around: Context) => Context
  readonly setIterValue: (value: unknown, evaluator: Evaluator) => Context
}
export type Checker = {
  readonly check: (node: ASTNode, context: Context) => Type
  /** Returns the type of a field. Throws if there is no such field. */
  readonly checkAccessOnType: (node: ASTNode, context: Context, type: Type) => Type
  readonly getType: (name: string) => Type
  readonly registry: {
    readonly getListType: (item: Type) => Type
    readonly getMapType: (key: Type, value: Type) => Type
    readonly getOptionalType: (value: Type) => Type
  }
}
export type Evaluator = { readonly run: (node: ASTNode, context: Context) => unknown }
export type Call = { readonly receiver: ASTNode; readonly args: readonly [ASTNode, ASTNode, ...ASTNode[]] }

/** The undeclared members of the evaluator's nodes. */
export type Checkable = {
  check: (checker: Checker, node: ASTNode, context: Context) => Type
  readonly checkedType?: Type
}
