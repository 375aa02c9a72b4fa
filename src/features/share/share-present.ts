// Prepares the cluster as it is now for a link or a file.
import type { ReleasedValues, StagedPresent } from '#workers/contract/sharing.ts'
import { filesApi, sendFiles } from '../../bridge/commands.ts'
import { shareRun } from '../../bridge/files/share-run.ts'
import { openWarmReplayWorker } from '../../bridge/replay-worker.ts'
import type { Exercise } from '../../state/exercise.ts'
import { buffers } from '../../state/files/buffers.ts'
import { currentPageView, type PageView } from '../../state/storage/page-view.ts'
import { useSession } from '../../state/storage/session.ts'
import type { SharedRun } from './run-link.ts'

export type PresentChoices = { readonly files: readonly string[]; readonly released: ReleasedValues }
export type PreparedPresent = StagedPresent & { readonly view: PageView }

/** The files that can be shared, and those of them that are our own examples, open and unchanged. */
export async function shareableFiles(): Promise<{
  readonly all: readonly string[]
  readonly examples: readonly string[]
}> {
  const tabs = (await shareRun()).view.tabs?.names ?? []
  const read = await filesApi().readFiles(tabs.map((name) => ({ name })))
  const open = tabs.filter((_, index) => read[index]?.text !== undefined)
  const untouched = buffers.store.getState().files.flatMap(({ name, kept }) => (kept ? [] : name))
  return {
    all: [...new Set([...open, ...(await filesApi().userFiles())])],
    examples: open.filter((name) => untouched.includes(name)),
  }
}

/** Builds the receiver's cluster in a playground of its own, and compares it with this one. */
export async function preparePresent(
  { files, released }: PresentChoices,
  signal?: AbortSignal,
  onProgress: (fraction: number) => void = () => undefined,
): Promise<PreparedPresent> {
  await sendFiles()
  const { tabs, marker = '', exercise: _, ...view } = currentPageView()
  const present = await filesApi().present(files)
  signal?.throwIfAborted()
  const worker = openWarmReplayWorker()
  signal?.addEventListener('abort', worker.terminate)
  const selected = /^object:(.+)/.exec(marker)?.[1]
  const staged = await worker.api.stagePresent(present, { released, selected }, onProgress).finally(worker.terminate)
  const names = tabs?.names.filter((name) => files.includes(name)) ?? []
  // A message belongs to the history.
  const kept = staged.selected ? `object:${staged.selected}` : /^(machine|component):/.test(marker) && marker
  return {
    ...staged,
    view: {
      ...view,
      ...(tabs && { tabs: { names, active: names.includes(tabs.active) ? tabs.active : '' } }),
      ...(kept && { marker: kept }),
    },
  }
}

export function runOfPresent(
  { recording, view, differences }: PreparedPresent,
  hasView: boolean,
  exercise?: Exercise,
): SharedRun {
  const { marker: _, ...unselected } = view
  // The sender has usually selected what they broke.
  const shown = exercise?.hidesProblems ? unselected : view
  const missing = differences.flatMap((one) => (one.type === 'missing-objects' ? one.names : []))
  return {
    recording,
    view: { ...(hasView && shown), ...(exercise && { exercise }), ...(missing.length > 0 && { missing }) },
    name: useSession.getState().name,
  }
}
