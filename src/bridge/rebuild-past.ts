// A run that was restored from a checkpoint has no earlier history, until its inputs are replayed from the start.
import type { Recording } from '#workers/contract/recording.ts'
import { timeBarText } from '../i18n/core/time-bar.ts'
import { textOf } from '../i18n/text.ts'
import { showWarning } from '../state/storage/page-problems.ts'
import { setRunNotice, useSession } from '../state/storage/session.ts'
import { isOpening, recording, seek, startOver } from './commands.ts'
import { switchBranch } from './fork.ts'
import { WorkerStoppedError } from './guarded-link.ts'

/** Shows `atMs`. Returns false if the replay ended in another state than the present, which then stays as it was. */
export async function rebuildPast(atMs: number): Promise<boolean> {
  const { id } = useSession.getState()
  const isCurrent = (): boolean => id === useSession.getState().id && !isOpening()
  const present = await recording()
  if (!isCurrent()) return true
  // It says where the history begins, and takes the room of the progress's label.
  if (useSession.getState().notice?.type === 'opened') setRunNotice(undefined)
  try {
    const replayed = await switchBranch(present, fromStart(present), () => undefined)
    if (!replayed || !isCurrent()) return true
    if (replayed === 'restored' || replayed === 'different') {
      await startOver(present, true)
      showWarning(textOf(timeBarText).notRebuilt)
      return false
    }
    await seek(atMs)
  } catch (error) {
    if (!(error instanceof WorkerStoppedError)) throw error
  }
  return true
}

/** The checkpoint stays, so that the replay is compared with it. */
function fromStart({ base, hash: _, ...run }: Recording): Recording {
  const checkpoint = run.checkpoint ?? base
  const replayCost = (run.checkpoint?.replayCost ?? 0) + (base?.replayCost ?? 0)
  return {
    ...run,
    ...(checkpoint && { checkpoint: { ...checkpoint, replayCost } }),
    maxReplayCost: Number.MAX_SAFE_INTEGER,
  }
}
