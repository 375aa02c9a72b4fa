import { type ReactNode, useEffect, useState } from 'react'
import { lessonText } from '#src/i18n/lessons/lessons.ts'
import { useText } from '#src/i18n/text.ts'
import type { Lesson } from '#workers/contract/lesson.ts'
import { lessonToBegin } from '../player/attempt-lesson.ts'
import { useLocalize } from '../text/localize.ts'
import { Markdown } from '../text/markdown.tsx'
import { splitConstraints } from './split-constraints.ts'
import { TaskFacts } from './task-facts.tsx'

type Props = {
  readonly taskKey: string
  readonly index: number
  readonly seed: number
  /** The player's lesson, once the task's session is open. Until then the text is read without a cluster. */
  readonly opened: Lesson | undefined
}

/** Render it with a `key` per task. */
export function TaskText({ taskKey, index, seed, opened }: Props): ReactNode {
  const labels = useText(lessonText).exam
  const localize = useLocalize()
  const [preview, setPreview] = useState<Lesson>()
  useEffect(() => {
    // Opening the task reads the same files, and reports a failure.
    lessonToBegin(taskKey, seed, index)
      .then(({ lesson }) => setPreview(lesson))
      .catch(() => undefined)
  }, [taskKey, seed, index])
  const lesson = opened ?? preview
  const page = lesson?.pages.find(({ verify }) => verify)
  if (!lesson || !page) return null
  const { goals, constraints } = splitConstraints(localize(page.text))
  const part = (source: string): ReactNode => <Markdown text={{ ...page.text, en: source, ko: source }} copiesCode />
  return (
    <>
      <TaskFacts lesson={lesson} />
      {part(goals)}
      {constraints && (
        <div className="exam-constraints" role="note" aria-label={labels.constraints}>
          {part(constraints)}
        </div>
      )}
    </>
  )
}
