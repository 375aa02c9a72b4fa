// The only user of the History API. It follows the page's stores, and keeps the address and the entries true to them.
// history-rules.ts makes the decisions.
import type { Recording } from '#workers/contract/recording.ts'
import { useConnection } from '../cluster/connection.ts'
import { can } from '../mode/use-can.ts'
import { enqueueRequest, takeRequests } from '../requests.ts'
import { newSessionId, rememberTab, useSession } from '../storage/session.ts'
import { homeView, openView, showStepView, useShownView } from '../views/shown-view.ts'
import { isPhone } from '../window-layout.ts'
import { changeWorkspace, openOverlay, useWorkspace } from '../workspace.ts'
import { type Entry, firstEntry, type Lookup, planTraversal, planWrite } from './history-rules.ts'
import { markExamLeft, publishLookup, usePlace } from './place.ts'
import { addressOf, isLessonLink, isRunLink, viewOf, withoutView } from './route.ts'
import { activityOf, asLeft, storeVisit, type VisitedRun, visitedRuns } from './visited-runs.ts'

type Opener = {
  /** Opens the run of the entry that the browser has gone to, or else what the address names. */
  reopen(run: VisitedRun | undefined): Promise<void>
  enterStep(step: number | string, isLookup: boolean): Promise<void>
}

let run: VisitedRun
let entry: Entry
/** The fragment that holds the run or the lesson, until the user leaves it. */
let fragment = ''
/** While the page is behind the browser, it must not write to the entry. */
let traversals = 0
let queue = Promise.resolve()
let awaited: { readonly entry: Entry; readonly arrive: () => void } | undefined
/** Where a look-up has been asked for, until the page has left that place. */
let leaving: Omit<Lookup, 'index' | 'shown'> | undefined

function browserEntry(): Entry | undefined {
  return (history.state as { wheelhouse?: Entry } | null)?.wheelhouse
}

/** After a reload, or Back from another page: the run that the entry showed. */
export function runOfEntry(): VisitedRun | undefined {
  return visitedRuns().find(({ key }) => key === browserEntry()?.run)
}

export function currentRun(): VisitedRun {
  return run
}

/** Returns a function that tells whether the user has gone Back or Forward since this call. */
export function watchForTraversal(): () => boolean {
  let hasMoved = false
  addEventListener('popstate', () => (hasMoved = true), { once: true })
  return () => hasMoved
}

/** Call once, when the first run has its session. */
export function followRoute(opener: Opener): void {
  const first = browserEntry() ?? firstEntry
  takeRun(first.run, true)
  showEntry(first, false)
  write()
  useShownView.subscribe(({ name, isChosen }, before) => write(name !== before.name && isChosen))
  useWorkspace.subscribe(() => write())
  usePlace.subscribe(() => write())
  const traverse = (): void => {
    traversals++
    queue = queue
      .then(() => restore(opener))
      .catch(reportError)
      .then(() => {
        traversals--
        write()
      })
  }
  // A new fragment has no state yet, and the browser must first scroll to it.
  addEventListener('popstate', () => browserEntry() && traverse())
  addEventListener('hashchange', () => browserEntry() || traverse())
}

/** Runs `open`, which goes to a lesson. That gets an entry of its own, from which Back returns to the current step and dialog. */
export async function asLookup(open: () => Promise<void>): Promise<void> {
  const { lesson } = usePlace.getState()
  const title = lesson?.sessionId === run.sessionId ? lesson.titles[0] : undefined
  const hasCatalog = useWorkspace.getState().overlay === 'lessons'
  const origin = { run: run.key, step: shownStep(), title, hasCatalog }
  leaving = origin
  await open().finally(() => {
    if (leaving === origin) leaving = undefined
  })
}

export function returnFromLookup(): void {
  if (entry.lookup) history.go(entry.lookup.index - entry.index)
}

/** Call before another run replaces the current one, and when the page is unloaded. */
export function leaveRun(recording: Recording, sessionId = useSession.getState().id): void {
  const { connection } = useConnection.getState()
  run = asLeft({ ...run, sessionId }, recording, connection.phase === 'starting' && !connection.keepsPicture)
  storeVisit(run)
}

/** Runs `change`, which switches to another session, and gives that run its entry. */
export function enterRun(change: () => void): void {
  const [before, target] = [run, awaited]
  awaited = undefined
  traversals++
  change()
  takeRun(target?.entry.run ?? '', target !== undefined)
  takeRequests('chosenView')
  showStepView(undefined)
  if (target) showEntry(target.entry)
  else if (!run.activity) openView(run.left?.view.view ?? homeView, false)
  traversals--
  if (target) target.arrive()
  else write(run.key !== before.key && !(run.activity && run.activity === before.activity))
}

/** `isAddressed`: the address describes this run. */
function takeRun(key: string, isAddressed: boolean): void {
  const { id } = useSession.getState()
  const known = visitedRuns().findLast((one) => (key ? one.key === key : one.sessionId === id))
  const activity = activityOf(id)
  const origin = isAddressed && !activity ? withoutView(location.search) : ''
  run = { key: key || newSessionId(), origin, ...known, sessionId: id, activity }
  fragment = isAddressed && isLinkFragment() ? location.hash : ''
  storeVisit(run)
  markExamLeft(activity !== 'exam' && visitedRuns().some((one) => one.activity === 'exam'))
}

function isLinkFragment(): boolean {
  return isRunLink(location.hash) || isLessonLink('', location.hash)
}

/** Resolves when the page has switched to the entry's run, or has failed to. It does not wait for the replay. */
async function restore({ reopen, enterStep }: Opener): Promise<void> {
  const plan = planTraversal(entry, browserEntry() ?? (isLinkFragment() ? 'link' : 'anchor'), run.key)
  entry = plan.entry
  if (plan.action === 'reopen') {
    await new Promise<void>((arrive, fail) => {
      awaited = { entry, arrive }
      reopen(visitedRuns().find(({ key }) => key === entry.run)).then(arrive, fail)
    }).finally(() => {
      awaited = undefined
    })
  } else if (plan.action === 'skip') {
    commit(false)
    history.back()
  } else if (plan.action === 'show') {
    fragment = isLinkFragment() ? location.hash : ''
    showEntry(entry)
  }
  if (plan.resume?.hasCatalog) openOverlay('lessons')
  if (plan.resume?.step !== undefined) await enterStep(plan.resume.step, entry.lookup !== undefined)
}

function showEntry(target: Entry, closesDialog = true): void {
  const { panel = run.activity ? 'lesson' : 'diagram', isStage = false } = target
  const view = viewOf(location.search)
  entry = target
  // A lesson's step is entered later, and would replace the view.
  if (view !== undefined && run.activity) enqueueRequest('chosenView', view)
  openView(view ?? useShownView.getState().stepView ?? homeView, false)
  changeWorkspace({ phone: panel, isStage, ...(closesDialog && { overlay: undefined }) })
}

function write(isNewPlace = false): void {
  if (traversals === 0) commit(isNewPlace)
}

function commit(isNewPlace: boolean): void {
  const { id } = useSession.getState()
  if (id !== run.sessionId) {
    run = { ...run, sessionId: id }
    storeVisit(run)
  }
  if (!can('writeAddress')) return
  const { overlay, isStage, phone } = useWorkspace.getState()
  const panel = isPhone() && phone !== 'diagram' && phone !== 'lesson' ? phone : undefined
  const begun = leaving && !isAt(leaving) ? leaving : undefined
  if (begun) leaving = undefined
  const plan = planWrite(entry, {
    run: run.key,
    isNewPlace: isNewPlace || begun !== undefined,
    hasDialog: Boolean(overlay),
    isStage,
    panel,
    isFramed: self !== top,
  })
  const next = { ...plan.entry, lookup: lookupOf(begun && { ...begun, index: plan.entry.index - 1 }) }
  const { pathname, search, hash } = location
  const query = queryOfPlace(id, plan.isNewPlace).replace(/\?$/, '')
  const isWritten = (): boolean => JSON.stringify(next) === JSON.stringify(browserEntry())
  try {
    if (query + fragment !== search + hash || !isWritten())
      history[plan.method]({ wheelhouse: next }, '', pathname + query + fragment)
  } catch {
    // A sandboxed frame allows no changes. Browsers also limit their rate: Safari throws, and Chromium ignores the call.
  }
  entry = isWritten() ? next : plan.ifRefused
  if (withoutView(query) + fragment !== withoutView(search) + hash) rememberTab(id)
  publishLookup(entry.lookup)
}

/** A look-up lasts until the page is back where it began, or in another activity. A frame has no entry to return to. */
function lookupOf(begun: Omit<Lookup, 'shown'> | undefined): Lookup | undefined {
  const origin = begun ?? (entry.lookup?.shown.activity === run.activity ? entry.lookup : undefined)
  if (!origin || isAt(origin) || self !== top) return undefined
  return { ...origin, shown: { activity: run.activity, step: shownStep() } }
}

function isAt(place: Pick<Lookup, 'run' | 'step'>): boolean {
  return place.run === run.key && place.step === shownStep()
}

/** A talk keeps its own place. */
function shownStep(): Lookup['step'] {
  const { sessionId, route } = usePlace.getState().lesson ?? {}
  return sessionId === run.sessionId && !route?.isTalk ? route?.step : undefined
}

function queryOfPlace(sessionId: string, isNewPlace: boolean): string {
  const { lesson } = usePlace.getState()
  const { name, stepView = homeView } = useShownView.getState()
  const view = name === stepView ? undefined : name
  if (!activityOf(sessionId)) return addressOf({ view }, run.origin)
  if (lesson?.sessionId === sessionId) return addressOf({ ...lesson.route, ...(!lesson.route.isTalk && { view }) })
  // The lesson is still loading.
  return isNewPlace ? '' : location.search
}
