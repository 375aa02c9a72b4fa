// An assignment exists only as its link: `?assignment=Week+3&seed=42&item=first-pod&item=exam:cka-short:2`.
import type { LessonCard } from '../catalog.ts'
import { releasePattern } from '../editions/compare-releases.ts'
import { type ExamLink, readExamLink, tasksOfLink } from '../exam-draws/exam-link.ts'
import { parseIncidentKey } from '../incidents/incident-key.ts'
import { LessonError } from '../lesson-files.ts'
import { cleanName } from './clean-name.ts'
import type { Part } from './hand-in.ts'
import { homeworkLimits } from './limits.ts'

export type Assignment = {
  readonly title: string
  readonly seed: number
  /** Each is the key of a site's lesson or of an incident, the address of an imported lesson, the digest of a packed one, or an exam. */
  readonly items: readonly string[]
  readonly hidesShowMe?: boolean
  /** Its built-in lessons have this release's edition. Absent before 1.1.0. */
  readonly release?: string | undefined
}

const examPrefix = 'exam:'
export const packedItemPrefix = 'packed:'

/** Such a lesson travels after the link's `#`. A hand-in has only the query, and so never supplies a lesson. */
export function isPackedItem(item: string): boolean {
  return item.startsWith(packedItemPrefix)
}

export function examItem({ name, scope, draw }: Omit<ExamLink, 'seed'>): string {
  return `${examPrefix}${name}-${scope}:${draw}`
}

/** Undefined for any other item. */
export function examOfItem(item: string, seed: number): ExamLink | undefined {
  if (!item.startsWith(examPrefix)) return undefined
  const [format = '', draw = ''] = item.slice(examPrefix.length).split(':')
  return readExamLink(new URLSearchParams({ exam: String(seed), format, draw }))
}

export function examOf({ items, seed }: Assignment): ExamLink | undefined {
  return items.map((item) => examOfItem(item, seed)).find((exam) => exam !== undefined)
}

export function isAddress(source: string): boolean {
  return /^https?:\/\//.test(source)
}

/** `cards` are the site's, from which an exam draws. */
export function partsOf({ items, seed }: Assignment, cards: readonly LessonCard[]): Part[] {
  return items.flatMap((item): Part[] => {
    const exam = examOfItem(item, seed)
    if (exam) return tasksOfLink(cards, exam).map(({ key }, task) => ({ source: key, seed: seed + task, task }))
    return [{ source: item, seed: seedOfItem(item, seed) }]
  })
}

/** An incident's key holds its own seed. */
export function seedOfItem(item: string, seed: number): number {
  return parseIncidentKey(item)?.seed ?? seed
}

/** Without the `?`. Equal assignments have equal queries. */
export function assignmentQuery({ title, seed, items, hidesShowMe, release }: Assignment): string {
  const pairs = [['assignment', title], ['seed', String(seed)], ...items.map((item) => ['item', item])]
  if (hidesShowMe) pairs.splice(2, 0, ['show-me', 'off'])
  // Before the items, so that a link that was cut short does not lose it unnoticed.
  if (release !== undefined) pairs.splice(2, 0, ['release', release])
  return String(new URLSearchParams(pairs as [string, string][]))
}

/** Whether they differ at most in their release. */
export function isSameHomework(a: Assignment, b: Assignment): boolean {
  return assignmentQuery({ ...a, release: b.release }) === assignmentQuery(b)
}

/** Takes a whole link, or only its query. */
export function queryOfLink(link: string): string {
  return link.trim().replace(/^[^?=]*\?|#.*/gs, '')
}

/** Throws a {@link LessonError} that names the parameter and the cause. */
export function readAssignment(text: string): Assignment {
  const query = new URLSearchParams(text)
  const fail = (cause: string): never => {
    throw new LessonError('assignment link', cause)
  }
  const title = cleanName(query.get('assignment') ?? '')
  if (title.length > homeworkLimits.nameLength) fail(`the title has more than ${homeworkLimits.nameLength} characters`)
  const seed = query.get('seed') ?? ''
  if (!/^\d{1,9}$/.test(seed)) fail('seed must be a number of at most 9 digits. The link may be incomplete')
  const items = [...new Set(query.getAll('item'))]
  if (items.length === 0 || items.includes('')) fail('an item is missing. The link may be incomplete')
  if (items.length > homeworkLimits.items) fail(`it has more than ${homeworkLimits.items} items`)
  if (items.some(({ length }) => length > homeworkLimits.sourceLength))
    fail(`an item has more than ${homeworkLimits.sourceLength} characters`)
  if (items.filter((item) => examOfItem(item, Number(seed))).length > 1) fail('it has more than one exam')
  const showMe = query.get('show-me') ?? 'on'
  if (showMe !== 'on' && showMe !== 'off') fail('show-me must be on or off')
  const release = query.get('release')
  if (release !== null && !releasePattern.test(release)) fail('release must be a version such as 1.1.0')
  return {
    title,
    seed: Number(seed),
    items,
    ...(release !== null && { release }),
    ...(showMe === 'off' && { hidesShowMe: true }),
  }
}
