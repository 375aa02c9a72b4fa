// Looks for all mistakes of types in an expression, as cel-go does: what is wrong has any type, and the search goes on.
import type { ASTNode, TypeError as CelTypeError, ParseResult } from '@marcbachmann/cel-js'
import type { Checkable, Checker, Context } from './macro.ts'
import { nodesIn } from './syntax-tree.ts'

export type WrongType = {
  readonly error: CelTypeError
  /** What has no type because of it. */
  readonly node: ASTNode
  /** The `has()` that asks for the field, where it is one that is only asked for. */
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
        // The evaluator looks at the branches only when it likes the condition.
        if (node.op === '?:') for (const branch of node.args) checker.check(branch, context)
        return checker.getType('dyn')
      }
    }
  }
  const { type = 'dyn' } = program.check()
  return { type, wrong }
}

/** That a field is optional does not make it one that the type has: the evaluator lets any name pass. */
function checkOptionalField(checker: Checker, node: ASTNode & { readonly op: '.' | '.?' }, context: Context): void {
  const { checkedType: type } = node.args[0] as unknown as Checkable
  if (type?.kind === 'optional') checker.checkAccessOnType(node, context, type.valueType)
  else if (type !== undefined && node.op === '.?') checker.checkAccessOnType(node, context, type)
}
