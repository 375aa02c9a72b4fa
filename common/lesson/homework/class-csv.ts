// The class table as RFC 4180 CSV, with one row for each student. The headings and values are the same in every language, so that a
// teacher's formulas keep working.
import { isCorrect } from '../quiz.ts'
import {
  answersOf,
  type Cell,
  type ClassTable,
  type Column,
  cellVerdict,
  hasExam,
  isPredictionRight,
  type Verifications,
} from './class-table.ts'
import { sharedRecordings } from './duplicates.ts'
import { type Status, summarize } from './row-summary.ts'

export type Separator = ',' | ';'

type Value = string | number | undefined
type Field = readonly [heading: string, value: (cell: Cell) => Value]

/** Without it, Excel reads the file in the system's legacy encoding. */
const byteOrderMark = '\ufeff'

const statuses: Record<Status, string> = {
  none: 'nothing to verify',
  pending: 'not replayed',
  verified: 'verified',
  edited: 'edited',
  unverified: 'unverified',
  outdated: 'earlier release',
}

/** Excel splits a CSV file at semicolons where the comma is the decimal separator. */
export function separatorOf(locale: string | undefined): Separator {
  return (1.5).toLocaleString(locale).includes(',') ? ';' : ','
}

/** Has only whole numbers, which every locale reads alike. A `sep=` line would make Excel ignore the byte order mark. */
export function gradeBookCsv(table: ClassTable, verifications: Verifications, separator: Separator): string {
  const ifExam = (...values: Value[]): Value[] => (hasExam(table) ? values : [])
  const headings = [
    'Student',
    'Student ID',
    'Score',
    'Claimed',
    'Steps',
    ...ifExam('Exam %', 'Claimed exam %'),
    'Status',
  ]
  const rows = table.rows.map((row) => {
    const { student, studentId } = row.handIn
    const { score, claimed, steps, examPercent, claimedExamPercent, status } = summarize(table, row, verifications)
    return [student, studentId, score, claimed, steps, ...ifExam(examPercent, claimedExamPercent), statuses[status]]
  })
  return csvText([headings, ...rows], separator)
}

/** New columns go last, so that the others keep their positions. `nameOf` names a step in the teacher's language. */
export function classCsv(table: ClassTable, verifications: Verifications, nameOf: (column: Column) => string): string {
  const fields = table.columns.map((column) => fieldsOf(column, verifications))
  const earlierPasses = table.rows.map(({ cells }) =>
    table.columns.flatMap((column, at) => {
      const verdict = cells[at] && cellVerdict(column, cells[at], verifications)
      return verdict?.type === 'verified' && verdict.onlyIn ? `${nameOf(column)} (${verdict.onlyIn})` : []
    }),
  )
  const hasEarlierPasses = earlierPasses.flat().length > 0
  const headings = [
    ...['Student', 'File', 'Saved at', 'Steps', 'Solved', 'Verified', 'Edited', 'Unverified'],
    ...(hasExam(table) ? ['Exam %'] : []),
    ...table.columns.flatMap((column, at) => (fields[at] ?? []).map(([heading]) => `${nameOf(column)}: ${heading}`)),
    ...['Student ID', 'Claimed', 'Status', 'Same recording as'],
    ...(hasEarlierPasses ? ['Passes only in an earlier edition'] : []),
  ]
  const shared = sharedRecordings(table.rows)
  const rows = table.rows.map((row, index): Value[] => {
    const { steps, score, claimed, status, verified, edited, unverified, pending, examPercent } = summarize(
      table,
      row,
      verifications,
    )
    return [
      ...[row.handIn.student, row.fileName, row.handIn.savedAt],
      ...[steps, score, verified, edited, unverified + pending],
      ...(hasExam(table) ? [examPercent] : []),
      ...row.cells.flatMap((cell, at) => (fields[at] ?? []).map(([, value]) => cell.step && value(cell))),
      ...[row.handIn.studentId, claimed, statuses[status]],
      shared[index]?.map(({ fileName }) => fileName).join(', '),
      ...(hasEarlierPasses ? [earlierPasses[index]?.join(', ')] : []),
    ]
  })
  return csvText([headings, ...rows], ',')
}

function csvText(rows: readonly (readonly Value[])[], separator: Separator): string {
  return byteOrderMark + rows.map((row) => `${row.map(csvValue).join(separator)}\r\n`).join('')
}

function fieldsOf(column: Column, verifications: Verifications): Field[] {
  const { prediction, quizzes = [] } = column.content ?? {}
  const grade = (isRight: boolean | undefined): Value =>
    isRight === undefined ? undefined : isRight ? 'right' : 'wrong'
  const replay = (cell: Cell): Value => {
    const verdict = cellVerdict(column, cell, verifications)
    if (verdict.type === 'unverified') return `unverified (${verdict.doubt})`
    return { none: undefined, pending: 'unverified (not replayed)', verified: 'verified', edited: 'edited' }[
      verdict.type
    ]
  }
  const result: Field[] = [
    ['reported score', ({ step }) => Number(step?.score.toFixed(3))],
    ['replay', replay],
  ]
  if (column.section.task !== undefined) return result
  return [
    ...result,
    ...(prediction ? [['prediction', (cell) => grade(isPredictionRight(column, cell))] satisfies Field] : []),
    ...quizzes.map(
      (quiz, at): Field => [
        `quiz ${at + 1}`,
        (cell) => {
          const answer = answersOf(column, cell)?.firstAnswers[at]
          return grade(answer?.length ? isCorrect(quiz, answer) : undefined)
        },
      ],
    ),
    ['hints', ({ step }) => step?.hints],
    ['Show me', ({ step }) => Number(step?.usedShowMe)],
    ['retries', ({ step }) => step?.retries],
    ['mistakes', ({ step }) => step?.mistakes],
  ]
}

/**
 * A spreadsheet runs a cell that starts with = + - or @ as a formula, so an apostrophe goes before it. If Excel expects another
 * separator than the file's, a cell can also start after that one.
 */
function csvValue(value: Value): string {
  if (typeof value !== 'string') return String(value ?? '')
  const text = value.replace(/(^|[,;\t\r\n])(?=[\s"]*[=+\-@＝＋－＠])/g, "$1'")
  return /[",;\t\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text
}
