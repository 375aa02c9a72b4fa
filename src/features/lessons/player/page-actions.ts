// What the learner can do on a page.
import type { CheckResult } from '../../../../workers/contract/lesson.ts'
import type { RecordedInput } from '../../../../workers/contract/recording.ts'
import { keepRun, lessonApi, play, seek, setSpeed, snapshot } from '../../../bridge/commands.ts'
import { typeInTerminal, typeOnLessonMachine } from '../../../state/command-request.ts'
import { changeWorkspace } from '../../../state/workspace.ts'
import { reveal, updateAttempt, usePlayer } from './player-store.ts'
import { reportFailure, returnToPresent, rewind, synchronize } from './set-up.ts'

const readsOnly =
  /^\s*((sudo )?(k|kubectl)( -n \S+)? (get|describe|logs|exec|explain|top|events|auth)|ssh \S+\s*$|exit|ls|cd|cat [^>]*$|journalctl|systemctl status|crictl (ps|logs))/

export function openPage(page: number): void {
  updateAttempt(() => ({ page }))
  void synchronize()
}

/** Undefined if the check could not run. */
export async function check(patienceMs = 0): Promise<CheckResult | undefined> {
  const { lesson, attempt, sessionId } = usePlayer.getState()
  if (!lesson || !attempt) return undefined
  const { page } = attempt
  usePlayer.setState({ activity: 'checking', error: undefined })
  try {
    await returnToPresent()
    const result = await lessonApi().checkPage(lesson, page, patienceMs)
    if (usePlayer.getState().sessionId !== sessionId) return undefined
    usePlayer.setState(({ results }) => ({ results: { ...results, [page]: result }, activity: 'idle' }))
    const isLastCheck = !lesson.pages.slice(page + 1).some(({ verify }) => verify)
    // A check that cannot run here must not block the way on.
    if (result.isPassed || result.needs) updateAttempt(({ passed }) => ({ passed: [...new Set([...passed, page])] }))
    if (result.isPassed && isLastCheck && attempt.exam !== 'running') reveal()
    void keepRun().catch(() => undefined)
    return result
  } catch (error) {
    reportFailure(error)
    return undefined
  }
}

export function showHint(): void {
  updateAttempt(({ hints, page }) => ({ hints: { ...hints, [page]: (hints[page] ?? 0) + 1 } }))
}

export async function showSolution(solution: string): Promise<void> {
  await returnToPresent()
  await play()
  reveal()
  // An imported step may go on where the one before has logged in.
  if (usePlayer.getState().lesson?.isNative) typeOnLessonMachine(solution)
  else typeInTerminal(solution)
}

/** Returns the cluster to the moment when the page opened, and forgets the later pages. */
export async function resetPage(): Promise<void> {
  const { attempt } = usePlayer.getState()
  const entry = attempt?.entries[attempt.page]
  if (!attempt || !entry?.result) return
  const { page } = attempt
  const { from, result } = entry
  usePlayer.setState({ results: {}, error: undefined })
  updateAttempt(({ entries, passed }) => ({
    entries: [...entries.slice(0, page), { from, result }],
    passed: passed.filter((index) => index < page),
  }))
  await rewind({ inputCount: result.inputCount, atMs: result.readyAtMs })
}

/** Plays the past on the diagram from a moment on. */
export async function replay(atMs: number): Promise<void> {
  reveal()
  changeWorkspace({ phone: 'diagram' })
  await seek(Math.max(0, atMs - 1))
  await setSpeed('story')
  await play()
}

/** When the learner first changed something after `inputCount` inputs, or else first did anything. */
export function firstChangeMs(inputCount: number): number | undefined {
  const own = snapshot()
    .inputs.slice(inputCount)
    .filter(({ type }) => type !== 'script')
  return (own.find(isChange) ?? own[0])?.atMs
}

function isChange(input: RecordedInput): boolean {
  if (input.type === 'exec') return !readsOnly.test(input.line)
  return input.type === 'stdin' ? !readsOnly.test(input.text) : input.type === 'apply' || input.type === 'chaos'
}
