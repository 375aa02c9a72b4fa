// Takes the teaching lessons on a phone, where the picture, the instructions, the terminal and the editor share one screen.
import type { Locator, Page } from '@playwright/test'
import type { LessonPage } from '../../workers/contract/lesson.ts'
import { violationsOf } from '../axe.ts'
import { drawn } from '../drawn.ts'
import { expect, test } from '../visit.ts'
import { lessonsToWalk, teachingLessons } from './lessons-to-walk.ts'

const phones = [
  { width: 360, height: 740 },
  { width: 390, height: 844 },
] as const
const whole = { ratio: 0.99 }

test.use({ viewport: phones[1], hasTouch: true, isMobile: true, reducedMotion: 'reduce' })

async function stepIsOpen(page: Page, index: number): Promise<void> {
  const current = `.lesson[data-ready="true"] .lesson-pages li:nth-child(${index + 1}) [aria-current]`
  await expect(page.locator(current)).toBeAttached({ timeout: 120_000 })
  await page.evaluate(() => window.wheelhouse.setSpeed(10))
}

/** On each phone, the text has 40% of the height and every choice of an open prediction is in sight. */
async function expectReadable(page: Page): Promise<void> {
  for (const phone of phones) {
    await page.setViewportSize(phone)
    const text = page.locator('.lesson-body')
    await expect(text).toBeInViewport(whole)
    await expect.poll(async () => (await text.boundingBox())?.height).toBeGreaterThanOrEqual(0.4 * phone.height)
    for (const part of await page.locator('.lesson-prediction > *').all()) await expect(part).toBeInViewport(whole)
  }
}

/** Waits in the Terminal tab for the check to pass, and follows the button that appears there. */
async function returnWhenPassed(page: Page): Promise<void> {
  const bar = page.locator('.lesson-status-bar')
  const back = bar.getByRole('button', { name: /^(See the answer|Back to the lesson)$/ })
  await expect(async () => {
    const skip = bar.getByRole('button', { name: 'Skip the wait' })
    if (await skip.isVisible()) await skip.tap({ timeout: 2000 })
    await expect(back).toBeInViewport({ ...whole, timeout: 1000 })
  }).toPass({ timeout: 180_000, intervals: [0] })
  await back.tap()
}

async function takeStep(page: Page, { prediction, verify, quizzes }: LessonPage): Promise<void> {
  await expectReadable(page)
  if (prediction) await page.locator('.lesson-prediction button').last().tap()
  if (verify) {
    await expect(page.locator('.lesson-conditions li').last()).toBeInViewport({ timeout: 30_000 })
    await expectReadable(page)
    await page.getByRole('button', { name: 'Show me' }).tap()
    await returnWhenPassed(page)
  }
  if (prediction) await expect(page.locator('.lesson-reveal > strong')).toBeInViewport(whole)
  for (const [index, { answers }] of quizzes.entries()) {
    const form = page.locator('.lesson-quiz').nth(index)
    for (const answer of answers) await form.locator('input').nth(answer).check()
    await form.getByRole('button', { name: 'Answer' }).tap()
  }
  await expectReadable(page)
}

async function expectUncut(parts: Locator, texts: readonly RegExp[]): Promise<void> {
  await expect(parts).toHaveText([...texts], { timeout: 30_000 })
  for (const part of await parts.all()) {
    await expect(part).toBeInViewport(whole)
    await expect.poll(() => part.evaluate(({ scrollWidth, clientWidth }) => scrollWidth - clientWidth)).toBe(0)
  }
}

test('a step is applied from its text, and its check and answer follow the learner', async ({ page }) => {
  test.setTimeout(300_000)
  const pages = teachingLessons.find(({ id }) => id === 'services')?.pages ?? []
  const fileStep = pages.findIndex(({ file }) => file)
  await page.goto('?lesson=services&seed=1')
  for (const [index, step] of pages.slice(0, fileStep).entries()) {
    await stepIsOpen(page, index)
    await takeStep(page, step)
    await page.locator('.lesson-footer .is-primary').tap()
  }
  await stepIsOpen(page, fileStep)
  await expectReadable(page)
  await page.locator('.lesson-prediction button').first().tap()
  const text = page.getByRole('region', { name: 'Instructions' })
  await expect(text.locator('.lesson-excerpt pre')).toContainText('app: shop')
  expect(await violationsOf(page)).toEqual([])

  await text.getByRole('button', { name: 'View or edit service.yaml' }).tap()
  await expect(page.locator('.lesson-file')).toContainText('targetPort', { timeout: 60_000 })
  await page.getByRole('tab', { name: 'Lesson' }).tap()
  await text.getByRole('button', { name: 'Apply' }).tap()
  const output = text.getByRole('log', { name: 'Output' })
  await expect(output).toHaveText('service/shop created', { timeout: 60_000 })
  await expect(output).toBeInViewport(whole)
  await page.getByRole('tab', { name: 'Terminal' }).tap()
  await expect(page.locator('.xterm-rows')).toContainText('service/shop created')
  await expect(page.locator('.xterm-screen')).toBeInViewport(whole)
  await expect(page.locator('.lesson-status-bar .is-met')).toHaveCount(1, { timeout: 60_000 })

  // The text is where the learner left it.
  await page.getByRole('tab', { name: 'Lesson' }).tap()
  await expect(text.locator('.lesson-header')).not.toBeInViewport()
  await text.locator('.code-block-run').last().tap()
  await expect(page.locator('.lesson-reveal > strong')).toBeInViewport({ ...whole, timeout: 90_000 })
  await expect(output).toHaveText([/created/, /shop/])

  await page.locator('.lesson-footer .is-primary').tap()
  await stepIsOpen(page, fileStep + 1)
  const thrice = (pattern: RegExp) => [pattern, pattern, pattern]
  for (const phone of phones) {
    await page.setViewportSize(phone)
    await expectUncut(page.locator('.view-header h2'), [/^Service shop$/])
    await expect(page.locator('.view-headline')).toBeHidden()
    await expect(page.getByRole('tab', { name: 'service.yaml' })).toBeVisible()
    await expectUncut(page.locator(drawn.service.dnsAnswer), [/→ 10\.96\.\d+\.\d+$/])
    for (const hasText of [/^10\.244\.\d+\.\d+/, /app=shop$/])
      await expectUncut(page.locator(drawn.service.note, { hasText }), thrice(hasText))
  }
})

test('in Korean, a prediction is visible and client labels do not break within words @soak', async ({ page }) => {
  test.setTimeout(180_000)
  await page.addInitScript(() => localStorage.setItem('wheelhouse.preferences', '{"language":"ko"}'))
  await page.goto('?lesson=ingress-and-gateway&seed=1')
  await stepIsOpen(page, 0)
  await expect(page.locator('.lesson-prediction')).toBeVisible()
  await expectReadable(page)
  await expect(page.locator(drawn.service.clientName).first()).toHaveText('임의의 파드', { timeout: 30_000 })
})

test('a prediction leaves the text that it asks about in sight', async ({ page }) => {
  test.setTimeout(180_000)
  await page.goto('?lesson=quotas&step=2&seed=1')
  await stepIsOpen(page, 1)
  await expectReadable(page)
  await page.setViewportSize({ width: 390, height: 720 })
  const text = page.locator('.lesson-body > :has(+ .lesson-prediction)')
  await expect(text).toBeInViewport(whole)
  await expect(async () => {
    const [above, below] = [await text.boundingBox(), await page.locator('.lesson-prediction').boundingBox()]
    expect(above && below && below.y - above.y - above.height).toBeGreaterThanOrEqual(0)
  }).toPass()
})

test('the reason that a step cannot pass is visible with its button, in both tabs', async ({ page }) => {
  test.setTimeout(180_000)
  await page.goto('?lesson=first-pod&seed=1')
  await stepIsOpen(page, 0)
  await page.locator('.lesson-prediction button').first().tap()
  await page.getByRole('tab', { name: 'Terminal' }).tap()
  await expect(page.locator('.xterm-rows')).toContainText('$', { timeout: 30_000 })
  await page.locator('.terminal-host').tap()
  await page.keyboard.type('kubectl run shop --image=example/shpo:1\n')
  const reason = page.locator('.lesson-status .lesson-box')
  await expect(reason.getByRole('button', { name: 'Try this step again' })).toBeVisible({ timeout: 90_000 })
  for (const tab of ['Terminal', 'Lesson']) {
    await page.getByRole('tab', { name: tab }).tap()
    for (const phone of phones) {
      await page.setViewportSize(phone)
      await expect(reason).toBeInViewport(whole)
    }
  }
  await expectReadable(page)
})

test('the notice about a restored cluster does not cover the editor button', { tag: '@isolated' }, async ({ page }) => {
  test.setTimeout(180_000)
  await page.goto('?lesson=own-server&seed=1')
  await stepIsOpen(page, 0)
  const button = page.locator('.phone-above').getByRole('button', { name: 'Deploy' })
  await expect(button).toBeVisible({ timeout: 60_000 })
  for (const worker of page.workers().filter((one) => one.url().includes('cluster')))
    void worker.evaluate('setTimeout(() => { throw new Error("a bug in the cluster") })').catch(() => undefined)
  const notice = page.locator('.bar-notice', { hasText: 'The cluster was restored' })
  await expect(notice).toBeVisible({ timeout: 60_000 })
  const [above, below] = [await notice.boundingBox(), await button.boundingBox()]
  expect(below?.y).toBeGreaterThanOrEqual((above?.y ?? Number.NaN) + (above?.height ?? 0))
  await expect(button).toBeInViewport(whole)
})

for (const { id, pages } of lessonsToWalk('phone'))
  test(`${id} can be read and solved on a phone`, { tag: '@soak' }, async ({ page }) => {
    test.setTimeout(600_000)
    await page.goto(`?lesson=${id}&seed=1`)
    for (const [index, step] of pages.entries())
      await test.step(step.title?.en ?? step.type, async () => {
        await stepIsOpen(page, index)
        await takeStep(page, step)
        if (index < pages.length - 1) await page.locator('.lesson-footer .is-primary').tap()
      })
    await expect(page.locator('.lesson-complete')).toBeAttached()
    await expect(page.locator('.lesson-footer .is-primary')).toBeInViewport(whole)
  })
