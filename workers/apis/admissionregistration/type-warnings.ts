// Type-checks a policy's expressions against the kinds that it matches. Mismatches are warnings, and the policy still applies.
// Like apiserver/pkg/admission/plugin/policy/validating/typechecking.go.
import type { Environment } from '@marcbachmann/cel-js'
import { declareType } from '../apiextensions/cel/schema-types.ts'
import type { Schema } from '../apiextensions/schema/json.ts'
import { compileExpression } from '../cel/compile-expression.ts'
import { admissionEnvironment } from './expression-types.ts'
import type { ExpressionWarning, ValidatingAdmissionPolicySpec } from './types.ts'

export type ObjectType = {
  readonly group: string
  readonly version: string
  readonly kind: string
  readonly schema: Schema
}

export function typeWarnings(
  { validations = [], variables = [], paramKind }: ValidatingAdmissionPolicySpec,
  types: readonly ObjectType[],
  params: Schema | undefined,
): readonly ExpressionWarning[] {
  const environmentOf = ({ schema }: ObjectType) => {
    const declared: Record<string, string> = {}
    const extend = () => typedEnvironment(schema, paramKind !== undefined, params, declared)
    for (const { name, expression } of variables) {
      const compiled = compileExpression(extend(), expression)
      declared[name] = 'type' in compiled ? compiled.type : 'dyn'
    }
    return extend()
  }
  const environments = types.map((type) => ({ type, environment: environmentOf(type) }))
  const check = (expression: string, fieldRef: string): ExpressionWarning[] => {
    const found = environments.flatMap(({ type: { group, version, kind }, environment }) => {
      const compiled = compileExpression(environment, expression)
      return 'error' in compiled ? [`${group}/${version}, Kind=${kind}: ${compiled.error}\n`] : []
    })
    return found.length === 0 ? [] : [{ fieldRef, warning: found.join('\n') }]
  }
  return validations.flatMap(({ expression, messageExpression = '' }, i) => [
    ...check(expression, `spec.validations[${i}].expression`),
    ...(messageExpression === '' ? [] : check(messageExpression, `spec.validations[${i}].messageExpression`)),
  ])
}

function typedEnvironment(
  schema: Schema,
  hasParams: boolean,
  params: Schema | undefined,
  variables: Readonly<Record<string, string>>,
): Environment {
  return admissionEnvironment(hasParams, variables, (environment) => ({
    object: declareType(environment, schema, true)?.name,
    params: params && declareType(environment, params, true, 'paramsType')?.name,
  }))
}
