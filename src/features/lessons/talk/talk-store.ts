import { create } from 'zustand'
import type { Slide } from '../../../../lesson/talk/slides.ts'
import type { Speed } from '../../../../workers/contract/playback.ts'
import type { LoggedCommand } from '../../../state/input/command-log.ts'
import type { TalkCommand } from '../../../state/lessons/talk.ts'
import { readLocal, writeLocal } from '../../../state/storage/local-json.ts'

/** A page's solution as it ran. Times are virtual. */
export type TalkRun = {
  readonly fromMs: number
  /** Absent until the run has ended. */
  readonly toMs?: number
  /** When the page's `moment` happened. */
  readonly momentMs?: number | undefined
  readonly speed: Speed
  readonly log: readonly LoggedCommand[]
}

/** What survives a reload. The browser keeps the latest talk only. */
export type SavedTalk = {
  readonly sessionId: string
  /** The session from which the talk was started. */
  readonly returnId: string | undefined
  readonly language: 'en' | 'ko'
  /** The slide on the stage. A key changes it at once, and the cluster follows. */
  readonly index: number
  /** By slide: the virtual time at which the talk left it. */
  readonly times: Readonly<Record<number, number>>
  /** By page. */
  readonly runs: Readonly<Record<number, TalkRun | undefined>>
}

export type TalkStatus = 'preparing' | 'running' | 'skipping' | 'returning' | 'ready'

export type Talk = SavedTalk & {
  readonly slides: readonly Slide[]
  readonly status: TalkStatus
  readonly cover: 'blank' | 'qr-code' | undefined
  /** The terminal is open, and the lesson stands still. */
  readonly isDetour: boolean
  /** Counts the changes of `index` and `isDetour`. */
  readonly moves: number
}

const key = 'wheelhouse.talk'

export const noTalk: Talk = {
  sessionId: '',
  returnId: undefined,
  language: 'en',
  index: 0,
  times: {},
  runs: {},
  slides: [],
  status: 'preparing',
  cover: undefined,
  isDetour: false,
  moves: 0,
}

export const useTalk = create<Talk>(() => noTalk)

export function savedTalk(): SavedTalk | undefined {
  const saved = readLocal(key) as SavedTalk | undefined
  return typeof saved?.sessionId === 'string' && Number.isInteger(saved.index) ? saved : undefined
}

export function saveTalk({ sessionId, returnId, language, index, times, runs }: SavedTalk): void {
  writeLocal(key, { sessionId, returnId, language, index, times, runs })
}

/** While something covers the slide, a key that would move only uncovers it, as in presentation programs. */
export function afterCommand(talk: Talk, command: TalkCommand): Talk {
  const { cover, isDetour, index, slides, moves } = talk
  if (command === 'blank' || command === 'qr-code') return { ...talk, cover: cover === command ? undefined : command }
  if (command === 'terminal' && !isDetour)
    return { ...talk, cover: undefined, isDetour: true, status: 'preparing', moves: moves + 1 }
  if (command === 'terminal') return { ...talk, cover: undefined }
  if (cover) return { ...talk, cover: undefined }
  if (isDetour) return { ...talk, isDetour: false, status: 'returning', moves: moves + 1 }
  const moved = index + { next: 1, back: -1, return: 0 }[command]
  return moved === index || !slides[moved] ? talk : { ...talk, index: moved, status: 'preparing', moves: moves + 1 }
}

export function perform(command: TalkCommand): void {
  useTalk.setState((talk) => afterCommand(talk, command))
}

export function openTalk(saved: SavedTalk, slides: readonly Slide[]): void {
  useTalk.setState({ ...noTalk, ...saved, slides, index: Math.min(saved.index, slides.length - 1) })
}

export function closeTalk(): void {
  useTalk.setState(noTalk)
}

export function recordSlideTime(index: number, leftMs: number): void {
  useTalk.setState((talk) => ({ times: { ...talk.times, [index]: leftMs } }))
}

export function reportStatus(status: TalkStatus): void {
  useTalk.setState({ status })
}

export function recordRun(page: number, run: TalkRun): void {
  useTalk.setState(({ runs }) => ({ runs: { ...runs, [page]: run } }))
}
