// An assignment as a student sees it.

import { Check, Send, Trash2 } from 'lucide-react'
import { type ReactNode, useEffect, useState } from 'react'
import type { ExamLink } from '#common/lesson/exam-draws/exam-link.ts'
import { type Assignment, examOfItem, isAddress, isPackedItem, seedOfItem } from '#common/lesson/homework/assignment.ts'
import { countMarks } from '#common/lesson/scorm/marks.ts'
import { homeworkText } from '#src/i18n/lessons/homework.ts'
import { lessonText } from '#src/i18n/lessons/lessons.ts'
import { scormText } from '#src/i18n/lessons/scorm.ts'
import { useText } from '#src/i18n/text.ts'
import { Button } from '#src/ui/button.tsx'
import { IconButton } from '#src/ui/icon-button.tsx'
import { selectCatalogTab, useCatalog } from '../catalog/catalog-store.ts'
import { importCourse, showProblem } from '../catalog/open-source.ts'
import { useProgress } from '../catalog/progress.ts'
import { bestExam, scoreOf, startExam, useExam } from '../exam/exam.ts'
import { formatLabel } from '../exam/format-label.ts'
import { examsOfLink, selectExam } from '../exam/stored-exams.ts'
import { hostAllows, scormLaunch } from '../host-capabilities.ts'
import { startLesson } from '../player/player.ts'
import { findAttempts } from '../player/stored-attempt.ts'
import { continueLesson } from '../scorm/continue-lesson.ts'
import { useLmsReport } from '../scorm/lms-report.ts'
import { LmsStatus } from '../scorm/lms-status.tsx'
import { useLibrary } from '../sources/library.ts'
import { removeAssignment } from './assignment-store.ts'
import { HandInDialog } from './hand-in-dialog.tsx'
import { itemTitle } from './item-title.ts'
import { keysOfSource } from './lesson-source.ts'
import { StorageNote } from './storage-note.tsx'
import { useMinutes } from './use-minutes.ts'

export function AssignmentList({ assignment }: { readonly assignment: Assignment }): ReactNode {
  const text = useText(homeworkText)
  const { handIn } = useText(lessonText).homework
  const [isHandingIn, setIsHandingIn] = useState(false)
  const minutes = useMinutes(assignment.items)
  const launch = scormLaunch()
  const title = assignment.title || text.untitled
  return (
    <section className="lesson-stack homework-assignment" aria-label={title}>
      <header className="lesson-row">
        <h3 className="lesson-spacer">{title}</h3>
        <span className="homework-minutes">{minutes}</span>
        {hostAllows('manageAssignments') && (
          <IconButton label={text.list.remove(title)} icon={<Trash2 />} onClick={() => removeAssignment(assignment)} />
        )}
        <Button
          variant={hostAllows('reportScore') ? 'quiet' : 'primary'}
          icon={<Send />}
          onClick={() => setIsHandingIn(true)}
        >
          {handIn}
        </Button>
      </header>
      {launch && <LmsStatus launch={launch} />}
      <ol>
        {assignment.items.map((item, index) => {
          const link = examOfItem(item, assignment.seed)
          return link ? (
            <ExamItem key={item} number={index + 1} item={item} link={link} />
          ) : (
            <LessonItem key={item} number={index + 1} source={item} seed={seedOfItem(item, assignment.seed)} />
          )
        })}
      </ol>
      <StorageNote onSave={() => setIsHandingIn(true)} />
      {isHandingIn && <HandInDialog assignment={assignment} onClose={() => setIsHandingIn(false)} />}
    </section>
  )
}

/** In a SCORM package, an item's best results on any computer. */
function useMarks(item: string): ReturnType<typeof countMarks> | undefined {
  const marks = useLmsReport(({ items }) => items.find((one) => one.item === item))
  return marks && countMarks(marks)
}

type ItemProps = {
  readonly number: number
  readonly title: string
  readonly state: 'new' | 'started' | 'done'
  readonly status: string
  readonly note?: string | undefined
  readonly onOpen: (() => void) | undefined
  readonly children?: ReactNode
}

function Item({ number, title, state, status, note, onOpen, children }: ItemProps): ReactNode {
  const text = useText(homeworkText).list
  const action = { new: text.start, started: text.continue, done: text.open }[state]
  return (
    <li className={`homework-item is-${state}`}>
      <span className="lesson-number" aria-hidden="true">
        {state === 'done' ? <Check /> : number}
      </span>
      <div>
        <strong>{title}</strong>
        {note && <small>{note}</small>}
      </div>
      <span>{status}</span>
      <Button aria-label={`${action}: ${title}`} disabled={!onOpen} onClick={onOpen}>
        {action}
      </Button>
      {children}
    </li>
  )
}

function LessonItem(props: { readonly number: number; readonly source: string; readonly seed: number }): ReactNode {
  const { number, source, seed } = props
  const text = useText(homeworkText).list
  const { catalog, imports: importText } = useText(lessonText)
  const { imports } = useLibrary()
  const allProgress = useProgress()
  const loading = useCatalog((state) => state.loading)
  const [keys, setKeys] = useState<readonly string[]>()
  const [download, setDownload] = useState<'asking' | 'running'>()
  // biome-ignore lint/correctness/useExhaustiveDependencies: an import may add or remove a copy.
  useEffect(() => void keysOfSource(source).then(setKeys, showProblem), [source, imports])
  const [found] = findAttempts(keys ?? [], seed)
  const key = found?.attempt.key ?? keys?.[0]
  const latest = found && allProgress[found.attempt.key]
  // The lesson may have been started since with another seed.
  const own = latest?.sessionId === found?.sessionId ? latest : undefined
  const marks = useMarks(source)
  const { elsewhere } = useText(scormText)
  const progress = marks && (found || marks.finished > 0) ? { solved: marks.finished, total: marks.total } : own
  const status = progress ? catalog.started(progress.solved, progress.total) : found ? text.saved : text.notStarted
  const title = keys || !isPackedItem(source) ? itemTitle(source, key) : '…'
  const url = isAddress(source) && URL.canParse(source) ? new URL(source) : undefined
  const importAndStart = async (): Promise<void> => {
    setDownload('running')
    const isImported = await importCourse(source).finally(() => setDownload(undefined))
    if (!isImported) return
    const [imported] = await keysOfSource(source)
    if (imported === undefined) throw new Error(`${source}: ${text.missing}`)
    await startLesson(imported, { seed })
  }
  const open = (): void => {
    if (key !== undefined) continueLesson(source, key, seed).catch(showProblem)
    else if (url?.origin === location.origin) importAndStart().catch(showProblem)
    else setDownload('asking')
  }
  const isDone = progress !== undefined && progress.solved === progress.total
  const isMissing = keys?.length === 0 && !url
  return (
    <Item
      number={number}
      title={title}
      state={isDone ? 'done' : found || progress ? 'started' : 'new'}
      status={isDone ? catalog.done : status}
      note={
        isMissing
          ? isPackedItem(source)
            ? text.removed
            : text.missing
          : progress && !found && !isDone
            ? elsewhere
            : undefined
      }
      onOpen={keys && !isMissing ? open : undefined}
    >
      {download === 'asking' && (
        <div className="lesson-box is-warning" role="alert">
          <strong>{importText.confirm(url?.host ?? '')}</strong>
          <p>{importText.confirmDetail}</p>
          <div className="lesson-row">
            <Button variant="primary" onClick={() => void importAndStart().catch(showProblem)}>
              {importText.download}
            </Button>
            <Button onClick={() => setDownload(undefined)}>{importText.cancel}</Button>
          </div>
        </div>
      )}
      {download === 'running' && loading && (
        <div className="lesson-box">
          <div className="lesson-row">
            <progress aria-label={importText.loading(loading.files)} />
            <Button size="small" onClick={loading.cancel}>
              {importText.cancel}
            </Button>
          </div>
        </div>
      )}
    </Item>
  )
}

function ExamItem(props: { readonly number: number; readonly item: string; readonly link: ExamLink }): ReactNode {
  const { number, item, link } = props
  const text = useText(homeworkText).list
  const lessonLabels = useText(lessonText)
  const cards = useLibrary(({ siteCards }) => siteCards)
  const { exam } = useExam()
  const isRunning = exam !== undefined && exam.phase !== 'finished'
  const own = examsOfLink(link).find(({ phase }) => phase !== 'finished') ?? bestExam(link)
  const isDone = own?.phase === 'finished'
  const marks = useMarks(item)
  const percent = marks?.finished ? marks.earned : isDone ? scoreOf(own).percent : undefined
  const open = (): void => {
    if (own && !isRunning) selectExam(own)
    if (own || isRunning) selectCatalogTab('exam')
    else startExam(cards, link, link).catch(showProblem)
  }
  return (
    <Item
      number={number}
      title={`${lessonLabels.exam.title}: ${formatLabel(link, lessonLabels)}`}
      state={isDone ? 'done' : own ? 'started' : 'new'}
      status={percent !== undefined ? `${percent}%` : own ? text.inProgress : text.notStarted}
      note={own && !isDone ? text.examRunning : undefined}
      onOpen={open}
    />
  )
}
