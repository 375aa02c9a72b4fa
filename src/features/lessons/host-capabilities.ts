// What a lesson may do in the place that hosts it. Features ask for a capability, and never for the host.
//
// The host does not change while the page is open. These rules load with the lessons; those that the first screen needs are in
// src/state/mode/capabilities.ts.
import type { Launch, LaunchHolder } from '#common/lesson/scorm/launch.ts'
import { isEmbedded } from '../../state/mode/lesson-modes.ts'

type Host = {
  /** The address has `embed`. */
  readonly isEmbedded: boolean
  readonly isInFrame: boolean
  /** A SCORM package, with or without an LMS. */
  readonly isPackage: boolean
  readonly hasLms: boolean
}

const rules = {
  /** Go on to the catalog, another lesson, another board or the playground. A package leads back to its assignment. */
  leaveAssignment: ({ isPackage }) => !isPackage,
  /** Keep several assignments, and remove one. */
  manageAssignments: ({ isPackage }) => !isPackage,
  /** Show the student's name, and change the student. A package has a storage for each student. */
  changeStudent: ({ isPackage }) => !isPackage,
  shareBoard: ({ isPackage }) => !isPackage,
  /** Send the score to an LMS. It replaces the hand-in file, and Show me lowers it. */
  reportScore: ({ hasLms }) => hasLms,
  /** Hand in a lesson together with the rest of its assignment. */
  handInAssignment: ({ isEmbedded }) => !isEmbedded,
  /** Post a hand-in to the embedding page. */
  postHandIn: ({ isEmbedded, isInFrame }) => isEmbedded && isInFrame,
  /** Boot the next lesson's cluster in the background. */
  prepareNextLesson: ({ isEmbedded }) => !isEmbedded,
} as const satisfies Record<string, (host: Host) => boolean>

export function hostAllows(capability: keyof typeof rules): boolean {
  const launch = scormLaunch()
  return rules[capability]({
    isEmbedded: isEmbedded(),
    isInFrame: globalThis.parent !== globalThis.window,
    isPackage: launch !== undefined,
    hasLms: launch?.lms !== undefined,
  })
}

/** A SCORM package's assignment, student and LMS session. Undefined outside a package. */
export function scormLaunch(): Launch | undefined {
  return (globalThis as LaunchHolder).wheelhouseScorm
}
