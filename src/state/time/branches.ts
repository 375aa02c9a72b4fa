// Acting in the past starts a new branch of the run. The other branches are kept, to return to them or compare them.
//
// Whether an input is a change can be misjudged, so that never decides what is deleted: what it displaces is kept too.
import { create } from 'zustand'
import type { Recording } from '#workers/contract/recording.ts'
import type { RehearsalRun } from '#workers/contract/rehearsal.ts'
import type { RunOutcome } from '#workers/contract/timeline.ts'

export type Branch = {
  /** `A`, `B`…, in order of appearance. */
  readonly name: string
  readonly recording: Recording
  /** The branch's outcome, for comparisons. It does not survive a reload. */
  readonly outcome?: RunOutcome
  /** The time at which it diverges from the current branch. */
  readonly partedAtMs: number
  readonly undone?: Undone | undefined
}

/** The results of a rehearsal, one of which has been opened as a branch. */
export type WatchedRehearsal = {
  readonly ownBranch: string
  readonly namespace: string | undefined
  /** The run that was rehearsed. */
  readonly base: Recording
  readonly runs: readonly RehearsalRun[]
}

/** What Redo restores. The current run shares the first `inputCount` inputs of `recording`, and has changed nothing since. */
export type Undone = { readonly recording: Recording; readonly inputCount: number }

/**
 * The latest Redo that a new change has replaced, and the latest run that Undo or Redo has left although commands had been entered
 * since the previous press. In each, the inputs from `inputCount` on were displaced. They have a slot each, so that reads never evict a Redo.
 */
export type Displaced = { readonly redo?: Undone | undefined; readonly commands?: Undone | undefined }

export type Branches = {
  readonly undone?: Undone | undefined
  readonly displaced?: Displaced | undefined
  readonly others: readonly Branch[]
  /** Name of the current branch. */
  readonly current: string
  /** Stored with the branches, so that a reload does not take a rehearsal for the user's own run. */
  readonly rehearsal?: WatchedRehearsal | undefined
  /** The notice about the latest branch switch or displaced Redo, until it is dismissed. */
  readonly notice:
    | { readonly type: 'forked' | 'returned' | 'recovered'; readonly atMs: number }
    /** `change` is the field and the value that the watched copy has. */
    | { readonly type: 'trial'; readonly atMs: number; readonly change: string }
    | { readonly type: 'displaced' }
    | undefined
}

/** The branch state that is saved with a session. */
export type SavedBranches = Omit<Branches, 'notice'>

const alone: Branches = {
  others: [],
  current: 'A',
  rehearsal: undefined,
  undone: undefined,
  displaced: undefined,
  notice: undefined,
}

export const useBranches = create<Branches>(() => alone)

/** Resets to a single branch, for a different run. */
export function forgetBranches(): void {
  useBranches.setState(alone)
}

/** Restores the branches of a reopened session. */
export function restoreBranches(saved: SavedBranches): void {
  useBranches.setState({ ...alone, ...saved, notice: undefined })
}

/** A branch's outcome is left out, because it is recomputed when the branch is opened. */
export function savedBranches(): SavedBranches {
  const { notice: _, others, ...saved } = useBranches.getState()
  return { ...saved, others: others.map(({ outcome: __, ...branch }) => branch) }
}

/** Whether any of the user's work lies outside the current run. */
export function hasOtherHistory(): boolean {
  const { others, undone, displaced } = useBranches.getState()
  return Boolean(others[0] ?? undone ?? displaced?.redo ?? displaced?.commands)
}

export function setWatchedRehearsal(rehearsal: WatchedRehearsal | undefined): void {
  useBranches.setState({ rehearsal })
}

/** `displaced` replaces the slots that it names. */
export function setUndone(undone: Undone | undefined, displaced: Displaced = {}): void {
  useBranches.setState((before) => ({
    undone,
    displaced: { ...before.displaced, ...displaced },
    notice: displaced.redo ? { type: 'displaced' } : before.notice,
  }))
}

/** Ends the pending Redo, and keeps it recoverable. */
export function displaceRedo(): void {
  const { undone } = useBranches.getState()
  if (undone) setUndone(undefined, { redo: undone })
}

export function noticeTrial(atMs: number, change: string): void {
  useBranches.setState({ notice: { type: 'trial', atMs, change } })
}

export function dismissNotice(): void {
  useBranches.setState({ notice: undefined })
}

/** Saves the current branch and starts a new one. */
export function leaveBranch(left: Omit<Branch, 'name' | 'undone'>): void {
  const { others, current, undone } = useBranches.getState()
  const kept = [...others, { ...left, name: current, undone }]
  useBranches.setState({
    others: kept,
    current: nextName([...kept, { name: current }]),
    undone: undefined,
    notice: { type: 'forked', atMs: left.partedAtMs },
  })
}

/** Saves the current branch, and makes what was displaced a new one. */
export function recoverBranch(slot: keyof Displaced, left: Omit<Branch, 'name' | 'undone'>): void {
  leaveBranch(left)
  useBranches.setState(({ displaced }) => ({
    displaced: { ...displaced, [slot]: undefined },
    notice: { type: 'recovered', atMs: left.partedAtMs },
  }))
}

/** Swaps the current branch with another. */
export function swapBranch(name: string, left: Omit<Branch, 'name' | 'partedAtMs' | 'undone'>): void {
  const { others, current, undone } = useBranches.getState()
  const taken = others.find((branch) => branch.name === name)
  if (!taken) return
  const kept = { ...left, name: current, partedAtMs: taken.partedAtMs, undone }
  useBranches.setState({
    others: others.map((branch) => (branch === taken ? kept : branch)),
    current: name,
    undone: taken.undone,
    notice: { type: 'returned', atMs: taken.partedAtMs },
  })
}

export function dropBranch(name: string): void {
  useBranches.setState(({ others }) => ({ others: others.filter((branch) => branch.name !== name) }))
}

function nextName(taken: readonly { readonly name: string }[]): string {
  for (let i = 0; ; i++) {
    const letter = String.fromCharCode(65 + (i % 26))
    const name = i < 26 ? letter : `${letter}${Math.floor(i / 26) + 1}`
    if (!taken.some((branch) => branch.name === name)) return name
  }
}
