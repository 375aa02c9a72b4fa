// What the learner can do on a page.
import { isChange } from '../../../../lesson/learner-inputs.ts'
import { showMeRewinds } from '../../../../lesson/show-me.ts'
import type { CheckResult, LessonPage } from '../../../../workers/contract/lesson.ts'
import { lessonApi, play, seek, setSpeed, snapshot } from '../../../bridge/commands.ts'
import { typeInTerminal, typeOnLessonMachine } from '../../../state/command-request.ts'
import { useLessonFile } from '../../../state/lesson-file.ts'
import { changeWorkspace } from '../../../state/workspace.ts'
import { recordResult } from './live-check.ts'
import { reveal, updateAttempt, usePlayer } from './player-store.ts'
import { reportFailure, returnToPresent, rewind, synchronize } from './set-up.ts'
import { replaceText } from './step-file.ts'

export function openPage(page: number): void {
  updateAttempt(() => ({ page }))
  void synchronize()
}

/** Undefined if the check could not run. */
export async function check(patienceMs: number | 'wait' = 0): Promise<CheckResult | undefined> {
  const { lesson, attempt, sessionId } = usePlayer.getState()
  if (!lesson || !attempt) return undefined
  const { page } = attempt
  usePlayer.setState({ activity: 'checking', error: undefined })
  try {
    await returnToPresent()
    const result = await lessonApi().checkPage(lesson, page, patienceMs, attempt.entries[page]?.result?.readyAtMs ?? 0)
    if (usePlayer.getState().sessionId !== sessionId) return undefined
    usePlayer.setState({ activity: 'idle' })
    recordResult(page, result)
    return result
  } catch (error) {
    reportFailure(error)
    return undefined
  }
}

export function showHint(): void {
  updateAttempt(({ hints, page }) => ({ hints: { ...hints, [page]: (hints[page] ?? 0) + 1 } }))
}

/** Runs ahead until the check passes, finds a mistake, or needs the learner. */
export async function skipWait(): Promise<void> {
  if (usePlayer.getState().activity === 'idle') await check('wait')
}

/** Starts the step again, with the learner's edits still in the editor. */
export async function tryAgain(): Promise<void> {
  const { lesson, attempt } = usePlayer.getState()
  const { text } = useLessonFile.getState()
  await resetPage()
  if (attempt && lesson?.pages[attempt.page]?.file) await replaceText(text)
}

/** The solution is written for the cluster as the step began, so whatever the learner has changed is undone first. */
export async function showSolution(page: LessonPage): Promise<void> {
  const { attempt, results } = usePlayer.getState()
  const inputCount = attempt?.entries[attempt.page]?.result?.inputCount ?? 0
  if (showMeRewinds(snapshot().inputs, inputCount, results[attempt?.page ?? 0])) await resetPage()
  await typeSolution(page)
}

export async function typeSolution(page: LessonPage): Promise<void> {
  await returnToPresent()
  if (page.file) await replaceText(page.file.solution ?? page.file.text)
  await play()
  reveal()
  // An imported step may go on where the one before has logged in.
  if (usePlayer.getState().lesson?.isNative) typeOnLessonMachine(solutionScript(page))
  else typeInTerminal(solutionScript(page))
}

/** The solution, as typed into a new terminal. */
export function solutionScript({ solution = '' }: LessonPage): string {
  const cluster = usePlayer.getState().lesson?.cluster
  return cluster?.needsSsh ? `ssh ${cluster.login}\n${solution}` : solution
}

/** Returns the cluster to the moment when the page opened, and forgets the later pages. */
export async function resetPage(): Promise<void> {
  const { attempt } = usePlayer.getState()
  const entry = attempt?.entries[attempt.page]
  if (!attempt || !entry?.result) return
  const { page } = attempt
  const { from, result } = entry
  usePlayer.setState({ results: {}, error: undefined, activity: 'setting-up' })
  updateAttempt(({ entries, passed }) => ({
    entries: [...entries.slice(0, page), { from, result }],
    passed: passed.filter((index) => index < page),
  }))
  await rewind({ inputCount: result.inputCount, atMs: result.readyAtMs })
  await synchronize()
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
