// Comprehensions over index and item, or over key and value. Like cel-go/ext/comprehensions.go.
import {
  type ASTNode,
  TypeError as CelTypeError,
  type Environment,
  EvaluationError,
  ParseError,
} from '@marcbachmann/cel-js'
import type { Call, Checker, Context, Evaluator, Type } from './macro.ts'

/** One iteration: its key, and a function that evaluates the macro's arguments lazily. */
type Turn = { readonly key: unknown; readonly run: (part: number) => unknown }
type Macro = {
  readonly name: string
  /** The number of predicate arguments before the transform. */
  readonly conditions: number
  readonly makes: boolean
  readonly type: (checker: Checker, key: Type, made: Type | undefined) => Type
  readonly loop: (turns: Iterable<Turn>) => unknown
}

export function addTwoVariableMacros(environment: Environment): void {
  for (const macro of macros) {
    const places = Array.from({ length: 2 + macro.conditions + (macro.makes ? 1 : 0) }, () => 'ast')
    const expand = (call: Call) => expandMacro(macro, call)
    environment.registerFunction(`list.${macro.name}(${places.join(', ')}): dyn`, expand as never)
  }
}

const bool = (checker: Checker) => checker.getType('bool')
const dyn = (checker: Checker) => checker.getType('dyn')
const listOf: Macro['type'] = (checker, _, made) => checker.registry.getListType(made ?? dyn(checker))
const mapOf: Macro['type'] = (checker, key, made) => checker.registry.getMapType(key, made ?? dyn(checker))
const entryType: Macro['type'] = (checker, _, made) => made ?? dyn(checker)

const macros: readonly Macro[] = [
  { name: 'all', conditions: 1, makes: false, type: bool, loop: (turns) => decide(turns, false) },
  { name: 'exists', conditions: 1, makes: false, type: bool, loop: (turns) => decide(turns, true) },
  ...['existsOne', 'exists_one'].map((name): Macro => {
    return { name, conditions: 1, makes: false, type: bool, loop: (turns) => chosen(turns, 1).length === 1 }
  }),
  ...[0, 1].flatMap((conditions): readonly Macro[] => [
    {
      ...{ name: 'transformList', conditions, makes: true, type: listOf },
      loop: (turns) => chosen(turns, conditions).map((turn) => turn.run(conditions)),
    },
    {
      ...{ name: 'transformMap', conditions, makes: true, type: mapOf },
      loop: (turns) => mapFrom(chosen(turns, conditions).map((turn) => [turn.key, turn.run(conditions)])),
    },
    {
      ...{ name: 'transformMapEntry', conditions, makes: true, type: entryType },
      loop: (turns) => mapFrom(chosen(turns, conditions).flatMap((turn) => entriesOf(turn.run(conditions)))),
    },
  ]),
]

function expandMacro(macro: Macro, { receiver, args }: Call) {
  const [key, value] = [nameOf(args[0]), nameOf(args[1])]
  if (key === value) throw new ParseError({ message: `duplicate variable name: ${key}`, node: args[1] })
  const parts = args.slice(2)
  let outer: Context | undefined
  let inner: Context | undefined
  const typeCheck = (checker: Checker, _: unknown, context: Context) => {
    const range = checker.check(receiver, context)
    const [keyType, valueType] = typesIn(range, receiver, checker)
    outer = context.forkWithVariable(key, keyType)
    inner = outer.forkWithVariable(value, valueType)
    const within = inner
    const made = parts[macro.conditions]
    const madeType = made && checker.check(made, within)
    for (const part of parts.slice(0, macro.conditions)) {
      const type = checker.check(part, within)
      if (!type.isDynOrBool())
        throw new CelTypeError({ message: `Loop's predicate must return bool, got '${type.name}'`, node: part })
    }
    return macro.type(checker, keyType, madeType)
  }
  const evaluate = (evaluator: Evaluator, _: unknown, context: Context) => {
    const range = evaluator.run(receiver, context)
    function* turns(): Iterable<Turn> {
      for (const [name, item] of entriesOf(range)) {
        const run = (part: number) => {
          const around = outer?.reuse(context).setIterValue(name, evaluator) ?? context
          const within = inner?.reuse(around).setIterValue(item, evaluator) ?? around
          return evaluator.run(parts[part] as ASTNode, within)
        }
        yield { key: name, run }
      }
    }
    return macro.loop(turns())
  }
  return { typeCheck, evaluate }
}

function nameOf(node: ASTNode): string {
  if (node.op === 'id') return node.args
  throw new ParseError({ message: 'invalid predicate iteration variable', node })
}

function typesIn(range: Type, node: ASTNode, checker: Checker): readonly [Type, Type] {
  if (range.kind === 'dyn') return [range, range]
  if (range.kind === 'list') return [checker.getType('int'), range.valueType]
  if (range.kind === 'map') return [range.keyType, range.valueType]
  const message = `Expression of type '${range.name}' cannot be range of a comprehension (must be list, map, or dynamic).`
  throw new CelTypeError({ message, node })
}

function entriesOf(range: unknown): readonly (readonly [unknown, unknown])[] {
  if (Array.isArray(range)) return range.map((item: unknown, i) => [BigInt(i), item])
  if (range instanceof Map) return [...range]
  return Object.entries(range ?? {})
}

/** Whether any iteration yields `wanted`. An error is thrown only if none does. */
function decide(turns: Iterable<Turn>, wanted: boolean): boolean {
  let failure: unknown
  for (const { run } of turns) {
    try {
      if (run(0) === wanted) return wanted
    } catch (error) {
      failure ??= error
    }
  }
  if (failure !== undefined) throw failure
  return !wanted
}

function chosen(turns: Iterable<Turn>, conditions: number): readonly Turn[] {
  return [...turns].filter(({ run }) => conditions === 0 || run(0) === true)
}

function mapFrom(entries: readonly (readonly [unknown, unknown])[]): unknown {
  const map = new Map<unknown, unknown>()
  for (const [key, value] of entries) {
    if (map.has(key)) throw new EvaluationError({ message: `insert failed: key ${key} already exists` })
    map.set(key, value)
  }
  return map
}
