// Commands that some part of the page wants to run in the terminal, as if typed there.
import { create } from 'zustand'
import { showPanel } from '../workspace.ts'

export type CommandRequest = {
  readonly line: string
  readonly isNewTab: boolean
  /** Set if `line` is a script for the selected tab, whichever machine that is on. */
  readonly typed?: {
    readonly interrupts: boolean
    readonly isAutomatic: boolean
    readonly needsLessonMachine?: boolean
  }
}

const maxWaiting = 20

export const useCommandRequests = create<{ readonly waiting: readonly CommandRequest[] }>(() => ({ waiting: [] }))

/** Shows the terminal and runs a line on the laptop. */
export function runInTerminal(line: string): void {
  request({ line, isNewTab: false })
}

/** Like {@link runInTerminal}, for a stage, whose terminal stays hidden. */
export function runOnStage(line: string): void {
  enqueue({ line, isNewTab: false })
}

/** Opens a new terminal tab, and runs a line in it unless that is empty. */
export function runInNewTab(line: string): void {
  request({ line, isNewTab: true })
}

/** Types a script into the selected tab. With `isAutomatic`, it takes neither the focus nor a phone's screen. */
export function typeInTerminal(script: string, interrupts = false, isAutomatic = false): void {
  request({ line: script, isNewTab: false, typed: { interrupts, isAutomatic } })
}

/** Like {@link typeInTerminal}, but opens a new tab if the selected one is on another machine than the lesson's. */
export function typeOnLessonMachine(script: string, isAutomatic = false): void {
  request({ line: script, isNewTab: false, typed: { interrupts: false, isAutomatic, needsLessonMachine: true } })
}

/** Removes and returns the queued commands, oldest first. */
export function takeCommands(): readonly CommandRequest[] {
  const { waiting } = useCommandRequests.getState()
  if (waiting.length > 0) useCommandRequests.setState({ waiting: [] })
  return waiting
}

function request(command: CommandRequest): void {
  showPanel('bottom', 'terminal', command.typed?.isAutomatic)
  enqueue(command)
}

function enqueue(command: CommandRequest): void {
  useCommandRequests.setState(({ waiting }) => ({ waiting: [...waiting, command].slice(-maxWaiting) }))
}
