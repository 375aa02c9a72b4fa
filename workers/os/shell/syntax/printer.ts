// Prints commands in the layout of bash's `declare -f`. The result parses to the same commands.
import type { Command, Condition, List, Pipeline, Redirect, Statement, Word } from './ast.ts'

class Printer {
  text = ''
  #indent = ''
  #documents = ''

  /** Ends a line, with the here-documents that it opened. */
  newline(separator = ''): void {
    this.text += `${this.#documents === '' ? separator : ''}\n${this.#documents}${this.#indent}`
    this.#documents = ''
  }

  statement({ pipelines, background }: Statement): void {
    for (const pipeline of pipelines) this.#pipeline(pipeline)
    if (background) this.text += ' &'
  }

  function(name: string, body: Command): void {
    this.text += `${name} () `
    this.newline()
    const pipelines: Pipeline[] = [{ operator: '', negated: false, timed: undefined, commands: [body] }]
    this.command(
      body.type === 'group'
        ? body
        : { ...body, type: 'group', body: [{ pipelines, background: false }], redirects: [] },
    )
  }

  command(command: Command): void {
    const start = this.text.length
    this.#body(command)
    for (const redirect of command.redirects)
      this.text += `${this.text.length > start ? ' ' : ''}${this.#redirect(redirect)}`
  }

  #pipeline({ operator, negated, timed, commands }: Pipeline): void {
    this.text += `${operator && ` ${operator} `}${timed ? `${timed} ` : ''}${negated ? '! ' : ''}`
    for (const [index, command] of commands.entries()) {
      if (index > 0) this.text += ' | '
      this.command(command)
    }
  }

  #list(list: List): void {
    for (const [index, statement] of list.entries()) {
      if (index > 0) this.newline(separator(list.slice(index - 1, index)))
      this.statement(statement)
    }
  }

  #block(list: List, closer: string, isTerminated = true): void {
    if (list.length > 0) this.#indented(() => this.#list(list))
    else this.text += '\n'
    this.newline(isTerminated ? separator(list) : '')
    this.text += closer
  }

  #indented(print: () => void): void {
    const outer = this.#indent
    this.#indent += '    '
    this.newline()
    print()
    this.#indent = outer
  }

  #header(keyword: string, condition: List, closer: string): void {
    this.text += `${keyword} `
    this.#list(condition)
    this.text += `${separator(condition)} ${closer}`
  }

  #body(command: Command): void {
    switch (command.type) {
      case 'simple':
        this.text += raw([...command.assignments, ...command.words])
        return
      case 'group':
        this.text += '{ '
        return this.#block(command.body, '}', false)
      case 'subshell':
        this.text += '( '
        this.#list(command.body)
        this.text += ' )'
        return
      case 'if':
        return this.#if(command)
      case 'while':
      case 'until':
        this.#header(command.type, command.condition, 'do')
        return this.#block(command.body, 'done')
      case 'for':
      case 'select':
      case 'arithmetic-for':
        this.text +=
          command.type === 'arithmetic-for'
            ? `for ((${command.clauses.map((clause) => clause.raw.trimStart()).join('; ')}))`
            : `${command.type} ${command.name} in ${command.words ? raw(command.words) : '"$@"'};`
        this.newline()
        this.text += 'do'
        return this.#block(command.body, 'done')
      case 'case':
        this.text += `case ${command.subject.raw} in `
        for (const { patterns, body, terminator } of command.items)
          this.#indented(() => {
            this.text += `${raw(patterns, ' | ')})`
            this.#block(body, terminator, false)
          })
        this.newline()
        this.text += 'esac'
        return
      case 'arithmetic':
        this.text += `((${command.expression.raw}))`
        return
      case 'condition':
        this.text += `[[ ${printCondition(command.condition)} ]]`
        return
      case 'function':
        this.text += 'function '
        return this.function(command.name, command.body)
    }
  }

  #if({ branches, otherwise }: Extract<Command, { type: 'if' }>): void {
    for (const [index, { condition, body }] of branches.entries()) {
      this.#header(index === 0 ? 'if' : 'elif', condition, 'then')
      this.#block(body, '')
    }
    this.text += otherwise ? 'else' : 'fi'
    if (otherwise) this.#block(otherwise, 'fi')
  }

  #redirect({ fd, operator, target, document }: Redirect): string {
    if (document) this.#documents += `${document.text}${document.delimiter}\n`
    const prefix = typeof fd === 'string' ? `{${fd}}` : (fd ?? (operator === '>&' && /^\d+$/.test(target.raw) ? 1 : ''))
    return `${prefix}${operator}${document || operator.endsWith('&') ? '' : ' '}${target.raw}`
  }
}

function separator(list: List): string {
  return list.at(-1)?.background ? '' : ';'
}

function raw(words: readonly Pick<Word, 'raw'>[], between = ' '): string {
  return words.map((word) => word.raw).join(between)
}

function printCondition(condition: Condition): string {
  switch (condition.type) {
    case 'unary':
      return `${condition.operator} ${condition.operand.raw}`
    case 'binary':
      return `${condition.left.raw} ${condition.operator} ${condition.right.raw}`
    case 'not':
      return `! ${printCondition(condition.operand)}`
    case 'group':
      return `( ${printCondition(condition.operand)} )`
    default:
      return `${printCondition(condition.left)} ${condition.type} ${printCondition(condition.right)}`
  }
}

export function printFunction(name: string, body: Command): string {
  const printer = new Printer()
  printer.function(name, body)
  printer.newline()
  return printer.text
}

/** On one line, without the text of here-documents. */
export function printStatement(statement: Statement): string {
  const printer = new Printer()
  printer.statement(statement)
  return printer.text.replace(/ ?\n */g, ' ')
}

export function printCommand(command: Command): string {
  const printer = new Printer()
  printer.command(command)
  return printer.text
}
