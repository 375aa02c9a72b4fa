import { migrateBuffers } from '../../features/sessions/storage/migrate-buffers.ts'
import { recoveryText } from '../../i18n/core/recovery.ts'
import { textOf } from '../../i18n/text.ts'
import type { SessionHead } from '../../state/storage/session.ts'
import { speak } from '../../state/wording.ts'
import { defaultRecording } from './default-recording.ts'

/** Takes over the buffers of releases before 1.1. Returns the cluster of those that belong to no other. */
export async function recoverFiles(): Promise<SessionHead | undefined> {
  await speak().catch(() => undefined)
  return migrateBuffers(textOf(recoveryText).recoveredName, defaultRecording(''))
}
