// Splits a Dockerfile into stages and instructions. Like BuildKit's frontend/dockerfile/parser.
import { notSupported } from '#workers/apimachinery/not-supported.ts'
import { ClientError } from '#workers/runtime-client/connection.ts'

export type Heredoc = { readonly name: string; readonly text: string; readonly expands: boolean }

export type Instruction = {
  /** In upper case. */
  readonly name: string
  readonly flags: Readonly<Record<string, string>>
  /** What follows the flags, without line continuations. */
  readonly rest: string
  readonly heredocs: readonly Heredoc[]
  /** The whole instruction as one line. */
  readonly text: string
  readonly line: number
}

export type Stage = {
  readonly from: Instruction
  readonly image: string
  readonly name: string
  readonly steps: Instruction[]
}

export type Dockerfile = { readonly globalArgs: readonly Instruction[]; readonly stages: readonly Stage[] }

/** The supported flags of each instruction. `--link` changes only what a real cache can reuse. */
const instructionFlags: ReadonlyMap<string, string> = new Map([
  ...'ARG CMD ENTRYPOINT ENV EXPOSE LABEL MAINTAINER SHELL STOPSIGNAL USER VOLUME WORKDIR'
    .split(' ')
    .map((name) => [name, ''] as const),
  ['ADD', 'chown chmod link'],
  ['COPY', 'from chown chmod link'],
  ['FROM', 'platform'],
  ['RUN', 'mount'],
  ['HEALTHCHECK', 'interval timeout start-period start-interval retries'],
])

function parseError(line: number, message: string): ClientError {
  return new ClientError(`dockerfile parse error on line ${line}: ${message}`)
}

export function parseInstructions(source: string): Instruction[] {
  const lines = source.replace(/^\ufeff/, '').split(/\r?\n/)
  if (lines.slice(0, 3).some((line) => /^#\s*escape\s*=\s*`/i.test(line)))
    throw new ClientError(notSupported('the escape directive'))
  const isBlank = (line = ''): boolean => /^\s*(#|$)/.test(line)
  const instructions: Instruction[] = []
  for (let at = 0; at < lines.length; at++) {
    if (isBlank(lines[at])) continue
    const line = at + 1
    let text = (lines[at] ?? '').trim()
    while (/\\\s*$/.test(text)) {
      do at++
      while (at < lines.length && isBlank(lines[at]))
      text = text.replace(/\\\s*$/, '') + (lines[at] ?? '')
    }
    const [, word = '', flagText = '', rest = ''] = /^(\S*)\s*((?:--\S+\s+)*)(.*)$/s.exec(text.trim()) ?? []
    const name = word.toUpperCase()
    const heredocs: Heredoc[] = []
    const markers =
      /^(RUN|COPY|ADD)$/.test(name) && !parseList(rest) ? rest.replace(/(?<!<<-?|\w)("[^"]*"|'[^']*')/g, '') : ''
    for (const [, dash, quote, marker = ''] of markers.matchAll(/(?:^|\s)<<(-?)(["']?)([A-Za-z_][\w.]*)\2/g)) {
      const strip = (one: string): string => (dash ? one.replace(/^\t+/, '') : one)
      const end = lines.findIndex((one, index) => index > at && strip(one) === marker)
      if (end < 0) throw parseError(line, 'unterminated heredoc')
      heredocs.push({
        name: marker,
        expands: !quote,
        text: lines
          .slice(at + 1, end)
          .map((one) => `${strip(one)}\n`)
          .join(''),
      })
      at = end
    }
    if (name === 'ONBUILD') throw new ClientError(notSupported('ONBUILD'))
    if (!instructionFlags.has(name)) throw parseError(line, `unknown instruction: ${word}`)
    if (rest === '') throw parseError(line, `${name} requires at least one argument`)
    instructions.push({
      name,
      flags: parseFlags(name, flagText),
      rest,
      heredocs,
      line,
      text: `${name} ${flagText}${rest}`,
    })
  }
  return instructions
}

function parseFlags(instruction: string, text: string): Record<string, string> {
  const pairs = [...text.matchAll(/--([^=\s]+)(?:=(\S*))?/g)].map(([, name = '', value = '']) => {
    if (!instructionFlags.get(instruction)?.split(' ').includes(name))
      throw new ClientError(notSupported(`${instruction} --${name}`))
    return [name, value]
  })
  return Object.fromEntries(pairs)
}

export function parseDockerfile(source: string): Dockerfile {
  const instructions = parseInstructions(source)
  if (instructions.length === 0) throw new ClientError('the Dockerfile cannot be empty')
  const globalArgs: Instruction[] = []
  const stages: Stage[] = []
  for (const instruction of instructions) {
    const steps = stages.at(-1)?.steps ?? (instruction.name === 'ARG' ? globalArgs : undefined)
    if (instruction.name === 'FROM') {
      const [, image, name = ''] = /^(\S+)(?:\s+as\s+(\S+))?$/i.exec(instruction.rest) ?? []
      if (!image) throw parseError(instruction.line, 'FROM requires either one or three arguments')
      stages.push({ from: instruction, image, name: name.toLowerCase(), steps: [] })
    } else if (steps) steps.push(instruction)
    else throw new ClientError('no build stage in current context')
  }
  if (stages.length === 0) throw new ClientError('dockerfile contains no stages to build')
  return { globalArgs, stages }
}

/** The exec form, `["a", "b"]`. Anything else is the shell form. */
export function parseList(text: string): string[] | undefined {
  try {
    const value: unknown = JSON.parse(text)
    return Array.isArray(value) && value.every((one) => typeof one === 'string') ? value : undefined
  } catch {
    return undefined
  }
}
