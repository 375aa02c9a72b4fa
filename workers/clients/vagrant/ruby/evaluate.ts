// Runs parsed Ruby.
import { notSupported } from '#workers/apimachinery/not-supported.ts'
import { type BlockNode, type CallNode, type Node, parse } from './parser.ts'
import { RubyError } from './ruby-error.ts'
import { type Block, callMethod, checkSize, format, isTruthy, textOf, type Value } from './values.ts'

type Scope = { readonly variables: Map<string, Value>; readonly parent?: Scope }

const maxCalls = 200_000
const maxCallDepth = 50
/** Constants, globals, and the instance variables of the one top-level object. */
const globalName = /^[A-Z$@]/

/** Blocks that the program hands to the objects in `constants` can still be called afterward. */
export function evaluate(
  source: string,
  constants: Readonly<Record<string, Value>>,
  print: (line: string) => void,
): void {
  const globals = new Map(Object.entries(constants))
  const methods = new Map<string, BlockNode>()
  let calls = 0
  let depth = 0

  const holderOf = (name: string, scope: Scope | undefined): Map<string, Value> | undefined => {
    if (globalName.test(name)) return globals
    return scope && (scope.variables.has(name) ? scope.variables : holderOf(name, scope.parent))
  }
  const runAll = (body: readonly Node[], scope: Scope): Value => body.reduce<Value>((_, node) => run(node, scope), null)
  const closure =
    ({ parameters, body }: BlockNode, parent?: Scope): Block =>
    (...given) => {
      // A block with several parameters unpacks a single array.
      const args = parent && parameters.length > 1 && given.length === 1 && Array.isArray(given[0]) ? given[0] : given
      const variables = new Map(parameters.map((name, at) => [name, args[at] ?? null]))
      return runAll(body, { variables, ...(parent && { parent }) })
    }

  function run(node: Node, scope: Scope): Value {
    switch (node.type) {
      case 'literal':
        return node.value
      case 'string':
        return node.items.map((item) => textOf(run(item, scope))).join('')
      case 'array':
        return node.items.map((item) => run(item, scope))
      case 'hash':
        return new Map(node.pairs.map(([key, value]) => [run(key, scope), run(value, scope)]))
      case 'assign': {
        const holder = holderOf(node.name, scope) ?? scope.variables
        // The variable exists from here on, as `a ||= 1` needs.
        holder.set(node.name, holder.get(node.name) ?? null)
        const value = run(node.value, scope)
        holder.set(node.name, value)
        return value
      }
      case 'and':
      case 'or': {
        const left = run(node.left, scope)
        return isTruthy(left) === (node.type === 'and') ? run(node.right, scope) : left
      }
      case 'if':
        return runAll(isTruthy(run(node.condition, scope)) ? node.yes : node.no, scope)
      case 'def':
        methods.set(node.name, node.block)
        return null
      case 'call': {
        if (++calls > maxCalls) throw new RubyError(node.line, `the limit is ${maxCalls} method calls`)
        return checkSize(call(node, scope), node.line)
      }
    }
  }

  function call(node: CallNode, scope: Scope): Value {
    const { name, line } = node
    const receiver = node.receiver && run(node.receiver, scope)
    const args = node.args.map((arg) => run(arg, scope))
    if (receiver !== undefined)
      return callMethod(receiver, { name, line, args, block: node.block && closure(node.block, scope) })
    const variable = args.length === 0 ? holderOf(name, scope)?.get(name) : undefined
    if (variable !== undefined) return variable
    const method = methods.get(name)
    if (method) return callOwn(method, args, line)
    if (name === 'format' || name === 'sprintf') return format(textOf(args[0]), args.slice(1), line)
    if (name === 'raise' || name === 'abort') throw new RubyError(line, textOf(args.at(-1)))
    if (name === 'puts') print(args.map(textOf).join('\n'))
    else if (!/^[$@]/.test(name))
      throw new RubyError(line, notSupported(`'${name}' is not defined in this file, and Ruby's library`))
    return null
  }

  function callOwn(method: BlockNode, args: readonly Value[], line: number): Value {
    const expected = method.parameters.length
    if (args.length !== expected)
      throw new RubyError(line, `wrong number of arguments (given ${args.length}, expected ${expected})`)
    if (++depth > maxCallDepth) throw new RubyError(line, 'stack level too deep')
    const result = closure(method)(...args)
    depth--
    return result
  }

  runAll(parse(source), { variables: new Map() })
}
