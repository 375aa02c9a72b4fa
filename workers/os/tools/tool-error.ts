/** Ends a tool from code that has no Context, such as a parser. The frame prints `name: message`. */
export class ToolError extends Error {
  /** Default: the tool's `failureCode`. */
  readonly exitCode: number | undefined

  constructor(message: string, exitCode?: number) {
    super(message)
    this.exitCode = exitCode
  }
}
