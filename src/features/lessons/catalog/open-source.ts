// Opens lessons from links, URLs and the user's disk, and reports in the catalog what goes wrong.

import { readCard } from '#common/lesson/catalog.ts'
import { readExamLink } from '#common/lesson/exam-draws/exam-link.ts'
import { isPackedItem, readAssignment } from '#common/lesson/homework/assignment.ts'
import { parseIncidentKey } from '#common/lesson/incidents/incident-key.ts'
import { baseName, LessonError } from '#common/lesson/lesson-files.ts'
import { nearestName } from '#common/lesson/nearest-name.ts'
import { parsePuzzleKey } from '#common/lesson/puzzles/puzzle-key.ts'
import { successorOf } from '#common/lesson/puzzles/successor.ts'
import { enqueueRequest } from '#src/state/requests.ts'
import type { Route } from '#src/state/route/route.ts'
import { requestPersistentStorage } from '#src/state/storage/persistent-storage.ts'
import { openOverlay } from '#src/state/workspace.ts'
import { addAssignment, assignedSeed } from '../homework/assignment-store.ts'
import { scormLaunch } from '../host-capabilities.ts'
import { startLesson } from '../player/player.ts'
import { githubTree, isGitHub } from '../sources/github-tree.ts'
import { packedPrefix, unpackLink } from '../sources/lesson-link.ts'
import { addImport, historyOf, keysOf, loadSiteCatalog, useLibrary } from '../sources/library.ts'
import { directoryTree, listDirectory, zipTree } from '../sources/local-tree.ts'
import { type ImportControl, type Tree, treeOf } from '../sources/tree.ts'
import { webTree } from '../sources/web-tree.ts'
import {
  assignOwnLesson,
  beginImport,
  type CatalogState,
  endImport,
  prepareCatalog,
  reportImportProgress,
  useCatalog,
} from './catalog-store.ts'
import { useProgress } from './progress.ts'

type StartOptions = { readonly seed: number | undefined; readonly isTalk: boolean; readonly step: Route['step'] }
type Link = StartOptions & { readonly key: string }

/** What the page's address asked for, until the user has confirmed the download from another site. */
let unconfirmedLink: { readonly href: string; readonly options: StartOptions } | undefined

export function showProblem(error: unknown): undefined {
  showCatalog({ problem: error instanceof Error ? error.message : String(error), nearest: undefined })
}

/** The lesson that the address names. Undefined if the catalog has to open first, as it does for a course. */
export async function lessonOfLink(): Promise<Link | undefined> {
  const query = new URLSearchParams(location.search)
  const wanted = query.get('lesson')
  const options = { seed: seedIn(query, 'seed'), isTalk: query.has('talk'), step: stepIn(query) }
  const slide = seedIn(query, 'slide')
  if (slide && options.isTalk) enqueueRequest('slide', slide)
  const link = (key: string | undefined): Link | undefined => (key === undefined ? undefined : { key, ...options })
  if (query.has('assignment')) {
    const { query: search = location.search, fragment: hash = location.hash } = scormLaunch() ?? {}
    const assignment = readAssignment(search)
    if (assignment.items.some(isPackedItem))
      await (await import('../homework/packed-lessons.ts')).importPackedLessons(assignment, hash)
    addAssignment(assignment)
    requestPersistentStorage()
    return showCatalog({ tab: 'homework', problem: undefined })
  }
  if (location.hash.startsWith(packedPrefix)) {
    const files = await unpackLink(location.hash)
    const { title } = readCard('', 'link', files.get('index.json') ?? new Uint8Array())
    return link(await importTree(async () => treeOf(title.en, files)))
  }
  if (query.has('exam')) return showCatalog({ tab: 'exam', examLink: readExamLink(query) })
  if (!wanted) return showCatalog(query.get('lessons') === 'homework' ? { tab: 'homework' } : {})
  const name = withoutPunctuation(wanted)
  const successor = successorOf(name, options.seed)
  if (successor && !options.isTalk && !(await hasWorkOn(name))) return link(successor)
  if (parseIncidentKey(name) || parsePuzzleKey(name)) return link(name)
  await loadSiteCatalog()
  const known = [wanted, name].find((one) => useLibrary.getState().siteCards.some(({ key }) => key === one))
  if (known) {
    const { step } = options
    const moved = typeof step === 'number' ? (await historyOf(known))?.numberedSteps?.[step] : undefined
    return { ...options, key: known, step: moved ?? step }
  }
  if (!/[/.]/.test(name || wanted)) return showUnknown(wanted)
  const url = parseUrl(wanted)
  if (url.origin !== location.origin) {
    unconfirmedLink = { href: url.href, options }
    return showCatalog({ tab: 'imports', unconfirmedUrl: url.href })
  }
  // The built-in course and its sections are in the catalog. An exported site does not have their directories.
  const builtIn = /^lessons(\/(architecture|exams|outages|tasks|troubleshooting))?\/?(structure\.json)?$/
  if (builtIn.test(url.href.replace(new URL('./', location.href).href, ''))) return showCatalog({})
  return link(await importTree((control) => webTree(url, control)))
}

function showUnknown(name: string): undefined {
  const { siteCards } = useLibrary.getState()
  const nearestKey = nearestName(
    name,
    siteCards.map(({ key }) => key),
  )
  const { message } = new LessonError(name, 'this site has no such lesson')
  showCatalog({ tab: 'site', problem: message, nearest: siteCards.find(({ key }) => key === nearestKey) })
}

/** An unfinished attempt and an assignment keep the rounds that they began with. */
async function hasWorkOn(key: string): Promise<boolean> {
  const { sessionId, solved = 0, total = 0 } = useProgress.getState()[key] ?? {}
  return (sessionId !== undefined && solved < total) || (await assignedSeed(key, undefined)) !== undefined
}

/** Asks before anything is requested from another site. `OWNER/REPOSITORY` stands for GitHub. */
export async function requestUrl(text: string): Promise<void> {
  try {
    const isRepository = /^[\w-]+\/[\w.-]+$/.test(text) && !text.endsWith('.zip')
    const url = parseUrl(isRepository ? `https://github.com/${text}` : text.replace(/^github\.com\//, 'https://$&'))
    if (url.origin === location.origin) await importUrl(url.href)
    else showCatalog({ unconfirmedUrl: url.href, problem: undefined })
  } catch (error) {
    showProblem(error)
  }
}

export function importUrl(href: string): Promise<void> {
  const options = unconfirmedLink?.href === href ? unconfirmedLink.options : {}
  unconfirmedLink = undefined
  return importAndStart((control) => urlTree(new URL(href), control), options)
}

/** Imports what is at an address, and starts nothing. False if it was canceled. */
export async function importCourse(address: string): Promise<boolean> {
  const url = parseUrl(address.replace(/#.*/s, ''))
  return (await importKeys((control) => urlTree(url, control))) !== undefined
}

function urlTree(url: URL, control: ImportControl): Promise<Tree> {
  return isGitHub(url) ? githubTree(url, control) : webTree(url, control)
}

export async function importDropped(source: File | FileSystemDirectoryEntry): Promise<void> {
  if (source instanceof File) return importAndStart(() => zipTree(source))
  const listing = await listDirectory(source).catch(showProblem)
  if (listing) await importAndStart((control) => directoryTree(source.name, listing, control))
}

/** The files of an `<input webkitdirectory>`. */
export function importChosen(files: readonly File[]): Promise<void> {
  const listing = files.map((file) => [file.webkitRelativePath.replace(/^[^/]*\//, ''), file] as const)
  const [name = ''] = files[0]?.webkitRelativePath.split('/') ?? []
  return importAndStart((control) => directoryTree(baseName(name), listing, control))
}

export async function importAndStart(
  read: (control: ImportControl) => Promise<Tree>,
  options: Partial<StartOptions> = {},
): Promise<void> {
  try {
    showCatalog({ tab: 'imports' })
    const key = await importTree(read)
    if (key !== undefined) await startLesson(key, { isFresh: true, ...options })
  } catch (error) {
    showProblem(error)
  }
}

export async function importAndAssign(tree: Tree): Promise<void> {
  const key = await importTree(async () => tree).catch(showProblem)
  if (key === undefined) return
  assignOwnLesson(key)
  showCatalog({ tab: 'assign' })
}

/** Returns the key of the import's lesson if it has only one. */
async function importTree(read: (control: ImportControl) => Promise<Tree>): Promise<string | undefined> {
  const keys = await importKeys(read)
  return keys && keys.length !== 1 ? showCatalog({ tab: 'imports' }) : keys?.[0]
}

/** Undefined if the import was canceled. */
async function importKeys(read: (control: ImportControl) => Promise<Tree>): Promise<string[] | undefined> {
  useCatalog.getState().loading?.cancel()
  const controller = new AbortController()
  const { signal } = controller
  const cancel = (): void => {
    controller.abort()
    endImport()
  }
  const onProgress = (files: number): void => {
    if (!signal.aborted) reportImportProgress(files, cancel)
  }
  beginImport(cancel)
  try {
    const tree = await read({ signal, onProgress })
    signal.throwIfAborted()
    return keysOf(await addImport(tree))
  } catch (error) {
    if (signal.aborted) return undefined
    throw error
  } finally {
    if (!signal.aborted) cancel()
  }
}

function showCatalog(state: Partial<CatalogState>): undefined {
  prepareCatalog(state)
  openOverlay('lessons')
}

function parseUrl(text: string): URL {
  const url = URL.canParse(text, location.href) ? new URL(text, location.href) : undefined
  if (!url || !/^https?:$/.test(url.protocol) || url.username !== '')
    throw new LessonError(text, 'expected an http or https URL without a user name')
  return url
}

/** A link that was copied from a sentence may end with its punctuation. */
function withoutPunctuation(text: string): string {
  return text.replace(/[.,;:!?)\]]{1,4}$/, '')
}

function stepIn(query: URLSearchParams): Route['step'] {
  return seedIn(query, 'step') ?? (withoutPunctuation(query.get('step') ?? '') || undefined)
}

function seedIn(query: URLSearchParams, name: string): number | undefined {
  const text = withoutPunctuation(query.get(name) ?? '')
  return /^\d{1,9}$/.test(text) ? Number(text) : undefined
}
