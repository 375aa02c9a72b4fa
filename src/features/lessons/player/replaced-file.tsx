import type { ReactNode } from 'react'
import { lessonText } from '#src/i18n/bundled/lessons.ts'
import { useText } from '#src/i18n/text.ts'
import { useLesson } from '#src/state/lessons/lesson.ts'
import { useLessonFile } from '#src/state/lessons/lesson-file.ts'

/** Lets the learner copy edits that could not be merged into this step's file. */
export function ReplacedFile(): ReactNode {
  const text = useText(lessonText).player
  const replaced = useLessonFile(({ replacedText }) => replacedText)
  const hasFile = useLesson(({ fileName }) => fileName !== '')
  if (!hasFile || replaced === undefined) return null
  return (
    <details className="lesson-box">
      <summary>{text.fileReplaced}</summary>
      <div className="lesson-excerpt">
        {/* biome-ignore lint/a11y/noNoninteractiveTabindex: long lines scroll, also with the keyboard. */}
        <pre tabIndex={0}>
          <code>{replaced}</code>
        </pre>
      </div>
    </details>
  )
}
