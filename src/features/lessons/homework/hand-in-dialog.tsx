import { Download, Send } from 'lucide-react'
import { type ReactNode, useCallback, useEffect, useState } from 'react'
import { type Assignment, assignmentQuery } from '#common/lesson/homework/assignment.ts'
import { gradedPages, type TeacherCopy } from '#common/lesson/homework/class-table.ts'
import { cleanName } from '#common/lesson/homework/clean-name.ts'
import {
  type HandIn,
  handInFileName,
  handInFormat,
  handInText,
  handInVersion,
} from '#common/lesson/homework/hand-in.ts'
import type { HandInError } from '#common/lesson/homework/hand-in-error.ts'
import { homeworkLimits } from '#common/lesson/homework/limits.ts'
import { omittedItems } from '#common/lesson/homework/omitted-items.ts'
import { readableRuns } from '#common/lesson/homework/packed-runs.ts'
import { readHandIn } from '#common/lesson/homework/read-hand-in.ts'
import { expectedSummary } from '#common/lesson/homework/row-summary.ts'
import { inputContents } from '#common/recording/input-contents.ts'
import { SharedList } from '#src/explain/files/shared-list.tsx'
import { homeworkText } from '#src/i18n/lessons/homework.ts'
import { lessonText } from '#src/i18n/lessons/lessons.ts'
import { studentText } from '#src/i18n/panels/student.ts'
import { useText } from '#src/i18n/text.ts'
import { confirmStudent, nameStudent, useStudent } from '#src/state/student.ts'
import { openOverlay } from '#src/state/workspace.ts'
import { Button } from '#src/ui/button.tsx'
import { Dialog } from '#src/ui/dialog.tsx'
import { saveText } from '#src/ui/save-file.ts'
import { version as release } from '../../../../package.json'
import { hostAllows, scormLaunch } from '../host-capabilities.ts'
import { useLmsReport } from '../scorm/lms-report.ts'
import { useLocalize } from '../text/localize.ts'
import { itemTitle } from './item-title.ts'
import { keysOfSource } from './lesson-source.ts'
import { type CollectedWork, collectWork, gradedLessons } from './student-work.ts'
import './homework.css'

type Props = { readonly assignment: Assignment | undefined; readonly onClose: () => void }

export function HandInDialog({ assignment, onClose }: Props): ReactNode {
  const lessonLabels = useText(lessonText)
  const text = useText(homeworkText).handIn
  const localize = useLocalize()
  const labels = useText(studentText)
  const launched = scormLaunch()?.student
  const owner = useStudent()
  const [typedName, setName] = useState(launched?.name.slice(0, homeworkLimits.nameLength) || owner.name)
  const [typedId, setId] = useState(launched?.id.slice(0, homeworkLimits.nameLength) || owner.studentId)
  // Work that has an owner cannot be handed in under another name.
  const { name: ownName, studentId: ownId } = hostAllows('changeStudent') ? owner : { name: '', studentId: '' }
  const [name, id] = [ownName || typedName, ownId || typedId]
  const change = (): void => {
    onClose()
    openOverlay('student')
  }
  const [collected, setCollected] = useState<readonly CollectedWork[]>()
  const [error, setError] = useState<string>()
  const [openedAt] = useState(() => new Date().toISOString())
  const [status, setStatus] = useState('')
  useEffect(() => {
    collectWork(assignment).then(setCollected, ({ message }: Error) => setError(message))
  }, [assignment])
  const hasWorkElsewhere = useLmsReport((report) => report.hasWorkElsewhere) && assignment !== undefined
  const hasHost = hostAllows('postHandIn')
  const studentId = cleanName(id) || undefined
  const lessons = collected?.map(({ work }) => work) ?? []
  const handIn: HandIn = {
    format: handInFormat,
    version: handInVersion({ studentId, lessons }),
    release,
    student: cleanName(name),
    studentId,
    savedAt: openedAt,
    assignment: assignment && assignmentQuery(assignment),
    lessons,
  }
  const deliver = (isToHost: boolean): void => {
    const title = assignment?.title ?? localize(handIn.lessons[0]?.title ?? { en: '' })
    const fileName = handInFileName(title, handIn.student)
    const content = handInText(handIn)
    try {
      // A student must not learn from the teacher that the file cannot be read.
      readHandIn(fileName, new TextEncoder().encode(content))
    } catch (failure) {
      return setError(localize((failure as HandInError).text))
    }
    nameStudent({ name: handIn.student, studentId: studentId ?? '' })
    // The next person may take over this tab.
    confirmStudent(false)
    // Any site may embed a lesson, and a sandboxed frame cannot tell which one does.
    if (isToHost) window.parent.postMessage({ type: handInFormat, fileName, handIn: JSON.parse(content) }, '*')
    else saveText(fileName, content, 'application/json')
    setError(undefined)
    setStatus(isToHost ? text.sent : text.saved(fileName))
  }
  const listContents = useCallback(
    () =>
      inputContents(
        (collected ?? []).flatMap(({ work }) => readableRuns(work.runs)).flatMap((run) => run.recording.inputs),
      ),
    [collected],
  )
  const isReady = handIn.lessons.length > 0
  return (
    <Dialog title={lessonLabels.homework.handIn} closeLabel={lessonLabels.close} onClose={onClose}>
      <form
        className="lesson-stack homework-hand-in"
        onSubmit={(event) => {
          event.preventDefault()
          deliver(hasHost)
        }}
      >
        <div className="lesson-row is-bottom">
          <label className="lesson-field">
            {labels.name}
            <input
              className="lesson-input"
              required
              pattern=".*\S.*"
              autoComplete="name"
              maxLength={homeworkLimits.nameLength}
              readOnly={ownName !== ''}
              value={name}
              onChange={({ target }) => setName(target.value)}
            />
          </label>
          {ownName !== '' && <Button onClick={change}>{labels.change}</Button>}
        </div>
        <label className="lesson-field">
          {labels.id}
          <input
            className="lesson-input"
            autoComplete="off"
            maxLength={homeworkLimits.nameLength}
            readOnly={ownId !== ''}
            value={id}
            onChange={({ target }) => setId(target.value)}
          />
        </label>
        {collected ? (
          <WorkList assignment={assignment} collected={collected} handIn={handIn} />
        ) : (
          !error && <progress aria-label={text.preparing} />
        )}
        {(hasWorkElsewhere || collected?.length === 0) && (
          <p className="lesson-box is-warning">{hasWorkElsewhere ? text.elsewhere : text.nothing}</p>
        )}
        {assignment && isReady && <Omissions assignment={assignment} handIn={handIn} />}
        <h3>{text.contains}</h3>
        <ul className="homework-contents">
          {text.contents.map((line) => (
            <li key={line}>{line}</li>
          ))}
        </ul>
        {isReady && <SharedList list={listContents} />}
        {isReady && <FilePreview handIn={handIn} />}
        {error && (
          <code className="lesson-box is-danger" role="alert">
            {error}
          </code>
        )}
        <p className="catalog-note">{hasHost ? text.embedded : text.notSent}</p>
        <div className="lesson-row">
          <Button type="submit" variant="primary" icon={hasHost ? <Send /> : <Download />} disabled={!isReady}>
            {hasHost ? text.send : text.save}
          </Button>
          {hasHost && (
            <Button
              icon={<Download />}
              disabled={!isReady}
              onClick={({ currentTarget }) => currentTarget.form?.reportValidity() && deliver(false)}
            >
              {text.save}
            </Button>
          )}
          <span role="status">{status}</span>
        </div>
      </form>
    </Dialog>
  )
}

type WorkProps = Pick<Props, 'assignment'> & { readonly collected: readonly CollectedWork[]; readonly handIn: HandIn }

function WorkList({ assignment, collected, handIn }: WorkProps): ReactNode {
  const text = useText(homeworkText).handIn
  const localize = useLocalize()
  const { title: examTitle } = useText(lessonText).exam
  const [copies, setCopies] = useState<readonly TeacherCopy[]>()
  useEffect(() => {
    // Offline, the total is left out and the work can still be handed in.
    if (assignment) gradedLessons(assignment, collected).then(setCopies, () => undefined)
  }, [assignment, collected])
  if (collected.length === 0) return null
  const total = copies && expectedSummary(handIn, copies)
  return (
    <ul className="lesson-box">
      {collected.map(({ lesson, work: { source, seed, task, steps, runs } }) => {
        const pages = gradedPages(lesson, task !== undefined)
        const scores = steps.flatMap(({ page, score }) => (pages.includes(page) ? [score] : []))
        const aided = steps.filter(({ score, usedShowMe }) => score > 0 && usedShowMe).length
        const own = expectedSummary(handIn, [{ source, seed, task, lesson }])
        return (
          <li key={task ?? source} className="lesson-row">
            <strong className="lesson-spacer">{localize(lesson.title)}</strong>
            {task === undefined ? text.points(own.earned, own.steps) : `${Math.round(100 * (scores[0] ?? 0))}%`}
            {task === undefined && aided > 0 && <small>{text.aided(aided)}</small>}
            {runs === undefined && <small>{text.noRecording}</small>}
          </li>
        )
      })}
      {total && (
        <li className="lesson-row">
          <span className="lesson-spacer">{text.score}</span>
          <strong>{`${total.earned}/${total.steps}`}</strong>
          {total.examPercent !== undefined && <strong>{`${examTitle} ${total.examPercent}%`}</strong>}
        </li>
      )}
    </ul>
  )
}

function Omissions({ assignment, handIn }: { readonly assignment: Assignment; readonly handIn: HandIn }): ReactNode {
  const text = useText(homeworkText).handIn
  const { items } = assignment
  const [keys, setKeys] = useState<readonly string[][]>()
  useEffect(() => void Promise.all(items.map(keysOfSource)).then(setKeys, () => setKeys([])), [items])
  if (!keys) return null
  const { lessons, isExamOmitted } = omittedItems(assignment, handIn.lessons)
  const titles = items.flatMap((item, at) => (lessons.includes(at + 1) ? `“${itemTitle(item, keys[at]?.[0])}”` : []))
  if (lessons.length === 0 && !isExamOmitted) return null
  return (
    <div className="lesson-box is-warning" role="alert">
      {lessons.length > 0 && <p>{text.omittedLessons(titles.join(', '))}</p>}
      {isExamOmitted && <p>{text.omittedExam}</p>}
    </div>
  )
}

function FilePreview({ handIn }: { readonly handIn: HandIn }): ReactNode {
  const text = useText(homeworkText).handIn
  const size = ({ length }: string): string => `${Math.ceil(length / 1000)} kB`
  const lessons = handIn.lessons.map((work) => ({ ...work, runs: work.runs && text.packed(size(work.runs)) }))
  return (
    <details className="lesson-box">
      <summary>{text.showFile(size(handInText(handIn)))}</summary>
      <code className="lesson-output">{handInText({ ...handIn, lessons })}</code>
    </details>
  )
}
