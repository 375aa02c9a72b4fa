// What the learner can do on a page.
import { isChange } from '#common/lesson/engine/learner-inputs.ts'
import type { LessonEvent } from '#common/lesson/engine/protocol.ts'
import { play, seek, setSpeed, snapshot } from '#src/bridge/commands.ts'
import { stepBuffer } from '#src/state/lessons/step-buffer.ts'
import { changeWorkspace } from '#src/state/workspace.ts'
import type { CheckResult } from '#workers/contract/lesson.ts'
import { dispatch, whenSetUp } from './driver.ts'
import { dismissPlayerError, usePlayer } from './player-store.ts'
import { reportFailure } from './run-control.ts'
import { keepingEdits, setAsideEdits, typedText } from './step-file.ts'

async function act(event: LessonEvent): Promise<void> {
  dismissPlayerError()
  await dispatch(event)
  await whenSetUp()
}

export function openPage(page: number): void {
  const { lesson, attempt } = usePlayer.getState()
  const open = (): Promise<void> => act({ type: 'open', page })
  const writesFile = lesson?.pages[page]?.file && !attempt?.entries[page]
  void (writesFile ? keepingEdits(lesson, page, open, true) : open()).catch(reportFailure)
}

/** Opens a later page, after the solutions of those before it. The learner's versions of their files are offered back there. */
export function skipTo(page: number): void {
  const { lesson, attempt } = usePlayer.getState()
  if (!lesson || !attempt) return
  const names = lesson.pages
    .slice(Math.max(0, attempt.entries.length - 1), page)
    .flatMap(({ file }) => file?.name ?? [])
  const own = lesson.pages[page]?.file
  for (const name of new Set(names)) if (name !== own?.name) setAsideEdits(lesson, name, page)
  const skip = (): Promise<void> => act({ type: 'skip-to', page })
  void (own ? keepingEdits(lesson, page, skip, true) : skip()).catch(reportFailure)
}

/** Undefined if the check could not run. */
export async function check(patience: number | 'wait' = 0): Promise<CheckResult | undefined> {
  const { attempt, results, sessionId } = usePlayer.getState()
  if (!attempt) return undefined
  await act({ type: 'check', patience })
  const after = usePlayer.getState()
  const result = after.results[attempt.page]
  return after.sessionId === sessionId && result !== results[attempt.page] ? result : undefined
}

export function showHint(): void {
  void dispatch({ type: 'hint' })
}

export function reveal(): void {
  void dispatch({ type: 'reveal' })
}

/** Runs ahead until the check passes, finds a mistake or an obstacle, or needs the learner. */
export async function skipWait(): Promise<void> {
  await check('wait')
}

/** Starts the step again. What the learner typed stays in the editor, and what a command wrote is offered back. */
export function tryAgain(): Promise<void> {
  const { attempt } = usePlayer.getState()
  if (attempt?.entries[attempt.page]?.skip) return resetPage()
  const fileText = typedText(attempt?.entries[attempt.page]?.from.inputCount ?? 0)
  const event = { type: 'retry', ...(fileText !== undefined && { fileText }) } as const
  return fileText === stepBuffer()?.text ? act(event) : overwriteFile(event)
}

export function repeatSetUp(): Promise<void> {
  return act({ type: 'set-up-again' })
}

export function showSolution(): Promise<void> {
  return overwriteFile({ type: 'show-me' })
}

/** Returns the cluster to the moment when a page opened, by default the open one, and forgets the later pages. */
export function resetPage(page?: number): Promise<void> {
  return overwriteFile({ type: 'retry', ...(page !== undefined && { page }) }, page)
}

function overwriteFile(event: LessonEvent, page?: number): Promise<void> {
  const { lesson, attempt } = usePlayer.getState()
  return lesson && attempt ? keepingEdits(lesson, page ?? attempt.page, () => act(event)) : act(event)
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
