// The lesson that is being made from the run. Each run has its own, so the teacher can go on with the run or try the lesson.
import { create } from 'zustand'
import { runActions } from '../../../../lesson/run-actions.ts'
import type { LessonDraft, StepDraft } from '../../../../lesson/write-lesson.ts'
import { snapshot } from '../../../bridge/commands.ts'
import { readDraft, updateStoredDraft, watchDrafts } from '../../../state/lesson-drafts.ts'
import { useSession } from '../../../state/session.ts'
import { runHost } from '../player/run-host.ts'
import { lessonText } from '../text/use-lesson-text.ts'

export const useDraft = create<{ readonly draft: LessonDraft | undefined }>(() => ({ draft: undefined }))

/** Shows the draft, and follows other tabs' edits until the returned function is called. */
export function openDraft(): () => void {
  loadDraft()
  return watchDrafts(loadDraft)
}

/** Actions that are new since the last edit join the last step. */
function loadDraft(): void {
  const { id, name } = useSession.getState()
  const earlier = readDraft(id)
  const { inputs, topology } = snapshot()
  const notes = runHost().presenterNotes().join('\n---\n')
  const steps = earlier?.steps ?? [{ ...newStep(1), notes }]
  const actions = runActions(inputs).map((action, index) => {
    const known = earlier?.actions[index]
    const isUsable = (action.typed ?? action.traffic) !== undefined && !action.hasFailed
    return {
      ...action,
      step: known?.label === action.label ? known.step : isUsable ? steps.length - 1 : ('none' as const),
    }
  })
  useDraft.setState({ draft: { title: name, description: '', ...earlier, topology, steps, actions } })
}

export function updateDraft(change: Partial<LessonDraft>): void {
  const { draft: before } = useDraft.getState()
  if (!before) return
  useDraft.setState({ draft: { ...before, ...change } })
  const { actions, topology } = before
  updateStoredDraft(useSession.getState().id, (stored = before) => ({ ...stored, actions, topology, ...change }))
}

export function newStep(number: number): StepDraft {
  return { title: lessonText().player.step(number), text: '', notes: '', showsCommands: true, checks: [] }
}

/** Its actions move to the step before. */
export function removeStep({ steps, actions }: LessonDraft, index: number): void {
  updateDraft({
    steps: steps.filter((_, at) => at !== index),
    actions: actions.map((action) =>
      typeof action.step === 'number' && action.step >= index
        ? { ...action, step: Math.max(0, action.step - 1) }
        : action,
    ),
  })
}
