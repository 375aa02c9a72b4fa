// The assignments that a student has opened, newest first, as the queries of their links. Their progress is that of their lessons.
import { create } from 'zustand'
import {
  type Assignment,
  assignmentQuery,
  examOf,
  isPackedItem,
  readAssignment,
  seedOfItem,
} from '#common/lesson/homework/assignment.ts'
import { readLocal, updateLocal, watchLocal } from '#src/state/storage/local-json.ts'
import { hostAllows } from '../host-capabilities.ts'
import { isImported } from '../sources/library.ts'
import { keysOfSource, sourceOf } from './lesson-source.ts'

const key = 'wheelhouse.assignments'

export const useAssignments = create<{ readonly assignments: readonly Assignment[] }>(() => ({ assignments: stored() }))
watchLocal(key, refresh)

export function addAssignment(assignment: Assignment): void {
  const query = assignmentQuery(assignment)
  // A package has one assignment, which replaces its version from before a correction.
  updateLocal(key, (value) =>
    hostAllows('manageAssignments') ? [query, ...asQueries(value).filter((one) => one !== query)] : [query],
  )
  refresh()
}

/** The work on its lessons stays. */
export function removeAssignment(assignment: Assignment): void {
  const query = assignmentQuery(assignment)
  updateLocal(key, (value) => asQueries(value).filter((one) => one !== query))
  refresh()
}

/** A lesson's seed in the newest assignment that has it. With `wanted`, only an assignment with that seed counts. */
export async function assignedSeed(lesson: string, wanted: number | undefined): Promise<number | undefined> {
  return (await assignmentsOf(lesson)).find(({ seed }) => (wanted ?? seed) === seed)?.seed
}

/** The release of the newest assignment that has a lesson with this seed, or an exam whose `task` has it. */
export async function assignedRelease(lesson: string, seed: number, task?: number): Promise<string | undefined> {
  const assignments =
    task === undefined ? await assignmentsOf(lesson) : useAssignments.getState().assignments.filter(examOf)
  return assignments.find((one) => one.seed + (task ?? 0) === seed)?.release
}

/** The newest assignment that has a lesson with this seed. */
export async function assignmentOf(lesson: string, seed: number | undefined): Promise<Assignment | undefined> {
  // `assignmentsOf` changes the seed, and keeps the list of items.
  const found = (await assignmentsOf(lesson)).find((one) => one.seed === seed)
  return useAssignments.getState().assignments.find(({ items }) => items === found?.items)
}

/** The assignments that have a lesson, each with the lesson's seed in place of its own. */
export async function assignmentsOf(lesson: string): Promise<Assignment[]> {
  const sources = [await sourceOf(lesson)]
  const { assignments } = useAssignments.getState()
  const packed = isImported(lesson) ? assignments.flatMap(({ items }) => items.filter(isPackedItem)) : []
  for (const item of packed) if ((await keysOfSource(item)).includes(lesson)) sources.push(item)
  return assignments.flatMap((one) =>
    one.items.filter((item) => sources.includes(item)).map((item) => ({ ...one, seed: seedOfItem(item, one.seed) })),
  )
}

function refresh(): void {
  useAssignments.setState({ assignments: stored() })
}

/** One that a later release wrote may be unreadable here. It stays stored. */
function stored(): Assignment[] {
  return asQueries(readLocal(key)).flatMap((query) => {
    try {
      return [readAssignment(query)]
    } catch {
      return []
    }
  })
}

function asQueries(value: unknown): string[] {
  return Array.isArray(value) ? value.filter((one) => typeof one === 'string') : []
}
