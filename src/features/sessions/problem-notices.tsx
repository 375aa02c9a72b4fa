import { type ReactNode, useState } from 'react'
import { LastingNotice } from '../../actions/bar/lasting-notice.tsx'
import { recoveryText } from '../../i18n/core/recovery.ts'
import { useText } from '../../i18n/text.ts'
import {
  dismissMissingChunk,
  dismissRejection,
  dismissWarning,
  usePageProblems,
} from '../../state/storage/page-problems.ts'
import { dismissRunProblem, useRunProblems } from '../../state/storage/run-problems.ts'
import { openOverlay } from '../../state/workspace.ts'
import { Button } from '../../ui/button.tsx'
import { saveRun } from './save-run.ts'
import { saveSessionFile } from './save-session-file.ts'
import './recovery.css'

/** Warnings about storage and missing code. Never lazy: they must work when nothing else loads. */
export function ProblemNotices(): ReactNode {
  const text = useText(recoveryText)
  const { isRunUnsaved, unsavedKeys, isChunkMissing, rejection, warning } = usePageProblems()
  const { problem, original } = useRunProblems()
  const isProgressUnsaved = unsavedKeys.some((key) => /\.(attempt|exam|lesson-progress)/.test(key))
  return (
    <>
      {isRunUnsaved && (
        <Warning message={text.runUnsaved}>
          <SaveButton />
          <Button size="small" onClick={() => openOverlay('sessions')}>
            {text.freeSpace}
          </Button>
        </Warning>
      )}
      {problem && (
        <Warning
          message={text.runProblems[problem.type](problem.detail)}
          onClose={() => dismissRunProblem(problem.type)}
        >
          {problem.type === 'autosave' && <SaveButton />}
          {problem.type === 'checkpoint' && original && (
            <Button size="small" onClick={() => saveSessionFile({ name: 'original', recording: original, view: {} })}>
              {text.saveOriginal}
            </Button>
          )}
        </Warning>
      )}
      {isProgressUnsaved && !isRunUnsaved && <Warning message={text.progressUnsaved} />}
      {rejection !== '' && <Warning message={text.rejected(rejection)} onClose={() => dismissRejection()} />}
      {warning !== '' && <Warning message={warning} onClose={() => dismissWarning()} />}
      {isChunkMissing && (
        <Warning message={text.chunkMissing} onClose={() => dismissMissingChunk()}>
          <ReloadButton />
          <SaveButton />
        </Warning>
      )}
    </>
  )
}

/** Replaces the page when it cannot be rendered at all. */
export function PageFailure({ hasRun }: { readonly hasRun: boolean }): ReactNode {
  const text = useText(recoveryText)
  return (
    <main className="page-failure">
      <h1>{text.pageFailed}</h1>
      <p role="alert">{text.pageFailedHint}</p>
      <div className="recovery-buttons">
        <ReloadButton />
        {hasRun && <SaveButton />}
      </div>
    </main>
  )
}

export function SaveButton(): ReactNode {
  return (
    <Button size="small" onClick={() => void saveRun()}>
      {useText(recoveryText).save}
    </Button>
  )
}

export function ReloadButton(): ReactNode {
  return (
    <Button size="small" variant="primary" onClick={() => location.reload()}>
      {useText(recoveryText).reload}
    </Button>
  )
}

function Warning(props: {
  readonly message: string
  readonly children?: ReactNode
  readonly onClose?: () => void
}): ReactNode {
  const [isClosed, setIsClosed] = useState(false)
  if (isClosed) return null
  return (
    <LastingNotice tone="warning" message={props.message} onClose={props.onClose ?? (() => setIsClosed(true))}>
      {props.children}
    </LastingNotice>
  )
}
