// Go templates over objects, for -o go-template. Like text/template with kubectl's functions `exists` and `base64decode`.
import { fail } from '../errors.ts'
import { byBytes, goEscapes, isObject } from '../json-value.ts'
import { functions, TemplateProblem } from './go-template-functions.ts'
import {
  type Command,
  type Nodes,
  type Operand,
  type Pipe,
  type Place,
  parseGoTemplate,
  type TemplateNode,
} from './go-template-syntax.ts'
import { goText } from './go-text.ts'
import { isNothing, isTrue, kindOf, missing, textOf, typeName } from './go-values.ts'
import { sortKeys } from './json-printer.ts'

/** `ordered`: the object's keys stand as Go would write them. `out` takes what helps to mend a template that failed. */
export type GoTemplate = (value: unknown, ordered: boolean, out: (text: string) => void) => string

const maxSteps = 1_000_000
const maxDepth = 100
/** So far templates may count. */
const maxCount = 100_000

/** Throws when the template makes no sense. `strict`: missing keys are errors. */
export function goTemplate(source: string, strict: boolean): GoTemplate {
  const { main, named } = parseGoTemplate(source, new Set(Object.keys(functions)))
  return (value, ordered, out) => {
    const run = new Execution(named, strict)
    try {
      run.nodes(main, value, new Map([['$', value]]))
      return run.written
    } catch (error) {
      if (!(error instanceof TemplateProblem)) throw error
      const message = `template: output:${run.place.at}: executing "output" at <${run.place.words}>: ${error.message}`
      const raw = goEscapes(JSON.stringify(ordered ? value : sortKeys(value)))
      out(
        `${run.written}Error executing template: ${message}. Printing more information for debugging the template:\n` +
          `\ttemplate was:\n\t\t${source}\n\traw data was:\n\t\t${raw}\n` +
          `\tobject given to template engine was:\n\t\t${goText(value)}\n\n`,
      )
      return fail(`error executing template ${JSON.stringify(source)}: ${message}`)
    }
  }
}

class Leave extends Error {
  readonly how: 'break' | 'continue'
  constructor(how: 'break' | 'continue') {
    super(how)
    this.how = how
  }
}

type Variables = Map<string, unknown>

class Execution {
  readonly #named: ReadonlyMap<string, Nodes>
  readonly #strict: boolean
  #steps = 0
  #depth = 0
  written = ''
  /** What is being looked at. */
  place: Place = { at: '1:0', words: '' }

  constructor(named: ReadonlyMap<string, Nodes>, strict: boolean) {
    this.#named = named
    this.#strict = strict
  }

  nodes(nodes: Nodes, dot: unknown, variables: Variables): void {
    if (++this.#depth > maxDepth) throw new TemplateProblem('exceeded maximum template depth (100)')
    for (const node of nodes) {
      if (++this.#steps > maxSteps) throw new TemplateProblem('the template takes too long')
      this.#node(node, dot, variables)
    }
    this.#depth--
  }

  #node(node: TemplateNode, dot: unknown, variables: Variables): void {
    switch (node.type) {
      case 'text':
        this.written += node.text
        return
      case 'action': {
        const value = this.#pipe(node.pipe, dot, variables)
        if (node.pipe.variables.length === 0) this.written += shown(value)
        return
      }
      case 'if': {
        const inner: Variables = new Scope(variables)
        return this.nodes(isTrue(this.#pipe(node.pipe, dot, inner)) ? node.body : node.otherwise, dot, inner)
      }
      case 'with': {
        const inner: Variables = new Scope(variables)
        const value = this.#pipe(node.pipe, dot, inner)
        return isTrue(value) ? this.nodes(node.body, value, inner) : this.nodes(node.otherwise, dot, inner)
      }
      case 'range':
        return this.#range(node, dot, variables)
      case 'template': {
        const body = this.#named.get(node.name)
        this.place = node.place
        if (!body) throw new TemplateProblem(`template ${JSON.stringify(node.name)} not defined`)
        const value = node.pipe ? this.#pipe(node.pipe, dot, variables) : undefined
        return this.nodes(body, value, new Map([['$', value]]))
      }
      default:
        throw new Leave(node.type)
    }
  }

  #range(
    { pipe, body, otherwise }: Extract<TemplateNode, { type: 'range' }>,
    dot: unknown,
    variables: Variables,
  ): void {
    const value = this.#pipe({ ...pipe, variables: [] }, dot, variables)
    const entries = this.#entries(value)
    if (entries.length === 0) return this.nodes(otherwise, dot, new Scope(variables))
    for (const [key, item] of entries) {
      const inner: Variables = new Scope(variables)
      const [first, second] = pipe.variables
      const put = (name: string, one: unknown): void => {
        if (pipe.declares) inner.set(name, one)
        else setVariable(variables, name, one)
      }
      if (first !== undefined && second !== undefined) {
        put(first, key)
        put(second, item)
      } else if (first !== undefined) put(first, item)
      const depth = this.#depth
      try {
        this.nodes(body, item, inner)
      } catch (error) {
        if (!(error instanceof Leave)) throw error
        this.#depth = depth
        if (error.how === 'break') break
      }
    }
  }

  #entries(value: unknown): (readonly [unknown, unknown])[] {
    if (isNothing(value)) return []
    if (Array.isArray(value)) return value.map((item, index) => [BigInt(index), item])
    if (isObject(value))
      return Object.keys(value)
        .sort(byBytes)
        .map((key) => [key, value[key]])
    const count = kindOf(value) === 'int' ? Number(value) : maxCount + 1
    if (count <= maxCount)
      return Array.from({ length: Math.max(0, count) }, (_, index) => [BigInt(index), BigInt(index)])
    throw new TemplateProblem(`range can't iterate over ${goText(value)}`)
  }

  #pipe(pipe: Pipe, dot: unknown, variables: Variables): unknown {
    let value: unknown
    pipe.commands.forEach((command, index) => {
      value = this.#command(command, dot, variables, index > 0 ? [value] : [])
    })
    for (const name of pipe.variables)
      if (pipe.declares) variables.set(name, value)
      else setVariable(variables, name, value)
    return value
  }

  #command(command: Command, dot: unknown, variables: Variables, last: readonly unknown[]): unknown {
    const [first, ...rest] = command.operands
    if (first?.type !== 'function') {
      if (first === undefined) return undefined
      this.place = first.place
      if (rest.length > 0 || last.length > 0)
        throw new TemplateProblem(
          first.type === 'field'
            ? `${first.path.at(-1)} is not a method but has arguments`
            : `can't give argument to non-function ${first.place.words}`,
        )
      if (first.type === 'nil') throw new TemplateProblem('nil is not a command')
      return this.#operand(first, dot, variables)
    }
    this.#checkCount(first, rest.length + last.length)
    if (first.name === 'and' || first.name === 'or') {
      // These look at no more arguments than they need.
      let value: unknown
      const later = [...rest.map((one) => () => this.#operand(one, dot, variables)), ...last.map((one) => () => one)]
      for (const argument of later) {
        value = argument()
        if (isTrue(value) === (first.name === 'or')) return value
      }
      return value
    }
    const args = rest.map((one, index) => {
      const value = this.#operand(one, dot, variables)
      if (index === 0) this.#checkText(first.name, value, one)
      return value
    })
    this.place = first.place
    if (rest.length === 0 && last.length > 0) this.#checkText(first.name, last[0], first)
    args.push(...last)
    this.place = command.place
    return this.#call(first.name, args, rest[0]?.place.words)
  }

  /** Looked at before the arguments are. */
  #checkCount({ name, place }: Extract<Operand, { type: 'function' }>, count: number): void {
    const { takes, isVariadic } = functions[name] ?? { takes: 0 }
    if (isVariadic ? count >= takes : count === takes) return
    this.place = place
    const wanted = `${isVariadic ? 'at least ' : ''}${takes}`
    throw new TemplateProblem(`wrong number of args for ${name}: want ${wanted} got ${count}`)
  }

  #checkText(name: string, value: unknown, { type, place }: Operand): void {
    if (!functions[name]?.takesText || typeof value === 'string') return
    if (type === 'nil' || type === 'value') this.place = place
    if (type === 'nil') throw new TemplateProblem('cannot assign nil to string')
    if (type === 'value') throw new TemplateProblem(`expected string; found ${place.words}`)
    if (isNothing(value)) throw new TemplateProblem('invalid value; expected string')
    throw new TemplateProblem(`wrong type for value; expected string; got ${typeName(value)}`)
  }

  #call(name: string, args: readonly unknown[], words = ''): unknown {
    try {
      if (name === 'call') throw new TemplateProblem(`non-function ${words} of type ${typeName(args[0])}`)
      return functions[name]?.call(args)
    } catch (error) {
      if (error instanceof TemplateProblem) throw new TemplateProblem(`error calling ${name}: ${error.message}`)
      throw error
    }
  }

  #operand(operand: Operand, dot: unknown, variables: Variables): unknown {
    if (operand.type !== 'pipe') this.place = operand.place
    switch (operand.type) {
      case 'dot':
        return dot
      case 'nil':
        return undefined
      case 'value':
        return operand.value
      case 'field':
        return this.#field(dot, operand.path)
      case 'variable':
        return this.#field(variables.get(operand.name), operand.path)
      case 'pipe': {
        const value = this.#pipe(operand.pipe, dot, variables)
        if (operand.path.length > 0) this.place = operand.place
        return this.#field(value, operand.path)
      }
      case 'function':
        this.#checkCount(operand, 0)
        return this.#call(operand.name, [])
    }
  }

  /** Fields of what is not there are not there either; of what is null there are none. */
  #field(value: unknown, path: readonly string[]): unknown {
    let here = value
    for (const key of path) {
      if (here === missing) return missing
      if (here === undefined || here === null) throw new TemplateProblem(`nil pointer evaluating interface {}.${key}`)
      if (!isObject(here)) throw new TemplateProblem(`can't evaluate field ${key} in type interface {}`)
      if (Object.hasOwn(here, key)) here = here[key]
      else if (this.#strict) throw new TemplateProblem(`map has no entry for key "${key}"`)
      else here = missing
    }
    return here
  }
}

/** Variables of a block; those around it can be read and set from within. */
class Scope extends Map<string, unknown> {
  readonly outer: Variables
  constructor(outer: Variables) {
    super()
    this.outer = outer
  }
  override get(name: string): unknown {
    return super.has(name) ? super.get(name) : this.outer.get(name)
  }
}

function setVariable(variables: Variables, name: string, value: unknown): void {
  for (let scope: Variables | undefined = variables; scope; scope = scope instanceof Scope ? scope.outer : undefined)
    if (Map.prototype.has.call(scope, name)) {
      scope.set(name, value)
      return
    }
}

function shown(value: unknown): string {
  return isNothing(value) ? '<no value>' : textOf(value)
}
