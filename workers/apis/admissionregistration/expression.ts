// Validates the syntax and types of CEL expressions in webhooks and policies. Like apiserver/pkg/admission/plugin/cel/compile.go.
import type { Environment } from '@marcbachmann/cel-js'
import { type FieldError, internalError, invalid } from '../../apimachinery/field-error.ts'
import { compileExpression } from '../cel/compile-expression.ts'
import { admissionEnvironment } from './expression-types.ts'

/** The variables available to an expression, besides the request and its objects. */
export type Scope = {
  readonly hasParams: boolean
  /** The types of the policy's variables. Undefined where variables are not allowed. */
  readonly variables?: Readonly<Record<string, string>>
}
/** The allowed result types, as cel-go names them. */
export type Result = 'bool' | 'string' | '[string null_type]' | 'anything'

/** The compilation errors of the expression at `path`. */
export function validateCompiles(expression: string, scope: Scope, result: Result, path: string): FieldError[] {
  const compiled = compileExpression(environmentFor(expression, scope), expression)
  if ('error' in compiled) return [invalid(path, expression, `compilation failed: ${compiled.error}`)]
  const problem = resultError(compiled.type, result)
  if (problem !== undefined) return [invalid(path, expression, problem)]
  const { cannotRun } = compiled
  return cannotRun === undefined ? [] : [internalError(path, `program instantiation failed: ${cannotRun}`)]
}

/** The type of a policy variable, or `dyn` if it does not compile. */
export function variableType(expression: string, scope: Scope): string {
  const compiled = compileExpression(environmentFor(expression, scope), expression)
  return 'type' in compiled ? (wholeNames[compiled.type] ?? compiled.type) : 'dyn'
}

/** Full names for the types that the checker abbreviates. */
const wholeNames: Readonly<Record<string, string>> = { list: 'list<dyn>', map: 'map<dyn, dyn>', null: 'dyn' }

/** A policy can have thousands of variables, so they are declared only for expressions that use them. */
function environmentFor(expression: string, { hasParams, variables }: Scope): Environment {
  return admissionEnvironment(hasParams, expression.includes('variables') ? variables : undefined)
}

/** A `dyn` result is rejected: `object.spec.hostNetwork` needs `== true`. */
function resultError(type: string, wanted: Result): string | undefined {
  const found = type === 'null' ? 'null_type' : (wholeNames[type] ?? type).replaceAll('<', '(').replaceAll('>', ')')
  if (wanted === 'anything' || found === wanted) return undefined
  if (wanted === 'bool' || wanted === 'string') return `must evaluate to ${wanted} but got ${found}`
  return found === 'string' || found === 'null_type' ? undefined : `must evaluate to one of ${wanted} but got ${found}`
}
