import { type ReactNode, useEffect, useRef, useState } from 'react'
import { cleanName } from '#common/lesson/homework/clean-name.ts'
import { homeworkLimits } from '#common/lesson/homework/limits.ts'
import { studentText } from '#src/i18n/panels/student.ts'
import { useText } from '#src/i18n/text.ts'
import { useWhen } from '#src/i18n/use-when.ts'
import { addStudent, type Identity, nameStudent, otherStudents, ownStudent, type Student } from '#src/state/student.ts'
import { Button } from '#src/ui/button.tsx'
import { changeStudent } from './change-student.ts'
import '../lessons.css'

type Props = {
  /** The page stays with its student. */
  readonly onContinue: () => void
  /** Not offered to someone who has yet to say who they are. */
  readonly canRename?: boolean
}

export function StudentChoice({ onContinue, canRename = false }: Props): ReactNode {
  const text = useText(studentText)
  const [form, setForm] = useState<'new' | 'rename'>()
  const [hasFailed, setHasFailed] = useState(false)
  const own = ownStudent()
  const change = (scope: () => string): void => {
    try {
      changeStudent(scope())
    } catch {
      setHasFailed(true)
    }
  }
  const rename = (identity: Identity): void => {
    nameStudent(identity)
    onContinue()
  }
  return (
    <div className="lesson-stack">
      <p>{text.detail}</p>
      <Choice student={own} onChoose={onContinue} />
      {otherStudents().map((student) => (
        <Choice key={student.scope} student={student} onChoose={() => change(() => student.scope)} />
      ))}
      <div className="lesson-row">
        <Button aria-expanded={form === 'new'} onClick={() => setForm('new')}>
          {text.another}
        </Button>
        {canRename && (
          <Button variant="quiet" aria-expanded={form === 'rename'} onClick={() => setForm('rename')}>
            {own.name ? text.correct : text.add}
          </Button>
        )}
      </div>
      {form === 'new' && <NameForm action={text.start} onSubmit={(identity) => change(() => addStudent(identity))} />}
      {form === 'rename' && <NameForm action={text.save} identity={own} onSubmit={rename} />}
      {hasFailed && (
        <p className="lesson-box is-danger" role="alert">
          {text.noStorage}
        </p>
      )}
    </div>
  )
}

function Choice({ student, onChoose }: { readonly student: Student; readonly onChoose: () => void }): ReactNode {
  const text = useText(studentText)
  const { name, studentId, savedAtMs } = student
  const when = useWhen(savedAtMs)
  return (
    <div className="lesson-row">
      <Button onClick={onChoose}>{name || savedAtMs > 0 ? text.continue(name) : text.continueUnnamed}</Button>
      <span className="catalog-note">{[studentId, savedAtMs > 0 && when].filter(Boolean).join(' · ')}</span>
    </div>
  )
}

type FormProps = { readonly action: string; readonly identity?: Identity; onSubmit(identity: Identity): void }

function NameForm({ action, identity, onSubmit }: FormProps): ReactNode {
  const text = useText(studentText)
  const [name, id] = [useRef<HTMLInputElement>(null), useRef<HTMLInputElement>(null)]
  useEffect(() => name.current?.focus(), [name])
  const field = { className: 'lesson-input', autoComplete: 'off', maxLength: homeworkLimits.nameLength }
  return (
    <form
      className="lesson-row is-bottom"
      onSubmit={(event) => {
        event.preventDefault()
        onSubmit({ name: cleanName(name.current?.value ?? ''), studentId: cleanName(id.current?.value ?? '') })
      }}
    >
      <label className="lesson-field">
        {text.name}
        <input {...field} ref={name} required pattern=".*\S.*" defaultValue={identity?.name} />
      </label>
      <label className="lesson-field">
        {text.id}
        <input {...field} ref={id} defaultValue={identity?.studentId} />
      </label>
      <Button type="submit" variant="primary">
        {action}
      </Button>
    </form>
  )
}
