import type { ReactNode } from 'react'
import { useStore } from 'zustand'
import { lessonText } from '#src/i18n/lessons/lessons.ts'
import { useText } from '#src/i18n/text.ts'
import { buffers } from '#src/state/files/buffers.ts'
import { useLesson } from '#src/state/lessons/lesson.ts'
import { useStepText } from '#src/state/lessons/step-buffer.ts'
import { Button } from '#src/ui/button.tsx'
import { usePlayer } from './player-store.ts'
import { restoreReplaced } from './step-file.ts'

/** Offers back the learner's version of a file that the lesson has overwritten. */
export function ReplacedFile(): ReactNode {
  const text = useText(lessonText).player
  const lesson = usePlayer((player) => player.lesson)
  const page = usePlayer(({ attempt }) => attempt?.page ?? 0)
  const fileName = useLesson(({ file }) => file?.name)
  // An earlier page shows the file as a later one has left it.
  const replaced = useStore(
    buffers.store,
    ({ closed }) =>
      closed.find(({ replacedOn }) => replacedOn === page) ??
      closed.findLast(({ replacedOn = -1, name }) => replacedOn > page && name === fileName),
  )
  if (useStepText() === replaced?.text || !lesson || !fileName || !replaced) return null
  return (
    <details className="lesson-box">
      <summary>{text.fileReplaced}</summary>
      <Button size="small" onClick={() => restoreReplaced(lesson, replaced)}>
        {text.restoreFile}
      </Button>
      <div className="lesson-excerpt">
        {/* biome-ignore lint/a11y/noNoninteractiveTabindex: long lines scroll, also with the keyboard. */}
        <pre translate="no" tabIndex={0}>
          <code>{replaced.text}</code>
        </pre>
      </div>
    </details>
  )
}
