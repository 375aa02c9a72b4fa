// The session that this tab works on: a run with a name, kept in the browser's storage when there is any.
import { create } from 'zustand'
import type { HistoryGap } from '../../../recording/history-gap.ts'
import type { Replayed } from '../../../workers/contract/recording.ts'
import { readLocal, writeLocal } from './local-json.ts'

export type SessionHead = {
  readonly id: string
  /** '' until the reader has given it one: then it is called after its first action. */
  readonly name: string
  /** Real time, in ms since 1970. */
  readonly savedAt: number
  /** How much a person did in it, and what came first. */
  readonly actions: number
  readonly first: string
  /** Virtual time that it has come to. */
  readonly nowMs: number
}

export type SessionState = {
  readonly id: string
  readonly name: string
  /** `no-storage`: it is gone with the tab, as in a sandboxed frame. */
  readonly kept: 'not-yet' | 'kept' | 'no-storage'
}

/** What the reader is to be told about the run that was opened, or could be. */
export type RunNotice =
  | {
      readonly type: 'opened'
      readonly from: 'link' | 'file' | 'session'
      readonly name: string
      readonly actions: number
      readonly replayed: Replayed
      readonly gap: HistoryGap | undefined
      /** The reader's own run, which is kept. */
      readonly previous: SessionHead | undefined
    }
  /** A link or a file that is no run; `at` says where it is wrong. */
  | { readonly type: 'unreadable'; readonly from: 'link' | 'file'; readonly at: string }
  /** A dropped directory or archive was copied to the laptop, or could not be. */
  | {
      readonly type: 'chart'
      readonly name: string
      readonly outcome: 'chart' | 'directory' | 'too-large' | 'unreadable'
      /** The pictures and other large files that were left out. */
      readonly skipped?: readonly string[]
    }
  /** The run in hand cannot be kept, and would be lost. */
  | { readonly type: 'would-lose'; readonly go: () => void }
  /** There is an earlier session to go on with. */
  | { readonly type: 'last'; readonly session: SessionHead }

export const useSession = create<SessionState>(() => ({ id: newSessionId(), name: '', kept: 'not-yet' }))
export const useRunNotice = create<{ readonly notice: RunNotice | undefined }>(() => ({ notice: undefined }))

export function setRunNotice(notice: RunNotice | undefined): void {
  useRunNotice.setState({ notice })
}

export function newSessionId(): string {
  return `${Date.now().toString(36)}-${Math.random().toString(36).slice(2, 10)}`
}

const lastKey = 'wheelhouse.last-session'

/** Remembers the newest session apart from the others, so that it can be offered without looking through them. */
export function rememberLast(session: SessionHead | undefined): void {
  writeLocal(lastKey, session)
}

export function lastSession(): SessionHead | undefined {
  return readSessionHead(readLocal(lastKey))
}

/** Whatever lies in storage, only what is a head gets through. */
export function readSessionHead(value: unknown): SessionHead | undefined {
  if (typeof value !== 'object' || value === null) return undefined
  const { id, name, savedAt, actions, first, nowMs } = value as Readonly<Record<string, unknown>>
  if (typeof id !== 'string' || !/^[\w-]{1,64}$/.test(id)) return undefined
  const count = (one: unknown) => (typeof one === 'number' && one >= 0 ? one : 0)
  return {
    id,
    name: typeof name === 'string' ? name.slice(0, 120) : '',
    savedAt: count(savedAt),
    actions: count(actions),
    first: typeof first === 'string' ? first.slice(0, 200) : '',
    nowMs: count(nowMs),
  }
}

const tabKey = 'wheelhouse.tab'
/** The run as it was when the page went, which may be newer than what the browser's storage has of it. */
export type LeftRun = {
  /** The virtual time that it had come to. */
  readonly headMs: number
  readonly recording?: unknown
  readonly view?: unknown
  /** `savedAt` of this tab's last writes. */
  readonly writtenAt?: unknown
}
/** What a tab was opened with, so that a reload brings its session back and another address does not. */
type Tab = {
  readonly id: string
  readonly name?: string
  readonly search: string
  readonly hash: string
  readonly left?: LeftRun
}

/** False: there is no storage, or not enough of it. */
export function rememberTab(id: string, left?: LeftRun): boolean {
  try {
    const { search, hash } = location
    const { name } = useSession.getState()
    sessionStorage.setItem(tabKey, JSON.stringify({ id, name, search, hash, ...(left && { left }) } satisfies Tab))
    return true
  } catch {
    return false
  }
}

export function forgetTab(): void {
  try {
    sessionStorage.removeItem(tabKey)
  } catch {
    // No storage: there is nothing to forget.
  }
}

/** The session that was open in this tab at this address, and how it was left. */
export function sessionOfTab(): { readonly id: string; readonly name: string; readonly left: LeftRun } | undefined {
  try {
    const tab = JSON.parse(sessionStorage.getItem(tabKey) ?? '{}') as Partial<Tab>
    const { id, name = '', search, hash, left } = tab
    if (search !== location.search || hash !== location.hash || typeof id !== 'string') return undefined
    return { id, name, left: { ...left, headMs: typeof left?.headMs === 'number' ? left.headMs : 0 } }
  } catch {
    return undefined
  }
}

export function nameSession(name: string): void {
  useSession.setState({ name })
}

export function continueAsCopy(copyId: string): void {
  useSession.setState({ id: copyId })
}

export function reportSessionSaved(isSaved: boolean): void {
  useSession.setState({ kept: isSaved ? 'kept' : 'no-storage' })
}

export function enterSession(id: string, name: string): void {
  useSession.setState({ id, name, kept: 'not-yet' })
}
