import type { ReactNode } from 'react'
import { shareText } from '../../i18n/panels/share.ts'
import { useText } from '../../i18n/text.ts'
import { type Exercise, maxTaskLength } from '../../state/exercise.ts'
import { Toggle } from '../../ui/toggle.tsx'
import type { PresentState } from './use-present.ts'
import { ValueList } from './value-list.tsx'
import '../../explain/files/file-lists.css'

/** What goes along with the present: values, files, and a task. */
export function PresentOptions(props: {
  readonly present: PresentState
  readonly exercise: Exercise
  readonly onExercise: (exercise: Exercise) => void
}): ReactNode {
  const { exercise, onExercise } = props
  const { files, values, choices, choose } = props.present
  const text = useText(shareText)
  if (!files) return null
  const toggle = (name: string): void =>
    choose({
      files: choices.files.includes(name) ? choices.files.filter((one) => one !== name) : [...choices.files, name],
    })
  return (
    <>
      <ValueList values={values} released={choices.released} onRelease={(released) => choose({ released })} />
      {files.length > 0 && (
        <details className="share-options">
          <summary>{text.files(choices.files.length, files.length)}</summary>
          <ul className="file-list">
            {files.map((name) => (
              <li key={name}>
                <label>
                  <input type="checkbox" checked={choices.files.includes(name)} onChange={() => toggle(name)} />
                  <code>{name}</code>
                </label>
              </li>
            ))}
          </ul>
        </details>
      )}
      <details className="share-options">
        <summary>{text.exercise.title}</summary>
        <label className="share-task">
          {text.exercise.task}
          <input
            value={exercise.task}
            maxLength={maxTaskLength}
            placeholder={text.exercise.example}
            onChange={({ target }) => onExercise({ ...exercise, task: target.value })}
          />
        </label>
        <Toggle
          checked={exercise.hidesProblems}
          onChange={(hidesProblems) => onExercise({ ...exercise, hidesProblems })}
        >
          {text.exercise.hideProblems}
        </Toggle>
      </details>
    </>
  )
}
