// Shell patterns, with extglob. Matching tracks the set of reachable positions, so it never backtracks.
import { limitError } from '../state/errors.ts'

type Node =
  | { readonly type: 'char'; readonly test: (char: string) => boolean }
  | { readonly type: 'star' }
  | { readonly type: 'group'; readonly operator: string; readonly alternatives: readonly (readonly Node[])[] }

export type PatternOptions = { readonly extglob?: boolean; readonly ignoreCase?: boolean }

/** Text indexed by character. */
export type Characters = string | readonly string[]

const maxSteps = 30_000_000
const maxNesting = 50
const maxLength = 100_000

const classes: Readonly<Record<string, RegExp>> = {
  alnum: /[\p{L}\d]/u,
  alpha: /\p{L}/u,
  ascii: /\p{ASCII}/u,
  blank: /[ \t]/,
  cntrl: /\p{Cc}/u,
  digit: /\d/,
  graph: /[^\p{Cc}\s]/u,
  lower: /\p{Ll}/u,
  print: /\P{Cc}/u,
  punct: /[!-/:-@[-`{-~]/,
  space: /\s/,
  upper: /\p{Lu}/u,
  word: /\w/,
  xdigit: /[\da-f]/i,
}

export function characters(text: string): Characters {
  return /[\ud800-\udbff]/.test(text) ? [...text] : text
}

export function sliceCharacters(text: Characters, from: number, to?: number): string {
  return typeof text === 'string' ? text.slice(from, to) : text.slice(from, to).join('')
}

export function escapePattern(text: string): string {
  return text.replace(/[\\*?[\]()|!^@+-]/g, '\\$&')
}

export class Pattern {
  /** The only text that matches, if there is no wildcard. */
  readonly literal: string | undefined
  readonly #source: readonly string[]
  readonly #options: PatternOptions
  readonly #nodes: readonly Node[] = []
  #position = 0
  #hasWildcard = false
  #steps = 0

  constructor(source: string, options: PatternOptions = {}) {
    const isPlain = !options.ignoreCase && !/[*?[(]/.test(source.replace(/\\./gs, ''))
    if (!isPlain && source.length > maxLength) throw limitError('the length of a pattern', maxLength)
    this.#source = isPlain ? [] : [...source]
    this.#options = options
    if (!isPlain) this.#nodes = this.#sequence(0)
    this.literal = this.#hasWildcard || options.ignoreCase ? undefined : source.replace(/\\(.)/gs, '$1')
  }

  /** The number of characters compared so far. */
  get steps(): number {
    return this.#steps
  }

  matches(text: string): boolean {
    if (this.literal !== undefined) return text === this.literal
    const all = characters(text)
    return this.ends(all, 0).at(-1) === all.length
  }

  /** The ends of the matches that start at `start`, nearest first. With `direction` -1, the starts of those that end there. */
  ends(text: Characters, start: number, direction: 1 | -1 = 1): readonly number[] {
    if (this.literal === undefined) return this.#advance(this.#nodes, text, [start], direction)
    const end = start + direction * characters(this.literal).length
    this.#count(1)
    return end >= 0 && sliceCharacters(text, Math.min(start, end), Math.max(start, end)) === this.literal ? [end] : []
  }

  #count(steps: number): void {
    this.#steps += steps
    if (this.#steps > maxSteps) throw limitError('the work to match a pattern', maxSteps)
  }

  #advance(nodes: readonly Node[], text: Characters, from: readonly number[], direction: 1 | -1): readonly number[] {
    let positions = from
    for (let index = 0; index < nodes.length && positions.length > 0; index++) {
      const node = nodes[direction > 0 ? index : nodes.length - 1 - index] as Node
      if (node.type === 'star') positions = reachable(text, positions[0] ?? 0, direction)
      else if (node.type === 'group') positions = this.#group(node, text, positions, direction)
      else
        positions = positions
          .filter((at) => {
            const char = text[direction > 0 ? at : at - 1]
            return char !== undefined && node.test(char)
          })
          .map((at) => at + direction)
      this.#count(positions.length + 4)
    }
    return positions
  }

  #group(
    node: Extract<Node, { type: 'group' }>,
    text: Characters,
    from: readonly number[],
    direction: 1 | -1,
  ): number[] {
    const { operator, alternatives } = node
    const step = (starts: readonly number[]) =>
      alternatives.flatMap((nodes) => this.#advance(nodes, text, starts, direction))
    const sorted = (positions: Iterable<number>) => [...positions].sort((a, b) => (a - b) * direction)
    const found = new Set(operator === '?' || operator === '*' ? from : [])
    if (operator === '!')
      for (const start of from) {
        const excluded = new Set(step([start]))
        this.#count(text.length * 10)
        for (const end of reachable(text, start, direction)) if (!excluded.has(end)) found.add(end)
      }
    else
      for (let fresh = from; fresh.length > 0; ) {
        fresh = sorted(new Set(step(fresh).filter((end) => !found.has(end))))
        this.#count(fresh.length * 10 + 10)
        for (const end of fresh) found.add(end)
        if (operator === '@' || operator === '?') break
      }
    return sorted(found)
  }

  #sequence(depth: number): Node[] {
    const nodes: Node[] = []
    for (;;) {
      const char = this.#source[this.#position]
      if (char === undefined || (depth > 0 && (char === '|' || char === ')'))) return nodes
      this.#position++
      const wildcard = this.#wildcard(char, depth)
      this.#hasWildcard ||= wildcard !== undefined
      const own = wildcard || char !== '\\' ? char : (this.#source[this.#position++] ?? char)
      nodes.push(wildcard ?? this.#character((other) => other === own))
    }
  }

  #wildcard(char: string, depth: number): Node | undefined {
    const start = this.#position
    this.#count(10)
    if (this.#options.extglob && '?*+@!'.includes(char) && this.#source[start] === '(' && depth < maxNesting) {
      const alternatives: Node[][] = []
      do {
        this.#position++
        alternatives.push(this.#sequence(depth + 1))
      } while (this.#source[this.#position] === '|')
      if (this.#source[this.#position++] === ')') return { type: 'group', operator: char, alternatives }
      this.#position = start
    }
    if (char === '*') return { type: 'star' }
    if (char === '?') return { type: 'char', test: () => true }
    const bracket = char === '[' ? this.#bracket() : undefined
    if (!bracket) this.#position = start
    return bracket
  }

  #bracket(): Node | undefined {
    const source = this.#source
    const isNegated = source[this.#position] === '!' || source[this.#position] === '^'
    const tests: ((char: string) => boolean)[] = []
    const member = () =>
      (source[this.#position++] === '\\' ? source[this.#position++] : source[this.#position - 1]) ?? ''
    for (this.#position += Number(isNegated); source[this.#position] !== ']' || tests.length === 0; ) {
      if (this.#position >= source.length) return undefined
      this.#count(10)
      const [whole, name = ''] = /^\[:(\w+):\]/.exec(source.slice(this.#position, this.#position + 12).join('')) ?? []
      if (whole) {
        this.#position += whole.length
        tests.push((char) => Object.hasOwn(classes, name) && classes[name]?.test(char) === true)
        continue
      }
      const low = member()
      const isRange = source[this.#position] === '-' && source[this.#position + 1] !== ']'
      this.#position += Number(isRange)
      const high = isRange ? member() : low
      tests.push((char) => char >= low && char <= high)
    }
    this.#position++
    return this.#character((char) => tests.some((test) => test(char)), isNegated)
  }

  #character(test: (char: string) => boolean, isNegated = false): Node {
    const folded = (char: string) => test(char) || test(char.toLowerCase()) || test(char.toUpperCase())
    const matches = this.#options.ignoreCase ? folded : test
    return { type: 'char', test: isNegated ? (char) => !matches(char) : matches }
  }
}

function reachable(text: Characters, start: number, direction: 1 | -1): number[] {
  const positions: number[] = []
  for (let at = start; at >= 0 && at <= text.length; at += direction) positions.push(at)
  return positions
}
