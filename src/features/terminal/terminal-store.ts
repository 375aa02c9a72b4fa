// The terminal's tabs, as the panel shows them.
import { create } from 'zustand'
import type { TerminalId } from '#workers/contract/terminal.ts'
import type { EditedFile } from './edited-file.ts'

export type TerminalTab = {
  readonly id: TerminalId
  /** The running command, or ''. */
  readonly running: string
  readonly file: EditedFile | undefined
  /** Its shell starts with its first command. */
  readonly hasShell: boolean
}

type TerminalState = {
  readonly tabs: readonly TerminalTab[]
  readonly selectedId: TerminalId
  readonly isSearching: boolean
  readonly hasTranscript: boolean
  /** Counts bells, which flash the frame and make no sound. */
  readonly bells: number
  /** Counts requests to focus the active tab. */
  readonly focusRequests: number
  /** Output is shown only up to the picture's time, as in a figure that plays its script. */
  readonly followsPicture: boolean
}

export const useTerminal = create<TerminalState>(() => ({
  tabs: [],
  selectedId: 0,
  isSearching: false,
  hasTranscript: false,
  bells: 0,
  focusRequests: 0,
  followsPicture: false,
}))

export function activeTab({ tabs, selectedId }: TerminalState = useTerminal.getState()): TerminalTab | undefined {
  return tabs.find(({ id }) => id === selectedId) ?? tabs.at(-1)
}

export function updateTab(id: TerminalId, change: Partial<TerminalTab>): void {
  useTerminal.setState(({ tabs }) => ({ tabs: tabs.map((tab) => (tab.id === id ? { ...tab, ...change } : tab)) }))
}

export function focusTab(selectedId: TerminalId): void {
  useTerminal.setState(({ focusRequests }) => ({
    selectedId,
    isSearching: false,
    hasTranscript: false,
    focusRequests: focusRequests + 1,
  }))
}

/** The machine or pod that a tab's command is connected to. */
export function hostOf({ running }: Pick<TerminalTab, 'running'>): string {
  const [, ssh, rest] = /^\s*(?:(ssh)|k(?:ubectl)?(?: -n \S+)? (?:exec|attach|debug)) (.*)/.exec(running) ?? []
  const takesValue = ssh ? /^-[iloFpJ]$/ : /^(-[nc]|--(namespace|container|image))$/
  const host = rest?.split(/\s+/).find((word, i, words) => /^\w/.test(word) && !takesValue.test(words[i - 1] ?? ''))
  return host?.replace(/^.*[@/]/, '') ?? 'laptop'
}

export function openSearch(): void {
  useTerminal.setState({ isSearching: true })
}

export function openTranscript(): void {
  useTerminal.setState({ hasTranscript: true })
}

export function closeSearch(): void {
  useTerminal.setState({ isSearching: false })
}

export function selectTab(selectedId: TerminalId): void {
  useTerminal.setState({ selectedId })
}

export function ringBell(): void {
  useTerminal.setState(({ bells }) => ({ bells: bells + 1 }))
}

export function appendTab(id: TerminalId): void {
  useTerminal.setState(({ tabs }) => ({ tabs: [...tabs, { id, running: '', file: undefined, hasShell: false }] }))
}

export function dropTab(id: TerminalId): void {
  useTerminal.setState(({ tabs }) => ({ tabs: tabs.filter((tab) => tab.id !== id) }))
}

/** Turn it off before any input, because a tab must know what its shell is running now. */
export function followPicture(followsPicture: boolean): void {
  if (useTerminal.getState().followsPicture !== followsPicture) useTerminal.setState({ followsPicture })
}
