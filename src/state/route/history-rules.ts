// Decides what a change does to the browser's history, and what Back and Forward do to the page.
//
// Another run and a view that the user chose each add an entry. So does a layer over the place: a dialog, the stage or a phone's
// panel. Everything else replaces the entry. A step belongs to its run and not to an entry, so Back never returns to an earlier step.
// A look-up is the exception: it always adds an entry, which says where it began.
// A new entry discards those ahead, so a dialog is no layer while Forward leads to a place.
//
// Closing a layer does not go back, because a traversal is asynchronous and would race with what the user chose in the dialog.
// Its entry is spent instead: the next entry takes its position, and Back passes over it.
import type { PhoneTab } from '../panel-names.ts'

type Step = number | string | undefined

/** Where a look-up began. The entry at `index` may not say, because a spent entry has taken the changes since. */
export type Lookup = {
  readonly index: number
  readonly run: string
  readonly step: Step
  /** Of the step, lesson or exam. */
  readonly title: string | undefined
  readonly hasCatalog: boolean
  /** What is looked up. The look-up ends when the page goes on to another activity. */
  readonly shown: { readonly activity: string | undefined; readonly step: Step }
}

export type Entry = {
  /** The key of a visited run. */
  readonly run: string
  /** Tells Back from Forward. */
  readonly index: number
  /** No entry after this index is a place. Release 1.0.0 did not write it. */
  readonly lastPlace?: number | undefined
  readonly layers: number
  /** If a layer added the entry: the number of layers under that one. */
  readonly below?: number | undefined
  readonly panel?: PhoneTab | undefined
  readonly isStage?: boolean
  /** The page has moved on to a place whose entry the browser refused. */
  readonly isBehind?: boolean
  readonly lookup?: Lookup | undefined
}

/** The page after a change. */
export type Shown = {
  readonly run: string
  readonly isNewPlace: boolean
  readonly hasDialog: boolean
  readonly isStage: boolean
  readonly panel: PhoneTab | undefined
  /** A frame shares the history of the page around it, and adds no entry. */
  readonly isFramed: boolean
}

type Write = {
  readonly method: 'pushState' | 'replaceState'
  readonly isNewPlace: boolean
  readonly entry: Entry
  /** The entry to go on from if the browser refuses, so that the next change tries again. */
  readonly ifRefused: Entry
}

type Traversal = {
  /** `reopen` switches to the entry's run, `show` restores its view and layers, and `skip` goes back once more. */
  readonly action: 'none' | 'reopen' | 'show' | 'skip'
  readonly entry: Entry
  /** What to open then, if the move leaves a look-up or enters it again. */
  readonly resume?: { readonly step: Step; readonly hasCatalog?: boolean } | undefined
}

/** Whatever layers the page opens with belong to its first entry. */
export const firstEntry: Entry = { run: '', index: 0, layers: Number.POSITIVE_INFINITY }

export function planWrite(before: Entry, shown: Shown): Write {
  const { run, hasDialog, isStage, panel, isFramed } = shown
  const isNewPlace = shown.isNewPlace || before.isBehind === true
  const countLayers = ({ index, lastPlace = 0 }: Pick<Entry, 'index' | 'lastPlace'>): number =>
    [hasDialog && lastPlace <= index, isStage, panel].filter(Boolean).length
  const isNewLayer = !isNewPlace && countLayers(before) > before.layers
  const isAdded = (isNewPlace || isNewLayer) && !isSpent(before) && !isFramed
  const index = before.index + Number(isAdded)
  const keptPlace = Math.min(before.lastPlace ?? 0, isAdded ? before.index : Number.POSITIVE_INFINITY)
  const lastPlace = isNewPlace ? Math.max(index, keptPlace) : keptPlace
  const below = isNewPlace ? undefined : isNewLayer ? before.layers : before.below
  const entry = { run, index, lastPlace, layers: countLayers({ index, lastPlace }), below, panel, isStage }
  return isAdded
    ? { method: 'pushState', isNewPlace, entry, ifRefused: { ...before, isBehind: isNewPlace } }
    : { method: 'replaceState', isNewPlace, entry, ifRefused: entry }
}

/**
 * `target` is the entry that the browser has gone to, or the kind of fragment for which it has added one: a link that holds a run
 * or a lesson, or an anchor such as "Skip to the diagram". `run` is the key of the run on screen.
 */
export function planTraversal(before: Entry, target: Entry | 'link' | 'anchor', run: string): Traversal {
  const { index, lastPlace, layers } = before
  const added = { run: '', index: index + 1, layers }
  if (target === 'anchor') return { action: 'none', entry: { ...added, lastPlace: index, below: layers } }
  if (target === 'link') return { action: 'reopen', entry: { ...added, lastPlace: added.index } }
  const origin = before.lookup?.index === target.index ? before.lookup : undefined
  const resume = origin ?? (target.lookup?.index === index ? target.lookup.shown : undefined)
  const entry = { ...target, run: origin?.run ?? target.run, lastPlace }
  if (entry.run !== run) return { action: 'reopen', entry, resume }
  if (isSpent(before) && target.index === index - 1)
    return { action: 'skip', entry: { ...before, index: target.index, below: target.below } }
  return { action: 'show', entry, resume }
}

function isSpent({ layers, below = -1 }: Entry): boolean {
  return layers <= below
}
