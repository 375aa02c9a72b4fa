// The syntax tree of a script.

/** `ash` is BusyBox's sh, and `dash` is Debian's. */
export type Dialect = 'bash' | 'ash' | 'dash'

export type Parameter = {
  readonly type: 'parameter'
  readonly name: string
  /** `#` for the length, `!` for indirection, keys or names. */
  readonly prefix: '' | '#' | '!'
  readonly subscript?: Word | undefined
  /** Such as `:-`, `##`, `//`, `:` or `@Q`; `*` and `@` list the names with a prefix. */
  readonly operator: string
  readonly operand?: readonly Part[]
  /** The replacement, or the length of a substring. */
  readonly second?: readonly Part[] | undefined
}

export type Part =
  | Parameter
  | { readonly type: 'text'; readonly text: string; readonly quoted: boolean }
  | { readonly type: 'quotes' | 'arithmetic'; readonly parts: readonly Part[] }
  | { readonly type: 'command'; readonly body: List }
  | { readonly type: 'process'; readonly direction: '<' | '>'; readonly body: List }
  /** Errors in these two are reported when they are expanded. */
  | { readonly type: 'backquotes' | 'bad-substitution'; readonly source: string }

export type Word = {
  readonly raw: string
  readonly parts: readonly Part[]
  /** Set instead of `parts` for an argument of `declare` and similar builtins. */
  readonly assignment?: Assignment
}

export type ArrayItem = { readonly key?: Word; readonly append?: boolean; readonly value: Word }

export type Assignment = {
  readonly raw: string
  readonly name: string
  readonly subscript: Word | undefined
  readonly append: boolean
  readonly value: Word | ArrayItem[]
}

export type HereDocument = { readonly delimiter: string; readonly isLiteral: boolean; text: string }

export type Redirect = {
  /** A string is the variable of `{name}>file`. */
  readonly fd: number | string | undefined
  readonly operator: string
  readonly target: Word
  readonly document?: HereDocument
}

export type Condition =
  | { readonly type: '&&' | '||'; readonly left: Condition; readonly right: Condition }
  | { readonly type: 'not' | 'group'; readonly operand: Condition }
  | { readonly type: 'unary'; readonly operator: string; readonly operand: Word }
  | { readonly type: 'binary'; readonly operator: string; readonly left: Word; readonly right: Word }

export type CaseItem = { readonly patterns: readonly Word[]; readonly body: List; readonly terminator: string }

export type CommandBody =
  | { readonly type: 'simple'; readonly assignments: readonly Assignment[]; readonly words: readonly Word[] }
  | { readonly type: 'group' | 'subshell'; readonly body: List }
  | {
      readonly type: 'if'
      readonly branches: readonly { readonly condition: List; readonly body: List }[]
      readonly otherwise: List | undefined
    }
  | { readonly type: 'while' | 'until'; readonly condition: List; readonly body: List }
  | {
      readonly type: 'for' | 'select'
      readonly name: string
      readonly words: readonly Word[] | undefined
      readonly body: List
    }
  | { readonly type: 'arithmetic-for'; readonly clauses: readonly Word[]; readonly body: List }
  | { readonly type: 'case'; readonly subject: Word; readonly items: readonly CaseItem[] }
  | { readonly type: 'arithmetic'; readonly expression: Word }
  | { readonly type: 'condition'; readonly condition: Condition }
  | { readonly type: 'function'; readonly name: string; readonly body: Command }

export type Command = CommandBody & { readonly redirects: readonly Redirect[]; readonly line: number }

export type CommandOf<Type extends Command['type']> = Command & { readonly type: Type }

export type Pipeline = {
  /** How it is joined to the pipeline before it. */
  readonly operator: '' | '&&' | '||'
  readonly negated: boolean
  readonly timed: 'time' | 'time -p' | undefined
  readonly commands: readonly Command[]
}

export type Statement = { readonly pipelines: readonly Pipeline[]; readonly background: boolean }

export type List = readonly Statement[]
