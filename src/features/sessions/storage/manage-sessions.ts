// Changes to sessions that this tab does not have open.
import { updateStoredDraft } from '#src/state/lessons/lesson-drafts.ts'
import { writeLocal } from '#src/state/storage/local-json.ts'
import { lastSession, rememberLast, swapKey } from '#src/state/storage/session.ts'
import { claimSession, listSessions } from './load-session.ts'
import { journalKey, openingKey, ownerKey } from './session-keys.ts'
import { deleteStoredSession } from './session-store.ts'
import { SessionWriter } from './session-writer.ts'

/** A link that the user names becomes their own. False if the session is gone or could not be written. */
export async function renameSession(id: string, name: string): Promise<boolean> {
  const claimed = await claimSession(id)
  if (!claimed) return false
  const { head } = claimed.session
  // It keeps its place in the list, so that the next visit opens the same cluster.
  const session = { ...claimed.session, head: { ...head, name, isOwn: true } }
  return (await new SessionWriter(id, { ...claimed, session }).flush()) !== undefined
}

export async function removeSession(id: string): Promise<void> {
  await deleteStoredSession(id)
  for (const key of [journalKey, ownerKey, openingKey, swapKey]) writeLocal(key(id), undefined)
  updateStoredDraft(id, () => undefined)
  if (lastSession()?.id === id) rememberLast((await listSessions())[0])
}
