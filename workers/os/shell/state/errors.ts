// The exceptions that unwind a running script, and the limits that protect the simulation from one.

export const limits = {
  /** Of one value, one command line, one command substitution, or the unread content of a pipe. */
  characters: 32 * 1024 ** 2,
  /** Of all variables of a shell together. */
  variableCharacters: 64 * 1024 ** 2,
  /** That one command line expands to. */
  words: 500_000,
  /** Of functions, `eval`, `source` and traps. */
  callDepth: 1000,
  /** Of shells that start each other. */
  shellDepth: 100,
  /** Started by one shell and its descendants, and still running. */
  processes: 500,
} as const

/** Abandons the current line of a script. A fatal one also ends a shell that is not interactive. */
export class ShellError extends Error {
  readonly isFatal: boolean
  isReported = false

  constructor(message: string, isFatal = false) {
    super(message)
    this.isFatal = isFatal
  }
}

export function limitError(what: string, limit: number): ShellError {
  return new ShellError(`${what} exceeds the limit of ${limit} in this simulation`, true)
}

export function checkLength(length: number): void {
  if (length > limits.characters) throw limitError('the length of an expansion', limits.characters)
}

export function checkWordCount(count: number): void {
  if (count > limits.words) throw limitError('the number of words', limits.words)
}

/** Fails one command. The script continues. */
export class CommandError extends Error {
  readonly status: number

  constructor(message: string, status = 1) {
    super(message)
    this.status = status
  }
}

/** `exit`, `return`, `break`, `continue`, or Ctrl-C in an interactive shell. */
export class Jump extends Error {
  readonly kind: 'exit' | 'return' | 'break' | 'continue' | 'interrupt'
  readonly status: number
  /** The number of loops to leave. */
  levels: number

  constructor(kind: Jump['kind'], status: number, levels = 1) {
    super(kind)
    this.kind = kind
    this.status = status
    this.levels = levels
  }
}
