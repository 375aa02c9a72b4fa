import { notSupported } from '#workers/apimachinery/not-supported.ts'
/** A Vagrantfile that is invalid, or that needs more Ruby than is supported. */
export class RubyError extends Error {
  readonly line: number

  constructor(line: number, message: string) {
    super(message)
    this.line = line
  }
}

export function unsupported(line: number, what: string): never {
  throw new RubyError(line, notSupported(what))
}
