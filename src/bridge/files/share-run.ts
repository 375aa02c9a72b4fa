// A run that may reach someone else passes through here.
import { withoutUnreadDrafts } from '#common/recording/unread-drafts.ts'
import type { Recording } from '#workers/contract/recording.ts'
import { currentPageView, type PageView } from '../../state/storage/page-view.ts'
import { recording, sendFiles } from '../commands.ts'

type Shared = { readonly recording: Recording; readonly view: PageView; readonly omitted: readonly string[] }

/** The current run with what the editor shows. `omitted` names the drafts of release 1.0 that it leaves out. */
export async function shareRun(): Promise<Shared> {
  await sendFiles()
  const shared = withoutUnreadDrafts(await recording())
  const view = currentPageView()
  const { names = [], active = '' } = view.tabs ?? {}
  const isShared = (name: string): boolean => !shared.omitted.includes(name)
  return {
    ...shared,
    view: {
      ...view,
      ...(view.tabs && { tabs: { names: names.filter(isShared), active: isShared(active) ? active : '' } }),
    },
  }
}
