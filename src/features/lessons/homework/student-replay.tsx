// Opens a student's run as a session without an attempt, so the teacher's own lessons and progress stay as they are.

import { Table } from 'lucide-react'
import type { ReactNode } from 'react'
import { createRoot } from 'react-dom/client'
import type { Column } from '#common/lesson/homework/class-table.ts'
import type { LessonWork } from '#common/lesson/homework/hand-in.ts'
import { readableRuns } from '#common/lesson/homework/packed-runs.ts'
import { stepReplay } from '#common/lesson/homework/step-replay.ts'
import { pause, seek } from '#src/bridge/commands.ts'
import { homeworkText } from '#src/i18n/lessons/homework.ts'
import { textOf, useText } from '#src/i18n/text.ts'
import { newSessionId, useSession } from '#src/state/storage/session.ts'
import { homeView, openView } from '#src/state/views/shown-view.ts'
import { changeWorkspace, closeOverlay, openOverlay, showPanel, useWorkspace } from '#src/state/workspace.ts'
import { Button } from '#src/ui/button.tsx'
import { selectCatalogTab } from '../catalog/catalog-store.ts'
import { abortSetUp } from '../player/player.ts'
import { runHost } from '../player/run-host.ts'
import { columnName } from './column-name.ts'

/** Rejects if the file has no readable recording of the step. `page` counts in the work's edition. */
export async function openStudentReplay(
  student: string,
  work: LessonWork,
  page: number,
  column: Column,
): Promise<void> {
  const text = textOf(homeworkText).results
  const replay = stepReplay(readableRuns(work.runs), page)
  if (!replay) throw new Error(`${student}: ${text.noReplay}`)
  const sessionId = newSessionId()
  closeOverlay()
  abortSetUp()
  // A paused run stops where its recording ends, so nothing in it can go on to ask for a download.
  await pause().catch(() => undefined)
  showBarDuring(sessionId, <ReplayBar student={student} column={column} />)
  await runHost().open(replay.recording, `${text.replayOf(student)}: ${columnName(column)}`, sessionId)
  if (useSession.getState().id !== sessionId) return
  showPanel('bottom', 'terminal', true)
  openView(column.content?.view ?? homeView, false)
  await seek(replay.atMs).catch(() => undefined)
}

/** The bar has a root of its own, so that the page's first load needs no code for it. The session is deleted once it is left. */
function showBarDuring(sessionId: string, bar: ReactNode): void {
  const container = document.createElement('div')
  const root = createRoot(container)
  let wasRightOpen = false
  const unsubscribe = useSession.subscribe(({ id }, before) => {
    if (id === before.id) return
    if (id === sessionId) {
      // The editor has the teacher's own files, which would be taken for the student's.
      wasRightOpen = useWorkspace.getState().isRightOpen
      changeWorkspace({ isRightOpen: false })
      document.body.prepend(container)
      return root.render(bar)
    }
    unsubscribe()
    root.unmount()
    container.remove()
    if (wasRightOpen) changeWorkspace({ isRightOpen: true })
    void runHost().remove(sessionId)
  })
}

function ReplayBar({ student, column }: { readonly student: string; readonly column: Column }): ReactNode {
  const text = useText(homeworkText).results
  const back = (): void => {
    selectCatalogTab('results')
    openOverlay('lessons')
  }
  return (
    <aside className="homework-replay" aria-label={text.replayOf(student)}>
      <div>
        <strong>{text.replayOf(student)}</strong>
        <small>{columnName(column)}</small>
      </div>
      <Button variant="primary" icon={<Table />} onClick={back}>
        {text.back}
      </Button>
    </aside>
  )
}
