import type { Recording } from '#workers/contract/recording.ts'
import { fetchExample } from '../../features/manifest-editor/examples.ts'
import { buffers } from '../../state/files/buffers.ts'
import { shopFile, shopTimes, showInvitation } from '../../state/welcome.ts'
import { changeWorkspace } from '../../state/workspace.ts'

/** So that the timeline has some history in the first frame. */
const warmUpMs = 12_000

/** The first screen's run. Without the shop's manifest, as when the network fails, it is the empty one. */
export async function shopRun(empty: Recording): Promise<Recording> {
  const text = await fetchShop()
  if (text === undefined) return empty
  welcomeToShop(text)
  return withShop(empty, text)
}

export function fetchShop(): Promise<string | undefined> {
  return fetchExample(shopFile).catch(() => undefined)
}

/** Shows the invitation, and opens the shop's manifest unless the editor has the user's own files. */
export function welcomeToShop(text: string): void {
  if (!buffers.store.getState().files.some(({ kept }) => kept)) buffers.openExample(shopFile, text)
  changeWorkspace({ right: 'editor' })
  showInvitation()
}

/** Adds the shop and its customers to an empty run. */
export function withShop(empty: Recording, text: string): Recording {
  return {
    ...empty,
    inputs: [
      { atMs: shopTimes.applyMs, type: 'apply', text, file: shopFile, dryRun: false },
      {
        atMs: shopTimes.trafficMs,
        type: 'chaos',
        fault: { type: 'traffic', target: 'service/default/shop', perSecond: 4 },
      },
    ],
    untilMs: shopTimes.trafficMs + warmUpMs,
  }
}
