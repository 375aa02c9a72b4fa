import { pause, play, queryView } from '#src/bridge/commands.ts'
import { continueFromHere } from '#src/bridge/fork.ts'
import { onFrame } from '#src/state/cluster/cluster-store.ts'
import { useBranches } from '#src/state/time/branches.ts'
import { compareBranch } from '#src/state/views/shown-view.ts'

/**
 * Branches just before the user's last change, and shows the old branch beside the new one. Time waits for the next input, so
 * that both actions start at the same moment.
 */
export async function retryLastAction(): Promise<void> {
  await pause()
  const { lastAction } = await queryView({ type: 'diagram', subject: '' })
  if (!lastAction) return
  const { current } = useBranches.getState()
  await continueFromHere(lastAction.atMs - 0.001)
  compareBranch(current)
  const stop = onFrame(({ trace, nowMs }) => {
    const hasActed = trace.some(({ type, atMs }) => type === 'input' && atMs >= lastAction.atMs - 0.001)
    if (hasActed || nowMs > lastAction.atMs) stop()
    if (hasActed) void play()
  })
}
