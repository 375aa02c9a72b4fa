// Moving around in a lesson never replaces what the learner wrote or applied, and a look-up leads back.
import { expect, it } from 'vitest'
import { enterLesson } from './open-lesson.ts'
import { eventually, openPage, type Page } from './open-page.ts'

const lesson = 'ship-an-application'

async function learner(page: Page) {
  const player = await enterLesson(page)
  const { stepBuffer } = await import('../../src/state/lessons/step-buffer.ts')
  const { fileSync, refreshFiles } = await import('../../src/bridge/files/connect-files.ts')
  const { usePlace } = await import('../../src/state/route/place.ts')
  return {
    ...player,
    ...(await import('../../src/app/runs/open-place.ts')),
    ...(await import('../../src/state/route/history.ts')),
    ...(await import('../../src/state/workspace.ts')),
    ...(await import('../../src/features/lessons/player/lookup.ts')),
    wayBack: () => usePlace.getState().lookup,
    async type(text: string): Promise<void> {
      if (!fileSync.isCurrent) await refreshFiles()
      page.buffers.edit(stepBuffer()?.id ?? '', text)
    },
    shows: (text: string): Promise<void> => eventually(() => expect(stepBuffer()?.text).toBe(text)),
  }
}

it('keeps the file and the objects of a step over a look-up, Back, Forward, a step’s number and a reload', async () => {
  const page = await openPage(`?lesson=${lesson}&seed=1&step=from-a-note-to-a-service`)
  const user = await learner(page)
  await page.exec('kubectl create configmap mine')
  await user.type('# mine\n')
  await user.openRoute({ lesson, step: 'rehearse-a-bad-night' })
  await user.entered(2)
  expect(user.wayBack()?.title).toBe('From a note to a Service')
  expect(await page.exec('kubectl get deployment tickets && kubectl create configmap later')).toBe(0)

  history.back()
  await user.entered(1)
  await user.shows('# mine\n')
  expect(await page.exec('kubectl get configmap mine && ! kubectl get deployment tickets')).toBe(0)
  await eventually(() => expect([user.wayBack(), user.isLookedUp(lesson)]).toEqual([undefined, false]))
  history.forward()
  await user.entered(2)

  const reloaded = await page.reload()
  const again = await learner(reloaded)
  expect(again.wayBack()?.title).toBe('From a note to a Service')
  await again.enterStep(2)
  await again.entered(1)
  await again.shows('# mine\n')
  expect(await reloaded.exec('kubectl get configmap mine')).toBe(0)

  // Next leads to the work that the following step already has, and the solved step stays done there.
  await again.solve()
  await again.nextStep()
  await again.entered(2)
  expect(await reloaded.exec('kubectl get configmap later')).toBe(0)
  expect(again.state().attempt?.doneBefore).toEqual([1])

  const { storedAttempts } = await import('../../src/features/lessons/player/stored-attempt.ts')
  await again.startLesson(lesson, { isFresh: true })
  await again.entered(0)
  await eventually(() => expect(storedAttempts()).toHaveLength(1))
})

it('keeps text that was only typed over Skip and Cancel', async () => {
  const user = await learner(await openPage('?lesson=rolling-update&seed=1'))
  const { sessionId } = user.state()
  await user.type('# mine\n')
  await user.skipStep()
  await eventually(() => expect(user.state()).toMatchObject({ attempt: { skipFrom: 0 }, lesson: {} }))
  await user.cancelSkip()
  await user.entered(0)
  await user.shows('# mine\n')
  expect(user.state().sessionId).toBe(sessionId)
})

it('returns from a look-up to the step and the dialog that it began in, and ends it when a step is solved', async () => {
  const user = await learner(await openPage('?lesson=first-pod&seed=1'))
  await user.predict()
  await user.solve()
  // The dialog's entry takes the changes after it has closed, so the one before it still names step 1.
  user.openOverlay('palette')
  user.closeOverlay()
  await user.nextStep()
  await user.entered(1)
  user.openOverlay('lessons')
  await user.openRoute({ lesson: 'first-pod', step: 1 })
  await user.entered(0)
  expect(user.useWorkspace.getState().overlay).toBeUndefined()
  user.returnFromLookup()
  await user.entered(1)
  expect(user.useWorkspace.getState().overlay).toBe('lessons')

  await user.openRoute({ lesson: 'rolling-update', step: 1 })
  await user.entered(0)
  expect(user.isLookedUp('rolling-update')).toBe(true)
  await user.predict()
  await user.solve()
  expect(user.isLookedUp('rolling-update')).toBe(false)
})
