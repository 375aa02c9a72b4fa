// One terminal tab: a shell process on the laptop, and the user's input to it.

import { PasswordFilter } from '../../common/recording/password-filter.ts'
import { completeKubectl } from '../clients/kubectl/completion.ts'
import type { Cluster } from '../cluster/cluster.ts'
import type { Completion, TerminalEvent, TerminalOutput } from '../contract/terminal.ts'
import type { CompletionSource } from '../os/shell/completion.ts'
import { type ShellSession, type ShellSnapshot, shell } from '../os/shell/main.ts'
import { sanitizeOutput } from '../os/shell/sanitize.ts'
import type { Process } from '../simulation/process.ts'
import {
  type AwaitedInput,
  type AwaitedPassword,
  awaitedInputTopic,
  awaitedPasswordTopic,
  type OpenedFile,
  type OpenedUrl,
  openedFileTopic,
  openedUrlTopic,
} from '../well-known/prompt-report.ts'
import { HiddenInput } from './hidden-input.ts'
import { type Outcome, pendingOutcome } from './outcome.ts'
import type { SavedShell } from './saved/saved-state.ts'
import { Transcript } from './transcript.ts'

const newShell: ShellSnapshot = { script: '', history: [] }
const done: Outcome<void> = { result: Promise.resolve() }

export type InputMarks = { readonly isHidden?: true; readonly isUnprompted?: true }
export type MarkInput = (marks: InputMarks) => void

export class Terminal {
  readonly passwords = new PasswordFilter()
  readonly #hidden = new HiddenInput()
  readonly #cluster: Cluster
  readonly #write: (output: TerminalOutput) => void
  readonly #names: CompletionSource
  /** Reports the exit code of each line that is queued or running. */
  readonly #unfinished = new Set<(code: number) => void>()
  /** Input that arrived between the start of the process and its first instruction. */
  #queued: ((session: ShellSession) => void)[] = []
  /** The prompts that programs have reported since the last input. The one that arrives here belongs to this terminal. */
  readonly #prompts = new Set<string>()
  #stopWatchingPrompts: (() => void) | undefined
  /** Like a prompt, it belongs to the terminal that prints it. */
  #openedUrl: string | undefined
  #awaitedPassword: AwaitedPassword | undefined
  #transcript = new Transcript()
  #session: ShellSession | undefined
  #process: Process | undefined

  constructor(cluster: Cluster, names: CompletionSource, write: (output: TerminalOutput) => void) {
    this.#cluster = cluster
    this.#names = names
    this.#write = (output) => {
      this.#transcript.add(output, cluster.simulation.agenda.nowMs)
      write(output)
    }
  }

  get shell(): Process | undefined {
    return this.#process
  }

  get hasStarted(): boolean {
    return this.#session?.hasStarted() ?? false
  }

  restore(saved: SavedShell): void {
    this.#transcript = new Transcript(saved.transcript)
    this.powerOn(saved)
  }

  /** Starts the shell, unless it is running or the laptop is off. */
  powerOn(restore: ShellSnapshot = newShell): void {
    const laptop = this.#cluster.simulation.machine('laptop')
    if (this.#process?.alive || !laptop?.on) return
    const io = {
      write: (stream: TerminalOutput['stream'], text: string) => this.#print(stream, text),
      hasPane: true,
      restore,
      completers: new Map([['kubectl', completeKubectl]]),
    }
    this.#session = undefined
    this.#queued = []
    this.#process = laptop.start(
      'bash',
      shell((session) => {
        this.#session = session
        for (const act of this.#queued.splice(0)) act(session)
      }, io),
      { origin: 'user' },
    )
    this.#process.onExit(({ code }) => {
      for (const finish of this.#unfinished) finish(code)
    })
  }

  /** Runs a line, in a new shell if the last one has ended. The outcome is the exit code. */
  exec(line: string, isAfterRestore = false): Outcome<number> {
    if (isAfterRestore && this.#unfinished.size > 0) this.#restart()
    const { outcome, settle } = pendingOutcome<number>()
    const finish = (code: number): void => {
      if (!this.#unfinished.delete(finish)) return
      if (this.#unfinished.size === 0) this.#stopWatchingPrompts?.()
      const directory = this.#process?.alive ? this.#session?.directory() : undefined
      this.#emit({ type: 'exit', code, ...(directory && directory !== '~' && { directory }) })
      settle(code)
    }
    if (this.#unfinished.size === 0) this.#watchPrompts()
    this.#unfinished.add(finish)
    this.#openedUrl = undefined
    this.#awaitedPassword = undefined
    this.#hidden.start(line)
    this.#emit({ type: 'exec', line })
    this.#send('exec', line, (session) => session.run(line, finish))
    if (!this.#process?.alive) finish(255)
    return outcome
  }

  /** `mark` is told if the text may be a password, and if it answers a password prompt: at once, or later if it was typed ahead. */
  input(text: string, mark: MarkInput = () => undefined): Outcome<void> {
    const mayBeSecret = this.#hidden.isUnprompted(text)
    const isHidden = this.#hidden.type(() => mark({ isHidden: true }), text)
    const isUnprompted = mayBeSecret && !isHidden
    if (isUnprompted) mark({ isUnprompted })
    this.#prompts.clear()
    this.#emit({ type: 'stdin', text, ...(isHidden && { isHidden }), ...(isUnprompted && { isUnprompted }) })
    this.#send('stdin', isHidden || isUnprompted ? '…' : text, (session) => session.stdin(text))
    return done
  }

  hideInput(isHidden: boolean): void {
    if (this.#hidden.setEchoOff(isHidden)) this.#write({ stream: 'stdout', text: '', hidesInput: isHidden })
  }

  interrupt(): Outcome<void> {
    this.#hidden.cancel()
    this.#send('interrupt', '', (session) => session.interrupt())
    return done
  }

  /** Ends the shell and everything that runs in it. */
  close(): Outcome<void> {
    this.#cluster.simulation.input('interrupt', '', () => this.#hangUp())
    this.#emit({ type: 'close' })
    return done
  }

  snapshot(): string {
    return this.#shellSnapshot().script
  }

  save(): Omit<SavedShell, 'terminal'> {
    return { ...this.#shellSnapshot(), transcript: this.#transcript.snapshot(this.#cluster.simulation.agenda.nowMs) }
  }

  complete(line: string, cursor: number): Completion {
    return this.#session?.complete(line, cursor, this.#names) ?? { from: cursor, candidates: [] }
  }

  #shellSnapshot(): ShellSnapshot {
    return (this.#process?.alive && this.#session?.snapshot()) || newShell
  }

  #hangUp(): void {
    // The shell passes the hangup on to its jobs.
    this.#process?.signal('HUP')
    this.#process?.kill()
  }

  /** Does to the running commands what the restore of a checkpoint does. */
  #restart(): void {
    const state = this.#shellSnapshot()
    this.#cluster.simulation.input('interrupt', '', () => {
      this.#hangUp()
      this.powerOn(state)
    })
  }

  /** A marker inside the output would also end up in files and container logs. State reports do not change the run. */
  #watchPrompts(): void {
    this.#prompts.clear()
    this.#stopWatchingPrompts = this.#cluster.simulation.trace.subscribe((record) => {
      if (record.type === 'state' && record.source.endsWith(openedUrlTopic))
        this.#openedUrl = (record.state as OpenedUrl).url
      if (record.type === 'state' && record.source.endsWith(openedFileTopic))
        this.#write({ stream: 'stdout', text: '', opensFile: record.state as OpenedFile })
      if (record.type === 'state' && record.source.endsWith(awaitedPasswordTopic))
        this.#awaitedPassword = record.state as AwaitedPassword
      if (record.type === 'state' && record.source.endsWith(awaitedInputTopic))
        this.#prompts.add(sanitizeOutput((record.state as AwaitedInput).prompt, ''))
    })
  }

  #print(stream: TerminalOutput['stream'], text: string): void {
    const opensUrl = this.#openedUrl
    this.#openedUrl = undefined
    this.#write({ stream, text, ...(opensUrl && text.includes(opensUrl) && { opensUrl }) })
    this.#hidden.print(text)
    if (this.#hidden.isAtPrompt) this.passwords.reachPrompt()
    const password = this.#awaitedPassword
    if (password && text.includes(password.warning)) {
      this.#awaitedPassword = undefined
      this.passwords.expect(password.linesBefore)
      this.#write({ stream, text: '', linesBeforePassword: password.linesBefore })
    }
    const prompt = [...this.#prompts].find((one) => text.endsWith(one))
    if (prompt === undefined) return
    this.#prompts.clear()
    this.#emit({ type: 'prompt', text: prompt })
  }

  #emit(event: TerminalEvent): void {
    this.passwords.follow(event)
    if (event.type !== 'exec' && event.type !== 'stdin') this.#hidden.end(event.type === 'prompt')
    this.#write({ stream: 'stdout', text: '', event })
  }

  #send(input: string, detail: string, act: (session: ShellSession) => void): void {
    this.#cluster.simulation.input(input, detail, () => {
      // Inside the input, so that the trace names the line as the cause of what a new shell does first.
      if (input === 'exec') this.powerOn()
      if (!this.#process?.alive) return
      if (this.#session) act(this.#session)
      else this.#queued.push(act)
    })
  }
}
