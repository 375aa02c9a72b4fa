// Terminal input and output.

/** A terminal tab, 0 to 99. Each has its own shell, which starts with its first command. Omitted means 0. */
export type TerminalId = number

export type TerminalOutput = {
  readonly stream: 'stdout' | 'stderr'
  readonly text: string
  readonly terminal?: TerminalId
  /** The virtual time at which it was printed. Output in frames has it. */
  readonly atMs?: number
  /** Comes with empty text. Lets the page rebuild its tabs, and what runs in them, from a replay. */
  readonly event?: TerminalEvent
  /** The command asks for this URL to be opened in a browser. */
  readonly opensUrl?: string
  /** The command reads this many lines, and then a password for which a placeholder will do. */
  readonly linesBeforePassword?: number
  /** A program has turned the echo of typed text off or on, as `read -s` does. */
  readonly hidesInput?: boolean
  /** `code` asks for an absolute path to be opened in the editor. */
  readonly opensFile?: { readonly machine: string; readonly path: string; readonly isDirectory: boolean }
}

/** Output, with the virtual time at which it was printed. */
export type TimedText = { readonly atMs: number; readonly text: string }

export type TerminalEvent =
  | { readonly type: 'exec'; readonly line: string }
  | { readonly type: 'stdin'; readonly text: string; readonly isHidden?: boolean; readonly isUnprompted?: boolean }
  /** `directory` is the shell's working directory as a prompt shows it, unless that is `~`. */
  | { readonly type: 'exit'; readonly code: number; readonly directory?: string }
  /** A program within the running line, such as a shell behind ssh, has printed this prompt and waits for a command. */
  | { readonly type: 'prompt'; readonly text: string }
  | { readonly type: 'close' }

export type Completion = {
  /** The offset in the line at which a candidate is inserted. */
  readonly from: number
  readonly candidates: readonly { readonly text: string; readonly hint: string }[]
}
