// Gives QuickJS's errors the form that they have in Node.js, which programs print and people search for.

const wordings: readonly (readonly [RegExp, string])[] = [
  [/^cannot read property '(.*)' of (null|undefined)$/, "Cannot read properties of $2 (reading '$1')"],
  [/^cannot set property '(.*)' of (null|undefined)$/, "Cannot set properties of $2 (setting '$1')"],
  [/^'(\S+)' is not defined$/, '$1 is not defined'],
  [/^stack overflow$/, 'Maximum call stack size exceeded'],
  [/^circular reference$/, 'Converting circular structure to JSON'],
]

const maxFrames = 10

/** The expression before the parenthesis that the top frame points to. A module's wrapper shifts the columns of line 1. */
export function calleeAt(frames: string, read: (file: string) => string): string | undefined {
  const [, file, line, column] = /^.*\((\/.+):(\d+):(\d+)\)/.exec(frames) ?? []
  if (!file || line === '1') return undefined
  const before = read(file).split('\n')[Number(line) - 1]?.slice(0, Number(column)).slice(-200)
  return /([\w$][\w$.]*)\($/.exec(before ?? '')?.[1]
}

export function v8Message(name: string, message: string, callee: () => string | undefined): string {
  if (name === 'TypeError' && message === 'not a function') return `${callee() ?? 'The value'} is not a function`
  if (name === 'SyntaxError' && message === "expecting ','") return 'missing , or a closing bracket'
  if (!/^(Type|Reference|Range)Error$/.test(name)) return message
  const wording = wordings.find(([pattern]) => pattern.test(message))
  return wording ? message.replace(...wording) : message
}

export function v8Stack(name: string, message: string, frames: string): string {
  const shown = frames
    .split('\n')
    .filter((frame) => frame !== '' && !/\((native\)|core:)/.test(frame))
    .slice(0, maxFrames)
    .map((frame) => frame.replace(/^ {4}at <(?:anonymous|eval)> \((.*)\)$/, '    at $1'))
  return [message === '' ? name : `${name}: ${message}`, ...shown].join('\n')
}
