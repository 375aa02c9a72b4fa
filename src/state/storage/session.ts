// This tab's session, which the page calls a cluster: a run with its buffers, saved in browser storage if that is available.
import { create } from 'zustand'
import type { HistoryGap } from '#common/recording/history-gap.ts'
import type { Replayed } from '#workers/contract/recording.ts'
import { withoutView } from '../route/route.ts'
import { readLocal, writeLocal } from './local-json.ts'
import { scoped } from './student-scope.ts'
import { readTabValue, writeTabValue } from './tab-json.ts'

export type SessionHead = {
  readonly id: string
  /** '' until the user names the session. An unnamed session is labeled with its contents. */
  readonly name: string
  /** The names of its main objects and files. */
  readonly contents: string
  /** False for a lesson and for someone's link, which a visit never opens unasked. Releases before 1.1 did not say. */
  readonly isOwn: boolean | undefined
  /** Wall-clock time, in ms since the Unix epoch. */
  readonly savedAt: number
  /** When the user last opened or changed it. A tab that is left open goes on saving. */
  readonly usedAt: number
  /** Rises with each change of the inputs, the branches, the buffers or the name. */
  readonly revision: number
  /** 0 if it is not known. */
  readonly sizeBytes: number
  /** The number of user actions. `first` describes the first one. */
  readonly actions: number
  readonly first: string
  /** The virtual time that the run has reached. */
  readonly nowMs: number
}

export type SessionState = {
  readonly id: string
  readonly name: string
  /** `no-storage`: the session is lost when the tab closes, as in a sandboxed frame. */
  readonly kept: 'not-yet' | 'kept' | 'no-storage'
  readonly notice?: RunNotice | undefined
}

/** A notice's button, which runs `line`. */
export type NoticeOffer = { readonly label: string; readonly line: string; readonly run: () => void }

/** A notice about a run that was opened or can be opened. */
export type RunNotice =
  | {
      readonly type: 'opened'
      readonly from: 'link' | 'file' | 'session'
      readonly name: string
      readonly actions: number
      readonly replayed: Replayed
      readonly gap: HistoryGap | undefined
      /** The sender's objects that a shared cluster lacks. */
      readonly missing?: readonly string[] | undefined
      /** The user's previous session, which remains saved. */
      readonly previous: SessionHead | undefined
    }
  /** The link or file is not a valid run. `at` locates the error. */
  | { readonly type: 'unreadable'; readonly from: 'link' | 'file'; readonly at: string }
  | { readonly type: 'incomplete-link' }
  /** A dropped directory or archive was copied to the laptop, or could not be. */
  | {
      readonly type: 'files'
      readonly message: string
      readonly isBad: boolean
      readonly offer?: NoticeOffer | undefined
    }
  /** The current run cannot be saved, and would be lost. */
  | { readonly type: 'would-lose'; readonly go: () => void }
  /** An earlier session can be resumed. */
  | { readonly type: 'last'; readonly session: SessionHead; readonly hasCrashed: boolean }
  /** The buffers of an earlier release have become a session. */
  | { readonly type: 'recovered'; readonly session: SessionHead }
  /** Another tab has opened this session, or has done so and this one continues in a copy. */
  | { readonly type: 'moved' | 'copied' }

export const useSession = create<SessionState>(() => ({ id: newSessionId(), name: '', kept: 'not-yet' }))

export function setRunNotice(notice: RunNotice | undefined): void {
  useSession.setState({ notice })
}

export function newSessionId(): string {
  return `${Date.now().toString(36)}-${Math.random().toString(36).slice(2, 10)}`
}

/** The key in localStorage of a session's unsaved text in vi and nano. */
export const swapKey = (id: string): string => `wheelhouse.swap.${id}`

export const lastSessionKey = 'wheelhouse.last-session'

/** Stores the newest session's summary separately, so that a first visit need not open the database. */
export function rememberLast(session: SessionHead | undefined): void {
  writeLocal(lastSessionKey, session)
}

export function lastSession(): SessionHead | undefined {
  return readSessionHead(readLocal(lastSessionKey))
}

/** Validates a stored value. Undefined if it is not a session summary. */
export function readSessionHead(value: unknown): SessionHead | undefined {
  if (typeof value !== 'object' || value === null) return undefined
  const { id, name, contents, isOwn, savedAt, usedAt, revision, sizeBytes, actions, first, nowMs } = value as Readonly<
    Record<string, unknown>
  >
  if (typeof id !== 'string' || !/^[\w-]{1,64}$/.test(id)) return undefined
  const count = (one: unknown) => (typeof one === 'number' && one >= 0 ? one : 0)
  return {
    id,
    name: typeof name === 'string' ? name.slice(0, 120) : '',
    contents: typeof contents === 'string' ? contents.slice(0, 200) : '',
    isOwn: typeof isOwn === 'boolean' ? isOwn : undefined,
    savedAt: count(savedAt),
    usedAt: count(usedAt ?? savedAt),
    revision: count(revision ?? savedAt),
    sizeBytes: count(sizeBytes),
    actions: count(actions),
    first: typeof first === 'string' ? first.slice(0, 200) : '',
    nowMs: count(nowMs),
  }
}

const tabKey = 'wheelhouse.tab'
/** The run at the time the page was unloaded, which may be newer than the saved session. */
export type LeftRun = {
  /** The virtual time that the run had reached. */
  readonly headMs: number
  /** Whether storage has all that the user had entered. */
  readonly isSaved?: unknown
  readonly isOwn?: unknown
  readonly files?: unknown
  readonly recording?: unknown
  readonly view?: unknown
  readonly futures?: unknown
  /** The revisions of this tab's last writes. */
  readonly writtenAt?: unknown
}
/** A tab's session and URL. They identify the run where there is no history entry, as in a frame or a duplicated tab. */
type Tab = {
  readonly id: string
  readonly name?: string
  readonly search: string
  readonly hash: string
  readonly left?: LeftRun
}

/** Returns false if storage is unavailable or full. */
export function rememberTab(id: string, left?: LeftRun): boolean {
  try {
    const { search, hash } = location
    const { name } = useSession.getState()
    sessionStorage.setItem(
      scoped(tabKey),
      JSON.stringify({ id, name, search, hash, ...(left && { left }) } satisfies Tab),
    )
    return true
  } catch {
    return false
  }
}

export function forgetTab(): void {
  writeTabValue(tabKey, undefined)
}

export type TabSession = { readonly id: string; readonly name: string; readonly left: LeftRun }

/** The session of the history entry, or else the one that this tab had open at the current URL, with its state at unload. */
export function sessionOfTab(entryId: string | undefined): TabSession | undefined {
  const { id, name = '', search = '', hash, left } = (readTabValue(tabKey) ?? {}) as Partial<Tab>
  const isSame = entryId
    ? id === entryId
    : withoutView(search) === withoutView(location.search) && hash === location.hash
  if (isSame && typeof id === 'string')
    return { id, name, left: { ...left, headMs: typeof left?.headMs === 'number' ? left.headMs : 0 } }
  return entryId ? { id: entryId, name: '', left: { headMs: 0 } } : undefined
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
