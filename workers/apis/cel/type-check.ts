// Collects all type errors in an expression. As in cel-go, an invalid node gets the type `dyn` and checking continues.
import type { ASTNode, TypeError as CelTypeError, ParseResult } from '@marcbachmann/cel-js'
import type { Checkable, Checker, Context } from './macro.ts'
import { nodesIn } from './syntax-tree.ts'

export type WrongType = {
  readonly error: CelTypeError
  /** The node that failed to type-check. */
  readonly node: ASTNode
  /** The enclosing `has()`, if the node is its argument. */
  readonly askedBy: ASTNode | undefined
}
export type CheckedTypes = { readonly type: string; readonly wrong: readonly WrongType[] }

export function checkTypes(program: ParseResult): CheckedTypes {
  const wrong: WrongType[] = []
  const askedFor = new Map<ASTNode, ASTNode>()
  for (const node of nodesIn(program.ast)) {
    const field = node.op === 'call' && node.args[0] === 'has' ? node.args[1][0] : undefined
    if (field !== undefined) askedFor.set(field, node)
    const checkable = node as unknown as Checkable
    const check = checkable.check.bind(node)
    checkable.check = (checker, self, context) => {
      try {
        const type = check(checker, self, context)
        if (field !== undefined) checker.check(field, context)
        if (node.op === '.?' || node.op === '.') checkOptionalField(checker, node, context)
        return type
      } catch (error) {
        wrong.push({ error: error as CelTypeError, node, askedBy: askedFor.get(node) })
        // The evaluator checks the branches only if the condition is valid.
        if (node.op === '?:') for (const branch of node.args) checker.check(branch, context)
        return checker.getType('dyn')
      }
    }
  }
  const { type = 'dyn' } = program.check()
  return { type, wrong }
}

/** An optional selection must still name an existing field, but the evaluator accepts any name. */
function checkOptionalField(checker: Checker, node: ASTNode & { readonly op: '.' | '.?' }, context: Context): void {
  const { checkedType: type } = node.args[0] as unknown as Checkable
  if (type?.kind === 'optional') checker.checkAccessOnType(node, context, type.valueType)
  else if (type !== undefined && node.op === '.?') checker.checkAccessOnType(node, context, type)
}
