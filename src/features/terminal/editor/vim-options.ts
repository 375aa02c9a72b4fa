import type { BufferOptions } from './editor-buffer.ts'

const abbreviations: ReadonlyMap<string, keyof BufferOptions> = new Map([
  ['nu', 'number'],
  ['ai', 'autoindent'],
  ['et', 'expandtab'],
  ['ts', 'tabstop'],
  ['sw', 'shiftwidth'],
  ['sts', 'softtabstop'],
])
const maxWidth = 64

type SetResult = { readonly change: Partial<BufferOptions> } | { readonly message: string; readonly isError: boolean }

/** Evaluates one argument of `:set`: `nu`, `nonu`, `nu!`, `ts=2` or `ts?`. */
export function evaluateSet(argument: string, options: BufferOptions): SetResult {
  const [, negation, given = '', suffix] = /^(no)?([a-z]+)([!?]|=.*)?$/.exec(argument) ?? []
  const name = abbreviations.get(given) ?? given
  if (!Object.hasOwn(options, name))
    return {
      message: `"${argument}" is not supported. Supported options: ${Object.keys(options).join(', ')}`,
      isError: true,
    }
  const value = options[name as keyof BufferOptions]
  const invalid: SetResult = { message: `E474: Invalid argument: ${argument}`, isError: true }
  if (typeof value === 'boolean') {
    if (suffix === '?') return { message: `${value ? '' : 'no'}${name}`, isError: false }
    return suffix?.startsWith('=') ? invalid : { change: { [name]: suffix === '!' ? !value : !negation } }
  }
  if (negation) return invalid
  if (suffix === undefined || suffix === '?') return { message: `${name}=${value}`, isError: false }
  const width = Number(/^=(\d+)$/.exec(suffix)?.[1])
  return width >= (name === 'tabstop' ? 1 : 0) && width <= maxWidth ? { change: { [name]: width } } : invalid
}

type Vimrc = {
  readonly options: BufferOptions
  readonly isColored: boolean
  /** The options and lines that have no effect here. */
  readonly ignored: readonly string[]
}

/** Applies the `set` and `syntax` lines of a .vimrc. */
export function evaluateVimrc(text: string, defaults: BufferOptions): Vimrc {
  let options = defaults
  let isColored = true
  const ignored: string[] = []
  for (const line of text.split(/[\n|]/).map((one) =>
    one
      .replace(/(^|\s)".*/, '')
      .replace(/^[\s:]+/, '')
      .trim(),
  )) {
    const [command = '', ...words] = line.split(/\s+/)
    if (/^sy(n|ntax)? (on|enable|off)$/.test(line)) isColored = words[0] !== 'off'
    else if (/^(se|set|setl|setlocal)$/.test(command))
      for (const word of words) {
        const result = evaluateSet(word, options)
        if ('change' in result) options = { ...options, ...result.change }
        else if (word !== 'nocompatible') ignored.push(word)
      }
    else if (line !== '') ignored.push(line)
  }
  return { options, isColored, ignored }
}
