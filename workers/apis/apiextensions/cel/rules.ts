// x-kubernetes-validations: the CEL rules that a custom resource or its update must satisfy. Like
// apiextensions-apiserver/pkg/apiserver/schema/cel.
import { type ASTNode, type Environment, Optional, type ParseResult } from '@marcbachmann/cel-js'
import { sameJson } from '#workers/apimachinery/deep-equal.ts'
import { type FieldError, forbidden, invalid, required } from '#workers/apimachinery/field-error.ts'
import { compileExpression } from '../../cel/compile-expression.ts'
import { newCelEnvironment } from '../../cel/environment.ts'
import { childrenOf } from '../../cel/syntax-tree.ts'
import { findField } from '../schema/field-path.ts'
import { isJsonObject, propertyOf, type Schema } from '../schema/json.ts'
import { oldItemOf } from '../schema/list-map.ts'
import { noPath } from '../schema/value-validation.ts'
import type { ValidationRule } from '../types.ts'
import { describeEvaluationError } from './evaluation-error.ts'
import { type CelType, declareType } from './schema-types.ts'

export type CompiledRule = {
  readonly rule: ValidationRule
  readonly program?: ParseResult
  readonly messageProgram?: ParseResult
  /** The compilation error. */
  readonly error?: string
  readonly messageError?: string
  readonly usesOldSelf: boolean
  /** How deeply its loops are nested. */
  readonly loops: number
}

/** The evaluation budget, in steps, for all rules of an object. */
const budget = 2_000_000
const longestMessage = 5 * 1024
const outOfBudget = 'validation failed due to running out of cost budget, no further validation rules will be run'

/** The value before an update, if it can be correlated with the new one. */
type Before = { readonly old: unknown } | undefined
type Place = {
  readonly path: string
  readonly before: Before
  /** Whether the nearest correlatable value is unchanged. Its errors are then ignored (ratcheting). */
  readonly isUnchanged: boolean
}

const compiled = new WeakMap<Schema, RuleSet>()

/** Compiles the rules of a schema and its descendants. */
export function compileRules(schema: Schema, isRoot: boolean): RuleSet {
  const known = compiled.get(schema)
  if (known !== undefined && known.isRoot === isRoot) return known
  const rules = new RuleSet(schema, isRoot)
  compiled.set(schema, rules)
  return rules
}

export class RuleSet {
  readonly isRoot: boolean
  readonly own: readonly CompiledRule[]
  readonly #schema: Schema
  readonly #hasAny: boolean
  readonly #type: CelType | undefined

  constructor(schema: Schema, isRoot: boolean) {
    this.#schema = schema
    this.isRoot = isRoot
    this.#hasAny = hasRules(schema)
    const rules = schema['x-kubernetes-validations'] ?? []
    if (rules.length === 0) {
      this.own = []
      return
    }
    const environment = newCelEnvironment()
    this.#type = declareType(environment, schema, isRoot)
    const { name } = this.#type ?? { name: 'dyn' }
    environment.registerVariable('self', name)
    const plain = environment.clone().registerVariable('oldSelf', name)
    const optional = environment.clone().registerVariable('oldSelf', `optional<${name}>`)
    this.own = rules.map((rule) => compileRule(rule, rule.optionalOldSelf ? optional : plain))
  }

  /** Evaluates the rules for a value. `old` is undefined on creation. */
  validate(value: unknown, old: unknown, path = ''): FieldError[] {
    if (!this.#hasAny) return []
    const run = { left: budget, errors: [] as FieldError[] }
    const before = old === undefined || old === null ? undefined : { old }
    this.#walk(value, { path, before, isUnchanged: before !== undefined && sameJson(value, old) }, run)
    return run.errors
  }

  #walk(value: unknown, place: Place, run: Run): void {
    if (!this.#hasAny || value === null || value === undefined || run.left < 0) return
    if (this.own.length > 0) this.#runOwn(value, place, run)
    const below = (child: unknown, schema: Schema, path: string, before: Before) => {
      const isUnchanged = before === undefined ? place.isUnchanged : sameJson(child, before.old)
      const isEmbedded = schema['x-kubernetes-embedded-resource'] === true
      compileRules(schema, isEmbedded).#walk(child, { path, before, isUnchanged }, run)
    }
    const { items } = this.#schema
    if (Array.isArray(value)) {
      if (items === undefined || !hasRules(items)) return
      for (const [i, item] of value.entries()) {
        const before = place.before && oldItemOf(item, place.before.old, this.#schema)
        below(item, items, `${place.path}[${i}]`, before)
      }
    } else if (isJsonObject(value)) {
      for (const [key, child] of Object.entries(value)) {
        const schema = propertyOf(this.#schema, key)
        if (schema === undefined || !hasRules(schema)) continue
        const isNamed = this.#schema.properties !== undefined && Object.hasOwn(this.#schema.properties, key)
        const path = isNamed ? (place.path === '' ? key : `${place.path}.${key}`) : `${place.path}[${key}]`
        const old = place.before?.old
        const before = isJsonObject(old) && Object.hasOwn(old, key) && old[key] !== null ? { old: old[key] } : undefined
        below(child, schema, path, before)
      }
    }
  }

  #runOwn(value: unknown, place: Place, run: Run): void {
    const { type = '' } = this.#schema
    const path = place.path === '' ? noPath : place.path
    const self = this.#type?.convert(value)
    const old = place.before && this.#type?.convert(place.before.old)
    const size = sizeOf(value)
    for (const compiledRule of this.own) {
      const { rule, program, error, usesOldSelf, loops } = compiledRule
      if (error !== undefined) run.errors.push(invalid(path, type, `rule compile error: ${error}`))
      if (program === undefined) continue
      if (usesOldSelf && place.before === undefined && !rule.optionalOldSelf) continue
      run.left -= 1 + size ** loops
      if (run.left < 0) {
        run.errors.push(invalid(path, type, outOfBudget))
        return
      }
      const values = rule.optionalOldSelf
        ? { self, oldSelf: place.before ? Optional.of(old) : Optional.none() }
        : { self, oldSelf: old }
      const outcome = evaluate(program, values)
      if ('failure' in outcome) run.errors.push(invalid(path, type, `${outcome.failure} ${ruleText(rule)}`))
      else if (outcome.result !== true && (usesOldSelf || !place.isUnchanged))
        run.errors.push(this.#violation(compiledRule, value, values, place.path))
    }
  }

  #violation({ rule, messageProgram }: CompiledRule, value: unknown, values: object, path: string): FieldError {
    const { type } = this.#schema
    const field = rule.fieldPath ? findField(rule.fieldPath, this.#schema) : undefined
    const inner = field !== undefined && 'path' in field ? field.path : ''
    const at = [path, inner].filter((part) => part !== '').join('.') || noPath
    const detail = (messageProgram && ownMessage(messageProgram, values)) ?? messageOf(rule)
    const isCompound = type === 'object' || type === 'array'
    switch (rule.reason) {
      case 'FieldValueForbidden':
        return forbidden(at, detail)
      case 'FieldValueRequired':
        return required(at, detail)
      case 'FieldValueDuplicate':
        return {
          type: 'FieldValueDuplicate',
          field: at,
          body: isCompound ? 'Duplicate value' : `Duplicate value: ${JSON.stringify(value)}`,
        }
      default:
        if (!isCompound) return invalid(at, value, detail)
        return { type: 'FieldValueInvalid', field: at, body: `Invalid value: ${detail}` }
    }
  }
}

type Run = { left: number; readonly errors: FieldError[] }

const withRules = new WeakMap<Schema, boolean>()

function hasRules(schema: Schema): boolean {
  const known = withRules.get(schema)
  if (known !== undefined) return known
  const { items, additionalProperties, properties } = schema
  const found =
    (schema['x-kubernetes-validations']?.length ?? 0) > 0 ||
    (items !== undefined && hasRules(items)) ||
    (typeof additionalProperties === 'object' && hasRules(additionalProperties)) ||
    Object.values(properties ?? {}).some(hasRules)
  withRules.set(schema, found)
  return found
}

function compileRule(rule: ValidationRule, environment: Environment): CompiledRule {
  const text = rule.rule.trim()
  const nothing = { rule, usesOldSelf: false, loops: 0 }
  if (text === '') return nothing
  const compiled = compileExpression(environment, rule.rule)
  if ('error' in compiled) return { ...nothing, error: `compilation failed: ${compiled.error}` }
  const { program, type, cannotRun } = compiled
  if (type !== 'bool' && type !== 'dyn') return { ...nothing, error: 'cel expression must evaluate to a bool' }
  if (cannotRun !== undefined) return { ...nothing, error: `program instantiation failed: ${cannotRun}` }
  const found = { rule, program, usesOldSelf: namesOldSelf(program.ast), loops: loopsIn(program.ast) }
  if (!rule.messageExpression) return found
  const message = compileExpression(environment, rule.messageExpression)
  const wrongMessage = (why: string) => ({ ...found, messageError: `messageExpression ${why}` })
  if ('error' in message) return wrongMessage(`compilation failed: ${message.error}`)
  if (message.type !== 'string' && message.type !== 'dyn') return wrongMessage('must evaluate to a string')
  if (message.cannotRun !== undefined) return wrongMessage(`instantiation failed: ${message.cannotRun}`)
  return { ...found, messageProgram: message.program }
}

function namesOldSelf({ op, args }: ASTNode): boolean {
  return (op === 'id' && args === 'oldSelf') || childrenOf(args).some(namesOldSelf)
}

const macros: ReadonlySet<string> = new Set([
  ...['all', 'exists', 'exists_one', 'existsOne', 'map', 'filter', 'sortBy'],
  ...['transformList', 'transformMap', 'transformMapEntry'],
])

function loopsIn({ op, args }: ASTNode): number {
  const own = op === 'rcall' && macros.has(args[0]) ? 1 : 0
  return own + Math.max(0, ...childrenOf(args).map(loopsIn))
}

/** `failure` is a message to which the caller appends the rule. */
type Outcome = { readonly result: unknown } | { readonly failure: string }

function evaluate(program: ParseResult, values: object): Outcome {
  try {
    return { result: program(values) }
  } catch (error) {
    return { failure: describeEvaluationError(error) }
  }
}

/** The result of a rule's messageExpression. Undefined if it fails or is not a valid message. */
function ownMessage(program: ParseResult, values: object): string | undefined {
  const outcome = evaluate(program, values)
  if ('failure' in outcome || typeof outcome.result !== 'string') return undefined
  const text = outcome.result.trim()
  return text === '' || text.length > longestMessage || text.includes('\n') ? undefined : text
}

function messageOf(rule: ValidationRule): string {
  return rule.message ? rule.message.trim() : `failed rule: ${rule.rule.trim()}`
}

function ruleText({ rule, message }: ValidationRule): string {
  return (message || rule).trim()
}

/** Counts a value and all values nested in it. */
function sizeOf(value: unknown): number {
  if (typeof value !== 'object' || value === null) return 1
  let size = 1
  for (const child of Array.isArray(value) ? value : Object.values(value)) size += sizeOf(child)
  return size
}
