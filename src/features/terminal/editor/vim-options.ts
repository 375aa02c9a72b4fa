import type { BufferOptions } from './editor-buffer.ts'

const abbreviations: ReadonlyMap<string, keyof BufferOptions> = new Map([
  ['nu', 'number'],
  ['rnu', 'relativenumber'],
  ['ai', 'autoindent'],
  ['et', 'expandtab'],
  ['ts', 'tabstop'],
  ['sw', 'shiftwidth'],
  ['sts', 'softtabstop'],
])
/** Settings that describe what this editor always does. */
const alwaysSet =
  /^(nocompatible|nocp|ruler|ru|hlsearch|hls|incsearch|is|showmode|smd|mouse=a|(backspace|bs)=(2|indent,eol,start)|(encoding|enc)=utf-?8)$/
const yamlAutocommand = /^au(?:tocmd)? +(?:FileType +(?:\S+,)?yaml|Buf\S+ +\S*\bya?ml)\S* +/i
const maxWidth = 64

type SetResult = { readonly change: Partial<BufferOptions> } | { readonly message: string; readonly isError: boolean }

/** Evaluates one argument of `:set`: `nu`, `nonu`, `nu!`, `ts=2` or `ts?`. */
export function evaluateSet(argument: string, options: BufferOptions): SetResult {
  if (alwaysSet.test(argument)) return { change: {} }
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

/** Applies the `set` and `syntax` lines of a .vimrc, including those in an autocommand for YAML. */
export function evaluateVimrc(text: string, defaults: BufferOptions, isYaml = false): Vimrc {
  let options = defaults
  let isColored = true
  const ignored: string[] = []
  const lines = text.split('\n').map(trimLine)
  // Autocommands run when the file opens, after the whole .vimrc.
  const commands = [
    ...lines.filter((line) => !yamlAutocommand.test(line)),
    ...lines.filter((line) => isYaml && yamlAutocommand.test(line)).map((line) => line.replace(yamlAutocommand, '')),
  ]
  for (const line of commands.flatMap((one) => one.split('|')).map(trimLine)) {
    const [command = '', ...words] = line.split(/\s+/)
    if (/^sy(n|ntax)? (on|enable|off)$/.test(line)) isColored = words[0] !== 'off'
    else if (/^(se|set|setl|setlocal)$/.test(command))
      for (const word of words) {
        const result = evaluateSet(word, options)
        if ('change' in result) options = { ...options, ...result.change }
        else ignored.push(word)
      }
    else if (line !== '') ignored.push(line)
  }
  return { options, isColored, ignored }
}

function trimLine(line: string): string {
  return line
    .replace(/(^|\s)".*/, '')
    .replace(/^[\s:]+/, '')
    .trim()
}
