// How a command ends.

/** Ends the command with words on standard error. Like cobrautl.ExitWithError. */
export class Failure extends Error {
  readonly code: number
  constructor(code: number, message: string) {
    super(message)
    this.code = code
  }
}

/** Ends the command with a code and no further words. */
export class Exit extends Error {
  readonly code: number
  constructor(code: number) {
    super('')
    this.code = code
  }
}
