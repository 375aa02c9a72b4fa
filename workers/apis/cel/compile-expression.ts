// Compiles an expression, or returns an error in cel-go's wording.
import type { ASTNode, Environment, ParseError, ParseResult } from '@marcbachmann/cel-js'
import { describeMistakes, describeSyntaxError, placeOf, typeMistakesOf } from './compile-error.ts'
import { literalMistakes, preparationError, wrongKey } from './literal-mistakes.ts'
import { parseExpression } from './parse-expression.ts'
import type { Mistake } from './syntax-error.ts'
import { nodesIn } from './syntax-tree.ts'
import { checkTypes } from './type-check.ts'

export type CompiledExpression =
  /** `cannotRun` is set if the expression type-checks, but has a constant that cannot be converted or compiled. */
  | { readonly program: ParseResult; readonly type: string; readonly cannotRun: string | undefined }
  | { readonly error: string }

/** `binds` enables `cel.bind(x, value, expression)`, which Kubernetes allows only in device selectors. */
export function compileExpression(environment: Environment, expression: string, binds = false): CompiledExpression {
  let program: ParseResult
  try {
    program = parseExpression(environment, expression)
  } catch (error) {
    return { error: describeSyntaxError(expression, error as ParseError) }
  }
  const { type, wrong } = checkTypes(program)
  const wrongTypes = [
    ...wrong.flatMap((one) => typeMistakesOf(expression, one)),
    ...nodesIn(program.ast).flatMap(wrongKey),
    ...(binds ? [] : nodesIn(program.ast).flatMap(bindingMistakes)),
  ]
  const mistakes = wrongTypes.length > 0 ? wrongTypes : literalMistakes(program.ast)
  if (mistakes.length > 0) return { error: describeMistakes(expression, mistakes) }
  return { program, type, cannotRun: preparationError(program.ast) }
}

function bindingMistakes(node: ASTNode): readonly Mistake[] {
  if (node.op !== 'rcall' || node.args[0] !== 'bind') return []
  const [name, receiver, values] = node.args
  if (receiver.op !== 'id' || receiver.args !== 'cel') return []
  const [variable] = values
  const uses = variable?.op === 'id' ? values.flatMap(nodesIn).filter((one) => one.args === variable.args) : []
  const undeclared = (what: unknown, offset: number) => ({
    message: `undeclared reference to '${what}' (in container '')`,
    offset,
  })
  return [
    undeclared('cel', receiver.start),
    undeclared(name, placeOf(node)),
    ...uses.map((one) => undeclared(one.args, one.start)),
  ]
}
