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
  summarize,
  type Verifications,
} from './class-table.ts'

type Value = string | number | undefined
type Field = readonly [heading: string, value: (cell: Cell) => Value]

/** Without it, Excel reads the file in the system's legacy encoding. */
const byteOrderMark = '\ufeff'

/** `nameOf` names a step in the teacher's language. */
export function classCsv(table: ClassTable, verifications: Verifications, nameOf: (column: Column) => string): string {
  const fields = table.columns.map((column) => fieldsOf(column, verifications))
  const headings = [
    ...['Student', 'File', 'Saved at', 'Steps', 'Solved', 'Verified', 'Edited', 'Unverified'],
    ...(hasExam(table) ? ['Exam %'] : []),
    ...table.columns.flatMap((column, at) => (fields[at] ?? []).map(([heading]) => `${nameOf(column)}: ${heading}`)),
  ]
  const rows = table.rows.map((row): Value[] => {
    const { solved, verified, edited, unverified, pending, examPercent } = summarize(table, row, verifications)
    return [
      ...[row.handIn.student, row.fileName, row.handIn.savedAt],
      ...[table.columns.length, solved, verified, edited, unverified + pending],
      ...(hasExam(table) ? [examPercent] : []),
      ...row.cells.flatMap((cell, at) => (fields[at] ?? []).map(([, value]) => cell.step && value(cell))),
    ]
  })
  return byteOrderMark + [headings, ...rows].map((row) => `${row.map(csvValue).join(',')}\r\n`).join('')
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
 * A spreadsheet runs a cell that starts with = + - or @ as a formula, so an apostrophe goes before it. Where Excel splits at semicolons,
 * a cell can also start after one.
 */
function csvValue(value: Value): string {
  if (typeof value !== 'string') return String(value ?? '')
  const text = value.replace(/(^|[;\t\r\n])(?=[\s"]*[=+\-@＝＋－＠])/g, "$1'")
  return /[",;\t\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text
}
