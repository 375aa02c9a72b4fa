// Where a shell is in its script: one step for each source text, list, pipeline and command that has begun and not ended.
// A resumed shell enters the same constructs in the same order. Each then gets its saved step, and skips what was done.
import type { ChildProcess, ExitStatus } from '#workers/simulation/host.ts'
import type { Command, Redirect, Statement } from '../syntax/ast.ts'
import type { InputBuffer } from './input-buffer.ts'

type Position = {
  readonly kind: 'source' | 'list' | 'pipeline' | 'command'
  /** The index of the current part: a list of a source, a pipeline of a list, or a branch. */
  at?: number
  /** How many values a `for` loop has taken. */
  round?: number
  /** The text of a source, whose file may change while it runs. */
  source?: string
  /** The expanded words of a simple command, `case` or `for`. Expanding them again could repeat side effects. */
  words?: readonly string[]
  /** The positional parameters. */
  readonly args: readonly string[]
}

export type Subshell = {
  readonly process: ChildProcess
  exit: ExitStatus | undefined
  /** Set once the subshell runs. */
  save?: () => SavedShell
}

export type Step = Position & {
  /** Standard input when the step began. */
  readonly input: InputBuffer | undefined
  /** The subshells that it waits for. */
  children?: readonly Subshell[]
  /** Set if the step continues one from a checkpoint. */
  readonly resumed: SavedStep | undefined
}

export type SavedInput = { readonly text: string; readonly isEnded: boolean }

export type SavedStep = Readonly<Position> & {
  readonly input?: SavedInput
  /** A number is the exit code of one that has ended. */
  readonly children?: readonly (SavedShell | number)[]
}

export type SavedVariable = readonly [
  name: string,
  flags: string,
  value?: string | { readonly isAssociative: boolean; readonly elements: readonly (readonly [string, string])[] },
]

export type SavedJob = {
  readonly statement: Statement
  readonly shell: SavedShell
  readonly pid: number
  /** Absent if it is in no job table, as after `disown` or the end of its parent. */
  readonly id?: number
}

/** This is part of the checkpoint format, and so are the syntax trees in it. */
export type SavedShell = {
  readonly steps: readonly SavedStep[]
  readonly scopes: readonly {
    readonly kind: 'global' | 'function' | 'command'
    readonly variables: readonly SavedVariable[]
  }[]
  /** How many of the scopes were there before the first step. */
  readonly inheritedScopes: number
  readonly functions: readonly (readonly [
    string,
    { readonly body: Command; readonly file: string; readonly isExported: boolean },
  ])[]
  readonly aliases: readonly (readonly [string, string])[]
  readonly traps: readonly (readonly [string, string])[]
  readonly options: readonly string[]
  readonly directory: string
  readonly umask: number
  readonly name: string
  readonly file: string
  readonly status: number
  readonly startedAtMs: number
  readonly lastJobPid: number | undefined
  readonly redirects: readonly Redirect[]
  readonly jobs: readonly SavedJob[]
  readonly finishedJobs: readonly (readonly [pid: number, code: number])[]
  /** Programs that put themselves in the background. */
  readonly daemons: readonly { readonly argv: readonly string[]; readonly directory: string }[]
}

export class Progress {
  readonly steps: Step[] = []
  /** The saved steps that have not been entered yet. */
  pending: SavedStep[] = []
  /** While a trap runs: the progress of the script that it interrupted. */
  readonly outer: Progress | undefined

  constructor(outer?: Progress) {
    this.outer = outer
  }

  enter(kind: Step['kind'], args: readonly string[], input: InputBuffer | undefined): Step {
    if (this.pending.length > 0 && this.pending[0]?.kind !== kind) this.pending = []
    const resumed = this.pending.shift()
    const step: Step = { kind, args: resumed?.args ?? args, input, resumed }
    if (resumed?.input) input?.restore(resumed.input.text, resumed.input.isEnded)
    this.steps.push(step)
    return step
  }

  /** A step that ends early, such as `source` of a deleted file, takes its inner steps with it. */
  leave(): void {
    if (this.steps.pop()?.resumed) this.pending = []
  }
}
