// Acting in the past starts a new branch of the run. The other branches are kept, to return to them or compare them.
import { create } from 'zustand'
import type { Recording } from '../../../workers/contract/recording.ts'
import type { RunOutcome } from '../../../workers/contract/timeline.ts'

export type Branch = {
  /** `A`, `B`…, in order of appearance. */
  readonly name: string
  readonly recording: Recording
  /** What it came to, for comparing; not kept over a reload. */
  readonly outcome?: RunOutcome
  /** Where it and the current branch part. */
  readonly partedAtMs: number
}

export type Branches = {
  readonly others: readonly Branch[]
  /** Name of the current branch. */
  readonly current: string
  /** A run was just left for another: shown until the reader has seen it. */
  readonly notice: { readonly type: 'forked' | 'undone' | 'returned'; readonly atMs: number } | undefined
}

/** What a session keeps of them. */
export type SavedBranches = Pick<Branches, 'others' | 'current'>

const maxBranches = 8
const alone: Branches = { others: [], current: 'A', notice: undefined }

export const useBranches = create<Branches>(() => alone)

/** Another run altogether: it has one branch. */
export function forgetBranches(): void {
  useBranches.setState(alone)
}

/** The branches of a session that is opened again. */
export function restoreBranches({ others, current }: SavedBranches): void {
  useBranches.setState({ others, current, notice: undefined })
}

export function dismissNotice(): void {
  useBranches.setState({ notice: undefined })
}

/** Keeps the current branch, as it is left for a new one. */
export function leaveBranch(left: Omit<Branch, 'name'>, type: 'forked' | 'undone'): void {
  const { others, current } = useBranches.getState()
  const kept = [...others, { ...left, name: current }].slice(-maxBranches)
  useBranches.setState({
    others: kept,
    current: nextName([...kept, { name: current }]),
    notice: { type, atMs: left.partedAtMs },
  })
}

/** Swaps the current branch with another. */
export function swapBranch(name: string, left: Omit<Branch, 'name' | 'partedAtMs'>): void {
  const { others, current } = useBranches.getState()
  const taken = others.find((branch) => branch.name === name)
  if (!taken) return
  const kept = { ...left, name: current, partedAtMs: taken.partedAtMs }
  useBranches.setState({
    others: others.map((branch) => (branch === taken ? kept : branch)),
    current: name,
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
