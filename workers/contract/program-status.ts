// What has become of a program in the editor.

export type ProgramQuery = {
  /** The first is the one that runs, unless there is an `image`. */
  readonly files: readonly { readonly name: string; readonly text: string }[]
  /** The image that is built from exactly these files. */
  readonly image?: string | undefined
  /** What Deploy writes to the pod template's annotation `checksum/source`. */
  readonly checksum?: string | undefined
}

export type ProgramError = {
  readonly file: string
  readonly line: number
  readonly column: number
  readonly message: string
}

export type ProgramStatus = {
  /** `outdated`: the Deployment has other texts. `not-ready`: the process runs, and has not passed its readiness probe. */
  readonly phase: 'outdated' | 'stopped' | 'rolling-out' | 'not-ready' | 'exited' | 'running'
  /** The node port of a Service that selects it. */
  readonly url?: string | undefined
  readonly logsCommand?: string | undefined
  /** The last stack trace in the logs of this version. */
  readonly error?: ProgramError | undefined
}
