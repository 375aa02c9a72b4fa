// Takes the teaching lessons in the built site as a learner who asks to be shown each step.
import type { Page } from '@playwright/test'
import type { LessonPage, StepControl } from '../../workers/contract/lesson.ts'
import { diagram, expect, test } from '../visit.ts'
import { lessonsToWalk } from './lessons-to-walk.ts'

const alwaysTaken = 'services'

test.use({ viewport: { width: 1366, height: 650 }, reducedMotion: 'reduce' })

async function takeStep(page: Page, { view, prediction, verify, quizzes }: LessonPage): Promise<void> {
  const panel = page.locator('.lesson')
  await page.evaluate(() => window.wheelhouse.setSpeed(10))
  if (prediction) {
    const choices = panel.locator('.lesson-prediction button')
    await expect(panel.locator('.lesson-prediction legend')).toBeInViewport({ ratio: 0.99 })
    await expect(choices.last()).toBeInViewport({ ratio: 0.99 })
    await choices.nth(prediction.answers[0] === 0 ? 1 : 0).click()
  }
  if (verify) {
    const showMe = panel.getByRole('button', { name: 'Show me' })
    await expect(panel.locator('.lesson-conditions li').last()).toBeInViewport()
    await showMe.click()
    await expect(async () => {
      const skip = panel.getByRole('button', { name: 'Skip the wait' })
      if (await skip.isVisible()) await skip.click({ timeout: 500 })
      await expect(panel).toContainText('The check passed.', { timeout: 1000 })
    }).toPass({ timeout: 180_000, intervals: [0] })
  }
  if (prediction) await expect(panel.locator('.lesson-reveal > strong')).toBeInViewport()
  for (const [index, { answers }] of quizzes.entries()) {
    const form = panel.locator('.lesson-quiz').nth(index)
    if (verify && index === 0 && !prediction) await expect(form.locator('legend')).toBeInViewport()
    for (const answer of answers) await form.locator('input').nth(answer).check()
    await form.getByRole('button', { name: 'Answer' }).click()
  }
  if (view && view !== 'diagram')
    await expect(page.locator(`[data-view="${view}"] .view-stage`).last()).toBeInViewport()
  else await expect(diagram(page)).toBeInViewport()
}

async function tryControl(page: Page, { type, initial }: StepControl): Promise<void> {
  const control = page.locator('.lesson-experiment')
  const button = control.locator('button[data-tooltip]').last()
  await button.click()
  await expect(control.getByRole('button', { name: 'Back to your cluster' })).toBeVisible({ timeout: 120_000 })
  await expect(control.locator('.lesson-verdict')).not.toContainText('now shows the result')
  if (type === 'switch') await expect(button).toBeChecked({ checked: initial === 0 })
  else await expect(control.locator('output')).not.toHaveText(String(initial))
}

for (const { id, pages } of lessonsToWalk('laptop', alwaysTaken))
  test(`${id} shows each step's subject, question and Next`, { tag: id === alwaysTaken ? [] : '@soak' }, async ({
    page,
  }) => {
    test.setTimeout(600_000)
    await page.goto(`?lesson=${id}&seed=1`)
    for (const [index, step] of pages.entries())
      await test.step(step.title?.en ?? step.type, async () => {
        const current = `.lesson[data-ready="true"] .lesson-pages li:nth-child(${index + 1}) [aria-current]`
        await expect(page.locator(current)).toBeVisible({ timeout: 120_000 })
        const next = page.locator('.lesson-footer .is-primary')
        await expect(next).toBeInViewport({ ratio: 0.99 })
        await takeStep(page, step.type === 'finish' ? { ...step, view: pages[index - 1]?.view } : step)
        if (step.control) await tryControl(page, step.control)
        if (index < pages.length - 1) await next.click()
      })
    await expect(page.locator('.lesson-complete')).toBeAttached()
  })
