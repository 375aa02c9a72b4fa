import { recording, sendFiles } from '../../bridge/commands.ts'
import { buffers } from '../../state/files/buffers.ts'
import { currentPageView } from '../../state/storage/page-view.ts'
import { requestPersistentStorage } from '../../state/storage/persistent-storage.ts'
import { useSession } from '../../state/storage/session.ts'
import { savedBranches } from '../../state/time/branches.ts'
import { saveSessionFile } from './save-session-file.ts'

/** Saves the open cluster as a file. That may be the only copy of the user's work, so it leaves nothing out. */
export async function saveRun(name: string = useSession.getState().name): Promise<void> {
  requestPersistentStorage()
  await sendFiles()
  const run = await recording()
  const { files, active, closed } = buffers.store.getState()
  saveSessionFile({
    name,
    recording: run,
    view: currentPageView(),
    files: { files, active, closed },
    futures: savedBranches(),
  })
}
