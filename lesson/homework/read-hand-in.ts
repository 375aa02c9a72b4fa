// Validates a hand-in, which is untrusted. Its recordings stay packed until they are replayed.
import { JsonField } from '../json-field.ts'
import { decodeText, lessonLimits, parseJson } from '../lesson-files.ts'
import { type Assignment, assignmentQuery, examOf, readAssignment, seedOfItem } from './assignment.ts'
import { cleanName } from './clean-name.ts'
import { type HandIn, handInFormat, type LessonWork, type StepReport } from './hand-in.ts'
import { HandInError } from './hand-in-error.ts'
import { homeworkLimits } from './limits.ts'

const maxCount = 1_000_000
const maxTasks = 100
/** With the introduction and the closing page. */
const maxPages = lessonLimits.steps + 2

/** Call before a file is read into memory. */
export function checkHandInSize(name: string, bytes: number): void {
  if (bytes > homeworkLimits.fileBytes) throw new HandInError(name, 'too-large')
}

/** Throws a {@link HandInError} that names the file and the cause. */
export function readHandIn(name: string, bytes: Uint8Array): HandIn {
  checkHandInSize(name, bytes.length)
  if (bytes.length === 0) throw new HandInError(name, 'empty')
  try {
    return readFields(name, new JsonField(name, readJson(name, bytes)))
  } catch (error) {
    throw error instanceof HandInError ? error : new HandInError(name, 'invalid', error)
  }
}

function readFields(name: string, file: JsonField): HandIn {
  if (Array.isArray(file.value) || typeof file.value !== 'object' || file.get('format').value !== handInFormat)
    throw new HandInError(name, 'wrong-format')
  if (file.get('version').integer(1, maxCount) > 1) throw new HandInError(name, 'newer-version')
  file.only('format', 'version', 'release', 'student', 'savedAt', 'assignment', 'lessons')
  const student = cleanName(text(file.get('student'), homeworkLimits.nameLength))
  if (student === '') file.get('student').fail('is empty')
  const savedAt = text(file.get('savedAt'), 30)
  if (!/^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d+)?Z$/.test(savedAt) || Number.isNaN(Date.parse(savedAt)))
    file.get('savedAt').fail('must be a time such as 2026-03-02T09:30:00Z')
  const assignment = file.get('assignment').optional(readLink)
  const fields = list(file.get('lessons'), homeworkLimits.items + maxTasks)
  if (!assignment && fields.length !== 1) file.get('lessons').fail('must have exactly one lesson')
  const lessons = fields.map((field) => readWork(field, assignment))
  if (new Set(lessons.map(({ source, task }) => task ?? source)).size < lessons.length)
    file.get('lessons').fail('has a lesson twice')
  return {
    format: handInFormat,
    version: 1,
    release: text(file.get('release'), 40),
    student,
    savedAt,
    ...(assignment && { assignment: assignmentQuery(assignment) }),
    lessons,
  }
}

/** A screenshot or a manifest is the wrong file, and no parser's message helps with that. */
function readJson(name: string, bytes: Uint8Array): unknown {
  try {
    return parseJson(name, decodeText(name, bytes, homeworkLimits.fileBytes))
  } catch (error) {
    // Without its zero bytes, the format's name is the same in UTF-16.
    const start = String.fromCharCode(...bytes.subarray(0, 1000).filter(Boolean))
    if (!/\.json$/i.test(name) && !start.includes(handInFormat)) throw new HandInError(name, 'wrong-format')
    throw error
  }
}

function readLink(field: JsonField): Assignment {
  const query = field.string()
  try {
    return readAssignment(query)
  } catch (error) {
    return field.fail(`is not valid: ${(error as Error).message}`)
  }
}

function readWork(field: JsonField, assignment: Assignment | undefined): LessonWork {
  field.only('source', 'seed', 'task', 'title', 'revision', 'steps', 'runs')
  const source = text(field.get('source'), homeworkLimits.sourceLength)
  const seed = field.get('seed').integer(0, Number.MAX_SAFE_INTEGER)
  const task = field.get('task').optional((one) => one.integer(0, maxTasks - 1))
  if (task !== undefined && !(assignment && examOf(assignment)))
    field.get('task').fail('needs an assignment with an exam')
  if (assignment && task === undefined && !assignment.items.includes(source))
    field.get('source').fail('is not part of the assignment')
  if (assignment && seed !== seedOfItem(source, assignment.seed + (task ?? 0)))
    field.get('seed').fail("is not the assignment's")
  const title = field.get('title').only('en', 'ko')
  const ko = title.get('ko').optional((one) => cleanName(text(one, 1000)))
  const steps = list(field.get('steps'), maxPages).map((step) => readStep(step, task !== undefined))
  if (new Set(steps.map(({ page }) => page)).size < steps.length) field.get('steps').fail('has a page twice')
  const runs = field.get('runs').optional((one) => one.string())
  return {
    source,
    seed,
    ...(task !== undefined && { task }),
    title: { en: cleanName(text(title.get('en'), 1000)), ...(ko && { ko }) },
    revision: field.get('revision').integer(1, maxCount),
    steps,
    ...(runs !== undefined && { runs }),
  }
}

function readStep(field: JsonField, isTask: boolean): StepReport {
  field.only('page', 'score', 'prediction', 'firstAnswers', 'hints', 'usedShowMe', 'retries', 'mistakes')
  const count = (key: string): number => field.get(key).integer(0, maxCount)
  const choice = (one: JsonField): number => one.integer(0, 999)
  const prediction = field.get('prediction').optional(choice)
  const { value: usedShowMe } = field.get('usedShowMe')
  return {
    page: field.get('page').integer(0, maxPages - 1),
    score: isTask ? fraction(field.get('score')) : field.get('score').integer(0, 1),
    ...(prediction !== undefined && { prediction }),
    firstAnswers: list(field.get('firstAnswers'), 1000).map((answer) => list(answer, 1000).map(choice)),
    hints: count('hints'),
    usedShowMe: typeof usedShowMe === 'boolean' ? usedShowMe : field.get('usedShowMe').fail('must be true or false'),
    retries: count('retries'),
    mistakes: count('mistakes'),
  }
}

function fraction(field: JsonField): number {
  const { value } = field
  return typeof value === 'number' && value >= 0 && value <= 1 ? value : field.fail('must be a number from 0 to 1')
}

function text(field: JsonField, maxLength: number): string {
  const value = field.string()
  return value.length <= maxLength ? value : field.fail(`has more than ${maxLength} characters`)
}

function list(field: JsonField, maxLength: number): JsonField[] {
  if (!field.isPresent) field.fail('is missing')
  if (Array.isArray(field.value) && field.value.length > maxLength) field.fail(`has more than ${maxLength} entries`)
  return field.items()
}
