import { Check, CircleCheck, CircleHelp, CircleX, Ellipsis, Lightbulb, Minus, Play, X, Zap } from 'lucide-react'
import { memo, type ReactNode } from 'react'
import {
  type Cell,
  type ClassTable,
  type Column,
  cellVerdict,
  hasExam,
  isPredictionRight,
  type Row,
  summarize,
} from '../../../../lesson/homework/class-table.ts'
import type { Verdict } from '../../../../lesson/homework/verdict.ts'
import { type HomeworkText, homeworkText } from '../../../i18n/bundled/homework.ts'
import { useLanguage, useText } from '../../../i18n/text.ts'
import { Badge } from '../../../ui/badge.tsx'
import { IconButton } from '../../../ui/icon-button.tsx'
import { showProblem } from '../catalog/open-source.ts'
import { useLocalize } from '../text/localize.ts'
import { columnName, stepName } from './column-name.ts'
import { removeSubmission, useResults } from './results-store.ts'
import { openStudentReplay } from './student-replay.tsx'

const icons = {
  verified: <CircleCheck />,
  none: <Check />,
  pending: <Ellipsis />,
  unverified: <CircleHelp />,
  edited: <CircleX />,
  open: <Minus />,
}
const markIcons = { prediction: <Zap />, hints: <Lightbulb />, showMe: <Play /> }

export function ResultsTable({ table }: { readonly table: ClassTable }): ReactNode {
  const text = useText(homeworkText).results
  const localize = useLocalize()
  const headings = [text.student, text.solved, ...(hasExam(table) ? [text.exam] : []), text.replay]
  return (
    <>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls, also with the keyboard. */}
      <section className="homework-table" aria-label={text.table} tabIndex={0}>
        <table>
          <thead>
            <tr>
              {headings.map((heading) => (
                <th key={heading} scope="col" rowSpan={2}>
                  {heading}
                </th>
              ))}
              {table.sections.map(({ source, task, title, pages }) => (
                <th key={task ?? source} scope="colgroup" colSpan={pages.length} className="is-first">
                  <span className="homework-lesson" data-tooltip={localize(title)}>
                    {localize(title)}
                  </span>
                </th>
              ))}
            </tr>
            <tr>
              {table.columns.map((column, at) => (
                <th key={at} scope="col" className={cellClass(column)} data-tooltip={stepName(column)}>
                  <span aria-hidden="true">{(column.section.task ?? column.page) + 1}</span>
                  <span className="sr-only">{stepName(column)}</span>
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {table.rows.map((row) => (
              <StudentRow key={row.id} table={table} row={row} />
            ))}
          </tbody>
        </table>
      </section>
      <ul className="lesson-row homework-legend">
        {(Object.keys(icons) as (keyof typeof icons)[]).map((state) => (
          <li key={state} className={`is-${state}`}>
            {icons[state]} {state === 'open' ? text.states.open : text.verdicts[state]}
          </li>
        ))}
        {(Object.keys(markIcons) as (keyof typeof markIcons)[]).map((mark) => (
          <li key={mark}>
            {markIcons[mark]} {text.marks[mark]}
          </li>
        ))}
        <li>{text.openHint}</li>
      </ul>
    </>
  )
}

const StudentRow = memo(function StudentRow({ table, row }: { readonly table: ClassTable; readonly row: Row }) {
  const text = useText(homeworkText).results
  const language = useLanguage()
  const { student, savedAt, lessons } = row.handIn
  const time = new Date(savedAt).toLocaleString(language)
  const isNameShared = table.rows.some((other) => other !== row && other.handIn.student === student)
  // A result renders only the row that it belongs to.
  useResults((results) => lessons.filter((work) => results.verifications.has(work)).length)
  const { verifications } = useResults.getState()
  const summary = summarize(table, row, verifications)
  const verdict = (['edited', 'pending', 'unverified', 'verified'] as const).find((type) => summary[type] > 0)
  const tones = { edited: 'danger', pending: 'neutral', unverified: 'warning', verified: 'success' } as const
  const doubts = table.columns.flatMap((column, at) => {
    const found = row.cells[at] && cellVerdict(column, row.cells[at], verifications)
    return found?.type === 'unverified' ? [text.doubts[found.doubt]] : []
  })
  return (
    <tr>
      <th scope="row">
        <div>
          <bdi data-tooltip={`${row.fileName} · ${time}`}>{student}</bdi>
          <IconButton
            size="small"
            label={text.remove(row.fileName)}
            icon={<X />}
            onClick={() => void removeSubmission(row.id)}
          />
        </div>
        {isNameShared && <small>{time}</small>}
      </th>
      <td>{`${summary.solved}/${table.columns.length}`}</td>
      {hasExam(table) && (
        <td>{summary.examPercent === undefined ? <small>{text.noExam}</small> : `${summary.examPercent}%`}</td>
      )}
      <td className="homework-verdict">
        {verdict && <Badge tone={tones[verdict]}>{text.verdicts[verdict]}</Badge>}
        {[...new Set(doubts)].map((doubt) => (
          <small key={doubt}>{doubt}</small>
        ))}
      </td>
      {table.columns.map((column, at) => {
        const cell = row.cells[at]
        return (
          <td key={at} className={cellClass(column)}>
            {cell && (
              <StepCell
                student={student}
                column={column}
                cell={cell}
                verdict={cellVerdict(column, cell, verifications)}
              />
            )}
          </td>
        )
      })}
    </tr>
  )
})

type CellProps = { readonly student: string; readonly column: Column; readonly cell: Cell; readonly verdict: Verdict }

function StepCell({ student, column, cell, verdict }: CellProps): ReactNode {
  const text = useText(homeworkText).results
  const { work, step } = cell
  if (!work || !step) return <span className="sr-only">{text.states.closed}</span>
  const state = step.score === 0 ? 'open' : verdict.type
  const percent = `${Math.round(step.score * 100)}%`
  const isPartial = step.score > 0 && step.score < 1
  const isWrong = isPredictionRight(column, cell) === false
  const description = [
    isPartial ? percent : step.score === 0 ? text.states.open : text.states.solved,
    step.score > 0 && verdictText(verdict, text),
    isWrong && text.marks.prediction,
    step.hints > 0 && text.hints(step.hints),
    step.usedShowMe && text.marks.showMe,
  ]
    .filter(Boolean)
    .join(' · ')
  return (
    <button
      type="button"
      className={`homework-cell is-${state}`}
      aria-label={`${student}, ${columnName(column)}: ${description}`}
      data-tooltip={description}
      onClick={() => void openStudentReplay(student, work, column).catch(showProblem)}
    >
      {icons[state]}
      {isPartial && percent}
      <small>
        {isWrong && markIcons.prediction}
        {step.hints > 0 && markIcons.hints}
        {step.usedShowMe && markIcons.showMe}
      </small>
    </button>
  )
}

function verdictText(verdict: Verdict, text: HomeworkText['results']): string {
  const label = text.verdicts[verdict.type]
  if (verdict.type === 'edited') return `${label}: ${text.edited(Math.round(verdict.score * 100))}`
  return verdict.type === 'unverified' ? `${label}: ${text.doubts[verdict.doubt]}` : label
}

function cellClass({ section, page }: Column): string {
  return page === section.pages[0] ? 'is-step is-first' : 'is-step'
}
