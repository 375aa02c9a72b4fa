// Autosave: hands the page's cluster to its writer after every edit and input, and every few seconds. An untouched one is not stored.
import type { Recording } from '#workers/contract/recording.ts'
import { fileSync } from '../../bridge/files/connect-files.ts'
import { recoveryText } from '../../i18n/core/recovery.ts'
import { textOf } from '../../i18n/text.ts'
import { type Exercise, setExercise } from '../../state/exercise.ts'
import { buffers } from '../../state/files/buffers.ts'
import { firstExample, hasTypedText, noFiles, type SavedFiles } from '../../state/files/file-buffer.ts'
import { describeInput } from '../../state/input/describe-input.ts'
import { attemptKey } from '../../state/lessons/lesson.ts'
import { copyDraft } from '../../state/lessons/lesson-drafts.ts'
import { readLocal, watchLocal, writeLocal } from '../../state/storage/local-json.ts'
import { markRunUnsaved } from '../../state/storage/page-problems.ts'
import { currentPageView } from '../../state/storage/page-view.ts'
import { requestPersistentStorageSilently } from '../../state/storage/persistent-storage.ts'
import { useRunProblems } from '../../state/storage/run-problems.ts'
import {
  continueAsCopy,
  enterSession,
  nameSession,
  newSessionId,
  rememberLast,
  rememberTab,
  reportSessionSaved,
  type SessionHead,
  setRunNotice,
  useSession,
} from '../../state/storage/session.ts'
import { hasOtherHistory, savedBranches } from '../../state/time/branches.ts'
import { actionsIn, dismissWelcome, hasOwnWork, ownInputs, shopFile } from '../../state/welcome.ts'
import { saveSession, storedHeads } from './storage/session-store.ts'
import { type ClaimedSession, type SessionContent, SessionWriter } from './storage/session-writer.ts'
import { sizeOf } from './storage/size-of.ts'

type OpenSession = {
  readonly writer: SessionWriter
  files: SavedFiles | undefined
  /** Undefined until the page has chosen the run. */
  run: Pick<SessionContent, 'recording' | 'futures'> | undefined
  summary: Pick<SessionHead, 'contents' | 'isOwn'>
}

export type SessionSource = {
  readonly claimed?: ClaimedSession | undefined
  /** The default is those of `claimed`. */
  readonly files?: SavedFiles | undefined
  /** False for a lesson and for someone's link. */
  readonly isOwn?: boolean
  /** The default is that of `claimed`. */
  readonly exercise?: Exercise | undefined
}

/** Chromium takes seconds to write localStorage to disk, so the journal does not outlast a browser that is killed. */
const storeAfterEditMs = 400
/** Storing a larger cluster would delay the next keystroke. It waits for the periodic autosave. */
const maxBytesAfterEdit = 2_000_000

let editTimer: ReturnType<typeof setTimeout> | undefined
let open = openSession(useSession.getState().id, { isOwn: true })
const storedOriginals = new WeakSet<Recording>()

function openSession(
  id: string,
  { claimed, files = claimed?.session.files, isOwn = false }: SessionSource,
): OpenSession {
  const writer: SessionWriter = new SessionWriter(id, claimed, {
    // An exam has a dialog of its own.
    onMoved: () => writer === open.writer && !isRunningExamTask(writer.id) && setRunNotice({ type: 'moved' }),
    onCopied(fromId, copyId) {
      copyDraft(fromId, copyId)
      if (writer !== open.writer) return
      continueAsCopy(copyId)
      setRunNotice({ type: 'copied' })
    },
  })
  const head = claimed?.session.head
  return {
    writer,
    files,
    run: undefined,
    summary: { contents: head?.contents ?? '', isOwn: head ? isOwnCluster(head) : isOwn },
  }
}

/** Switches to another session and its buffers. `noteRun` then names its run. */
export function takeSession(id: string, name: string, source: SessionSource = {}): void {
  buffers.save()
  clearTimeout(editTimer)
  if (!open.writer.isSaved) void open.writer.flush()
  open = openSession(id, source)
  fileSync.reset()
  buffers.enter(open.files ?? noFiles, source.isOwn === true && !open.files)
  dismissWelcome()
  setExercise(source.exercise ?? source.claimed?.session.view.exercise)
  enterSession(id, name)
  markRunUnsaved(false)
}

/** Call once. */
export function startAutosave(): void {
  buffers.onSave((files) => {
    open.files = files
    if (!update()) return false
    clearTimeout(editTimer)
    if (!open.writer.isSaved) void store()
    else if ((open.writer.latest?.head.sizeBytes ?? 0) <= maxBytesAfterEdit)
      editTimer = setTimeout(() => void store(), storeAfterEditMs)
    return open.writer.isSaved
  })
  const checkOwner = (): void => void open.writer.checkOwner()
  watchLocal(/^wheelhouse\.owner\./, checkOwner)
  // A page that the browser has frozen gets no storage events.
  document.addEventListener('visibilitychange', checkOwner)
}

export function currentWriter(): SessionWriter {
  return open.writer
}

/** Names the session's run, and stores nothing. */
export function noteRun(recording: Recording): void {
  open.run = { recording, futures: savedBranches() }
}

/** Makes an input outlast the tab at once. */
export function journalRun(recording: Recording): void {
  noteRun(recording)
  buffers.save()
  update()
}

/** Undefined: nothing was stored. */
export function keepSession(recording: Recording): Promise<SessionHead | undefined> {
  journalRun(recording)
  return store()
}

export function summarizeSession(summary: Partial<OpenSession['summary']>): void {
  open.summary = { ...open.summary, ...summary }
}

/** Whether the cluster holds anything that the user would miss. */
export function hasWork(recording: Recording): boolean {
  const { files, closed } = buffers.store.getState()
  const hasBuffers = [...files, ...closed].some(
    (buffer) => hasTypedText(buffer) || !['', firstExample, shopFile].includes(buffer.example),
  )
  return hasBuffers || hasOwnWork(recording) || hasOtherHistory()
}

/** Returns whether there is anything to store. */
function update(): boolean {
  const { writer, run, files, summary } = open
  const { name } = useSession.getState()
  if (!run || !(writer.latest || name !== '' || hasWork(run.recording))) return false
  requestPersistentStorageSilently()
  const isFirst = !writer.latest
  const inputs = actionsIn(ownInputs(run.recording))
  const head = {
    ...summary,
    name,
    actions: inputs.length,
    first: describeInput(inputs.find(({ type }) => type !== 'close-terminal')),
    nowMs: run.recording.untilMs,
    sizeBytes: sizeOf(run) + sizeOf(files),
  }
  // A journal would change an original that has no copy yet.
  writer.update({ ...run, head, files, view: currentPageView() }, !unstoredOriginal())
  if (isFirst) rememberLast(open.writer.latest?.head)
  return true
}

async function store(): Promise<SessionHead | undefined> {
  clearTimeout(editTimer)
  const { writer } = open
  const original = unstoredOriginal()
  if (original) {
    await keepOriginal(original)
    if (writer !== open.writer) return undefined
    storedOriginals.add(original)
    update()
  }
  if (!writer.latest) return undefined
  const head = await writer.flush()
  if (writer !== open.writer) return head
  reportSessionSaved(head !== undefined)
  markRunUnsaved(!head)
  rememberTab(writer.id)
  if (head && writer.checkOwner()) rememberLast(head)
  return head
}

export function unstoredOriginal(): Recording | undefined {
  const { original } = useRunProblems.getState()
  return original && !storedOriginals.has(original) ? original : undefined
}

/** Stores a run with an unreadable checkpoint as a session of its own. */
async function keepOriginal(recording: Recording): Promise<void> {
  const { writer, summary } = open
  const { inputs, untilMs } = recording
  const { id, name } = useSession.getState()
  const checksums = [recording.base, recording.checkpoint].map((one) => one?.state.slice(-10).replace(/\W/g, ''))
  const savedAt = Date.now()
  const head: SessionHead = {
    // Opening the same run again adds no second copy.
    id: ['original', inputs.length, Math.round(untilMs), ...checksums].join('-'),
    name: textOf(recoveryText).originalName(name || summary.contents),
    contents: summary.contents,
    isOwn: false,
    savedAt,
    usedAt: savedAt,
    revision: savedAt,
    actions: inputs.length,
    first: describeInput(inputs[0]),
    nowMs: untilMs,
    sizeBytes: sizeOf(recording),
  }
  const session = { head, recording, view: {}, futures: { current: 'A', others: [] } }
  const result = await saveSession(session, (stored) => !stored)
  const hasSameName =
    result === 'conflict' && (await storedHeads()).some((one) => one.id === head.id && one.name === name)
  if (writer !== open.writer || id !== writer.id) return
  if (hasSameName) nameSession('')
  // In both cases, the current session holds the only original.
  if (result === 'failed' || id === head.id) continueInCopy()
}

/** Leaves the stored session as it is. A lesson's player takes its attempt along. */
export function continueInCopy(): void {
  const { notice } = useSession.getState()
  open.writer.copy()
  setRunNotice(notice)
}

export function isOwnCluster({ id, isOwn }: SessionHead): boolean {
  return (isOwn ?? !id.startsWith('original-')) && readLocal(attemptKey(id)) === undefined
}

export function isExamTask(id: string): boolean {
  return examOf(id) !== undefined
}

function isRunningExamTask(id: string): boolean {
  return examOf(id) === 'running'
}

function examOf(id: string): string | undefined {
  return (readLocal(attemptKey(id)) as { exam?: string } | undefined)?.exam
}

/** The ID for a copy of a session, which has the original's lesson attempt and draft. */
export function newCopyOf(id: string): string {
  const copyId = newSessionId()
  copyDraft(id, copyId)
  writeLocal(attemptKey(copyId), readLocal(attemptKey(id)))
  return copyId
}
