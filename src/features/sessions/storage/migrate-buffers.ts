// Releases before 1.1 kept the editor's buffers in localStorage: a set for each lesson and link, and one that all other clusters
// shared. Each set moves into its session. The shared one, and any without a session, becomes a cluster of its own.
import { checksumOf } from '#common/lesson/checksum.ts'
import { type FileBuffer, freeName, isWorthKeeping, noFiles, type SavedFiles } from '#src/state/files/file-buffer.ts'
import { attemptKey } from '#src/state/lessons/lesson.ts'
import { localKeys, readLocal, writeLocal } from '#src/state/storage/local-json.ts'
import { lastSession, rememberLast, type SessionHead } from '#src/state/storage/session.ts'
import type { Recording } from '#workers/contract/recording.ts'
import { loadSession } from './load-session.ts'
import { readBuffers } from './read-buffers.ts'
import { patchSession, type Session, storedSession } from './session-store.ts'
import { newToken, SessionWriter } from './session-writer.ts'
import { sizeOf } from './size-of.ts'

const sharedKey = 'wheelhouse.files'
/** The session that 1.0 last stored with the shared set. */
const lastUserKey = 'wheelhouse.tabs-owner'
const bufferKey = (id: unknown): string => `wheelhouse.file.${id}`

/** Returns the new cluster, if it has buffers that are in no other. `empty` is its run. */
export async function migrateBuffers(name: string, empty: Recording): Promise<SessionHead | undefined> {
  const homeless: string[] = []
  for (const key of localKeys().filter((one) => one.startsWith(`${sharedKey}.`)))
    if (await moveInto(key.slice(sharedKey.length + 1), readSet(key))) removeSet(key)
    else homeless.push(key)

  const shared = readSet(sharedKey)
  const lastId = String(readLocal(lastUserKey) ?? lastSession()?.id)
  const isEditedThere = ({ id }: FileBuffer): boolean => storedBuffer(id)?.['editedIn'] === lastId
  const tabs = { ...shared, files: shared.files.map((buffer) => asTab(buffer, isEditedThere(buffer))) }
  const isMoved = all(shared).length > 0 && !readLocal(attemptKey(lastId)) && (await moveInto(lastId, tabs))

  const keys = [sharedKey, ...homeless]
  const buffers = keys.flatMap((key) => all(readSet(key))).filter(isWorthKeeping)
  const hasNews = buffers.some((buffer) => !isMoved || !(isEditedThere(buffer) || buffer.isViewed))
  const head = buffers.length > 0 ? await recover(buffers, name, empty) : undefined
  // They stay where they are until storage has room.
  if (buffers.length > 0 && !head) return undefined
  keys.forEach(removeSet)
  writeLocal(lastUserKey, undefined)
  return hasNews ? head : undefined
}

/** Only an edit that was made in the cluster may be written to its disk. Any other tab shows the cluster's own file, if it has one. */
function asTab(buffer: FileBuffer, isEditedThere: boolean): FileBuffer {
  if (buffer.original !== undefined || (isEditedThere && buffer.base !== checksumOf(buffer.text))) return buffer
  return { ...buffer, phase: buffer.kept ? 'deleted' : 'following' }
}

async function moveInto(id: string, files: SavedFiles): Promise<boolean> {
  const stored = await storedSession(id)
  return stored !== undefined && !stored.run['files'] && patchSession(id, { run: { files } })
}

async function recover(
  buffers: readonly FileBuffer[],
  name: string,
  recording: Recording,
): Promise<SessionHead | undefined> {
  const open: FileBuffer[] = []
  for (const { id, name: path, text, line, column } of buffers)
    open.push({
      id,
      name: freeName(path.replace(/^\//, ''), open),
      text,
      line,
      column,
      example: '',
      kept: true,
      phase: 'new',
    })
  // A tab of an earlier release stores its buffers again, which then add no second cluster.
  const id = `recovered-${checksumOf(JSON.stringify(open.map(({ text }) => text)))}`
  const known = await loadSession(id)
  if (known) return known.head
  const files = { files: open, active: open[0]?.id ?? '', closed: [] }
  const savedAt = Date.now()
  const head: SessionHead = {
    id,
    name,
    contents: open.map((buffer) => buffer.name).join(', '),
    isOwn: true,
    savedAt,
    // The next visit opens it only if there is no other cluster.
    usedAt: 0,
    revision: savedAt,
    actions: 0,
    first: '',
    nowMs: 0,
    sizeBytes: sizeOf(files),
  }
  const session: Session = { head, recording, files, view: {}, futures: { current: 'A', others: [] } }
  const writer = new SessionWriter(id, { session, stored: undefined, journal: undefined, token: newToken() })
  // Without IndexedDB, the journal holds it.
  if (!(await writer.flush())) writer.update({ ...session, files: { ...files } })
  const saved = (await loadSession(id))?.head
  if (!lastSession()) rememberLast(saved)
  return saved
}

function readSet(key: string): SavedFiles {
  const { open, active, closed } = (readLocal(key) ?? {}) as Readonly<Record<string, unknown>>
  const read = (ids: unknown): unknown[] => (Array.isArray(ids) ? ids.map((id) => ({ ...storedBuffer(id), id })) : [])
  return readBuffers({ files: read(open), active, closed: read(closed) }) ?? noFiles
}

function storedBuffer(id: unknown): Readonly<Record<string, unknown>> | undefined {
  return readLocal(bufferKey(id)) as Record<string, unknown> | undefined
}

function removeSet(key: string): void {
  for (const { id } of all(readSet(key))) writeLocal(bufferKey(id), undefined)
  writeLocal(key, undefined)
}

function all({ files, closed }: SavedFiles): FileBuffer[] {
  return [...files, ...closed]
}
