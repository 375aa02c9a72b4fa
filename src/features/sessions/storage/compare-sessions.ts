import { hasTypedText } from '#src/state/files/file-buffer.ts'
import type { SavedBranches } from '#src/state/time/branches.ts'
import type { RecordedInput } from '#workers/contract/recording.ts'
import type { Session } from './session-store.ts'

/** What the worker settles after the page has sent an input. */
const laterFields: readonly string[] = ['atMs', 'result', 'wrote']

export function startsWith(inputs: readonly RecordedInput[], start: readonly RecordedInput[]): boolean {
  return inputs === start || start.every((input, at) => isSameInput(input, inputs[at]))
}

/** Whether they differ at most in how far the cluster has run, and in the view. */
export function isSameRevision(one: Session, other: Session): boolean {
  return (
    one.files === other.files &&
    one.head.name === other.head.name &&
    one.recording.inputs.length === other.recording.inputs.length &&
    startsWith(one.recording.inputs, other.recording.inputs) &&
    hasSameBranches(one, other)
  )
}

/** Whether the user has done something in `session` that `saved` lacks. A lesson runs its scripts by itself. */
export function hasMoreWork(session: Session, saved: Session): boolean {
  const buffersOf = ({ files }: Session) => [...(files?.files ?? []), ...(files?.closed ?? [])]
  const inputsOf = ({ recording }: Session) => recording.inputs.filter(({ type }) => type !== 'script')
  const texts = buffersOf(saved).map(({ text }) => text)
  return (
    buffersOf(session).some((buffer) => hasTypedText(buffer) && !texts.includes(buffer.text)) ||
    !startsWith(inputsOf(saved), inputsOf(session))
  )
}

function hasSameBranches(one: Session, other: Session): boolean {
  return outlineOf(one.futures) === outlineOf(other.futures)
}

function outlineOf({ current, others, undone, displaced }: SavedBranches): string {
  const runs = [...others, undone, displaced?.redo, displaced?.commands]
  return [current, runs.map((one) => one && [one.recording.inputs.length, one.recording.untilMs])].join()
}

function isSameInput(one: RecordedInput, other: RecordedInput | undefined): boolean {
  return Object.keys({ ...one, ...other }).every((key) => {
    const [a, b] = [one, other].map((input) => (input as Record<string, unknown> | undefined)?.[key])
    return laterFields.includes(key) || a === b || (typeof a === 'object' && JSON.stringify(a) === JSON.stringify(b))
  })
}
