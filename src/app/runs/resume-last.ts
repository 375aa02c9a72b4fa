// What a returning user gets: their last cluster, or the offer of one.
import { isOwnCluster } from '../../features/sessions/keep-session.ts'
import { didCrashWhileOpening } from '../../features/sessions/storage/crash-marker.ts'
import { listSessions } from '../../features/sessions/storage/load-session.ts'
import { storedSession } from '../../features/sessions/storage/session-store.ts'
import { activityOf } from '../../state/route/visited-runs.ts'
import { type SessionHead, setRunNotice, useSession } from '../../state/storage/session.ts'
import { type FirstRun, runOfSession } from './restore-run.ts'

/** In trace records: a replay that takes about as long as a first visit. Longer work resumes from its checkpoint. */
const maxReplayCost = 10_000

/** `otherwise` gives the first screen. With `onlyOffers`, no cluster opens unasked. */
export async function resumeLast(otherwise: () => Promise<FirstRun>, onlyOffers: boolean): Promise<FirstRun> {
  const heads = await listSessions().catch(() => [])
  const own = await findOwn(heads)
  const hasCrashed = own !== undefined && (await didCrashWhileOpening(own.id))
  const asksFirst = onlyOffers || document.querySelector('meta[name="wheelhouse-resume"][content="ask"]') !== null
  const resumed = own && !hasCrashed && !asksFirst && (await runOfSession(own.id, { headMs: 0 }, '', maxReplayCost))
  // Later work on someone's link is only offered. So is a lesson, to a user who has no cluster.
  const latest = heads.find(({ id, actions }) => id === own?.id || (actions > 0 && !(own && activityOf(id))))
  const offered = resumed ? latest !== own && latest : (own ?? latest)
  const run = resumed || (await otherwise())
  return {
    recording: run.recording,
    settle: async (replayed) => {
      await run.settle?.(replayed)
      if (offered && !useSession.getState().notice) setRunNotice({ type: 'last', session: offered, hasCrashed })
    },
  }
}

async function findOwn(heads: readonly SessionHead[]): Promise<SessionHead | undefined> {
  // In 1.0, a link had a set of tabs of its own.
  for (const head of heads.filter(isOwnCluster))
    if (head.isOwn || !(await storedSession(head.id))?.run['tabSet']) return head
  return undefined
}
