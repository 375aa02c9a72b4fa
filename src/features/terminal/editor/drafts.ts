// Unsaved text of vi and nano. Like a swap file, it outlives a visit, a worker restart and a closed terminal tab.
import { readLocal, updateLocal } from '#src/state/storage/local-json.ts'
import { swapKey, useSession } from '#src/state/storage/session.ts'
import { readTabValue, writeTabValue } from '#src/state/storage/tab-json.ts'

type Draft = { readonly base: string; readonly text: string }
type Drafts = Readonly<Record<string, Draft | undefined>> | undefined

/** Where releases before 1.1 kept it. */
const tabKey = (file: string): string => `wheelhouse.draft.${file}`

/** The draft of a file of the open cluster, if the file has not changed since. */
export function loadDraft(file: string, savedText: string): string | undefined {
  const stored = (readLocal(swapKey(useSession.getState().id)) as Drafts)?.[file] ?? readTabValue(tabKey(file))
  const { base, text } = (stored ?? {}) as Record<string, unknown>
  return base === savedText && typeof text === 'string' ? text : undefined
}

/** Without storage, the browser still asks before it leaves a modified buffer. */
export function storeDraft(file: string, draft: Draft | undefined): void {
  writeTabValue(tabKey(file), undefined)
  updateLocal(swapKey(useSession.getState().id), (stored) => {
    const drafts = { ...(stored as Drafts), [file]: draft }
    return Object.values(drafts).some(Boolean) ? drafts : undefined
  })
}
