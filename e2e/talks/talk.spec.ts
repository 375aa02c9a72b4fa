import type { Page } from '@playwright/test'
import { zipFiles } from '../../common/lesson/archive.ts'
import { type Slide, type SlideType, talkSlides } from '../../common/lesson/talk/slides.ts'
import { violationsOf } from '../axe.ts'
import { lessonsToWalk, teachingLessons } from '../lessons/lessons-to-walk.ts'
import { chooseMenuItem, expect, test } from '../visit.ts'
import { expectSlide, illegible, talk } from './talk.ts'

/** The talk on containerd types behind ssh. */
const alwaysPresented = 'containerd'

test.use({ viewport: { width: 1920, height: 1080 }, reducedMotion: 'reduce' })

/** The number of the first slide of a type, on a page of a lesson. */
function numberOf(id: string, page: number, type: SlideType): number {
  const slides: readonly Slide[] = teachingLessons.flatMap((lesson) =>
    lesson.id === id ? talkSlides(lesson, 'en') : [],
  )
  return slides.findIndex((slide) => slide.page === page && slide.type === type) + 1
}

async function press(page: Page, key: string, times = 1): Promise<void> {
  for (let count = 0; count < times; count++) await page.keyboard.press(key)
}

const now = (page: Page): Promise<number> => page.evaluate(() => Math.round(window.wheelhouse.now()))

for (const lesson of lessonsToWalk('talk', alwaysPresented))
  test(`PageDown alone presents ${lesson.id}, legibly at 1080p`, {
    tag: lesson.id === alwaysPresented ? [] : '@soak',
  }, async ({ page }) => {
    test.setTimeout(600_000)
    await page.goto(`?lesson=${lesson.id}&talk`)
    await expect(talk(page).getByRole('heading', { level: 1 })).toHaveText(lesson.title.en, { timeout: 60_000 })
    for (const [index, { type }] of talkSlides(lesson, 'en').entries()) {
      await expectSlide(page, index + 1)
      await expect(talk(page)).toHaveAttribute('data-type', type)
      await expect.poll(() => illegible(page, 18), { message: `slide ${index + 1}` }).toEqual([])
      await press(page, 'PageDown')
    }
    await expect(talk(page)).toHaveAttribute('data-type', 'recap')
    await expect(talk(page)).not.toHaveAttribute('data-unmet')
    await expect(talk(page).getByRole('alert')).toHaveCount(0)
  })

test('fast presses all count, and PageUp seeks in the past without a new worker, also across a comparison @soak', {
  tag: '@isolated',
}, async ({ page }) => {
  test.setTimeout(300_000)
  const [answer, later] = [numberOf('rolling-update', 0, 'answer'), numberOf('rolling-update', 1, 'question')]
  await page.goto('?lesson=rolling-update&talk')
  await expectSlide(page, 1)
  await press(page, 'PageDown', answer - 1)
  await expectSlide(page, answer)
  const failed = talk(page).getByText(/^[1-9]\d* failed$/)
  await expect(failed).toHaveCount(1)
  await expect(talk(page).getByRole('img', { name: 'Right answer' })).toBeVisible()
  const answerMs = await now(page)

  let workers = 0
  page.on('worker', () => workers++)
  await press(page, 'PageUp', answer - numberOf('rolling-update', 0, 'question'))
  await expect(talk(page).getByText('0 failed', { exact: true })).toBeVisible()
  await press(page, 'ArrowRight', answer - numberOf('rolling-update', 0, 'question'))
  await expectSlide(page, answer)
  await expect.poll(() => now(page)).toBe(answerMs)
  expect(workers).toBe(0)

  await press(page, 'Space', later - answer)
  await expectSlide(page, later)
  await expect(page.locator('.comparison .view-stage')).toHaveCount(2, { timeout: 90_000 })
  await expect(failed).toHaveCount(0)
  expect(await illegible(page, 18)).toEqual([])
  workers = 0
  await press(page, 'ArrowLeft', later - answer)
  await expect(failed).toHaveCount(1)
  expect(workers).toBe(0)
})

test('both windows drive the talk, a detour is undone, and the teacher’s own progress stays', {
  tag: '@always',
}, async ({ page, context }) => {
  test.setTimeout(300_000)
  const progress = (): Promise<string | null> => page.evaluate(() => localStorage.getItem('wheelhouse.lesson-progress'))
  const question = numberOf('rolling-update', 0, 'question')
  await page.goto('?lesson=rolling-update&seed=1')
  await page.locator('.lesson-prediction button').first().click({ timeout: 90_000 })
  await chooseMenuItem(page, 'Lesson options', 'Present this lesson')
  await expectSlide(page, 1)
  const before = await progress()
  const [desk] = await Promise.all([context.waitForEvent('page'), press(page, 'p')])
  await expect(desk.getByRole('heading', { name: /^Slide 1 of/ })).toBeVisible()
  await press(desk, 'PageDown', question - 1)
  await expectSlide(page, question)
  await expect(desk.getByText('A Service has no queue.')).toBeVisible()
  await expect(talk(page)).not.toContainText('A Service has no queue.')
  expect([...(await violationsOf(page)), ...(await violationsOf(desk))]).toEqual([])

  await press(desk, 'b')
  await expect(page.locator('.talk-blank')).toBeVisible()
  await press(page, '.')
  await expect(page.locator('.talk-blank')).toHaveCount(0)
  await press(page, 'q')
  expect((await page.getByRole('img', { name: 'Open this lesson' }).boundingBox())?.height).toBeGreaterThan(1000)
  await expect(page.getByRole('dialog')).toContainText(/\?lesson=rolling-update(?!&)/)
  await press(desk, 'PageDown')
  await expect(page.getByRole('dialog')).toHaveCount(0)

  await press(page, 't')
  await expect(page.locator('.xterm textarea')).toBeFocused()
  await page.keyboard.type('kubectl scale deployment shop --replicas=1\n')
  await expect(talk(page).getByText('1 of 1 ready').first()).toBeVisible({ timeout: 60_000 })
  await press(page, 'PageDown')
  await expectSlide(page, question)
  await expect(talk(page).getByText('3 of 3 ready').first()).toBeVisible()

  await page.reload()
  await expect(talk(page)).toHaveAttribute('data-slide', String(question), { timeout: 60_000 })
  await expectSlide(page, question)
  await press(desk, 'b')
  await expect(page.locator('.talk-blank')).toBeVisible()
  await press(page, 'b')
  expect(await progress()).toBe(before)
  await page.getByRole('button', { name: 'End the talk' }).click()
  await expect(page.locator('.lesson-predicted')).toBeVisible({ timeout: 90_000 })
})

test('a link presents a Killercoda scenario from another site, and runs its commands', async ({ page }) => {
  test.setTimeout(300_000)
  const index = { title: 'Imported', details: { steps: [{ text: 'a.md' }] } }
  const files = new Map([
    ['index.json', Buffer.from(JSON.stringify(index))],
    ['a.md', Buffer.from('Run `expr 40 + 2`{{exec}}.')],
  ])
  const url = 'https://lessons.example/a.zip'
  await page.route(url, (route) =>
    route.fulfill({ body: Buffer.from(zipFiles(files)), headers: { 'access-control-allow-origin': '*' } }),
  )
  await page.goto(`?lesson=${url}&talk`)
  await page.getByRole('button', { name: 'Download', exact: true }).click()
  await expect(talk(page)).toBeVisible({ timeout: 60_000 })
  await expectSlide(page, 1)
  await press(page, 'PageDown', 2)
  await expect(talk(page).locator('.command-rows > .is-output')).toHaveText('42', { timeout: 60_000 })
})

test('a talk jumps to a step, runs one command at a time, keeps its own position and holds keys for the terminal @soak', async ({
  page,
  context,
}) => {
  test.setTimeout(400_000)
  const [step, run] = [numberOf('statefulsets', 1, 'problem'), numberOf('statefulsets', 1, 'run')]
  const commands = talk(page).locator('.command-rows > .is-command')
  await page.goto('?lesson=statefulsets&talk')
  await expectSlide(page, 1)
  await press(page, 'PageDown')
  await expect(page.locator('.talk-band')).toHaveJSProperty('offsetHeight', 1080)
  await press(page, 'o')
  expect(await violationsOf(page)).toEqual([])
  await press(page, 'ArrowDown')
  await press(page, 'Enter')
  await expectSlide(page, step)
  await expect(page.locator('.view-stage')).toBeVisible()
  await press(page, 'PageDown', run - step)
  await expectSlide(page, run)
  await expect(commands).toHaveText([/^kubectl delete pod carts-1/])

  const other = await context.newPage()
  await other.goto('?lesson=first-pod&talk')
  await expectSlide(other, 1)
  await other.close()
  await page.reload()
  await expectSlide(page, run)
  await press(page, 'PageDown', 2)
  await expectSlide(page, run + 2, /^ready$/)
  await expect(commands).toHaveText([/get cart:42$/])
  await expect(talk(page)).not.toHaveAttribute('data-unmet')

  await press(page, 'Home')
  await expectSlide(page, 1)
  const [desk] = await Promise.all([context.waitForEvent('page'), press(page, 'p')])
  await desk.getByRole('button', { name: 'Go to a step' }).click()
  await desk.getByRole('button', { name: 'Lose a server' }).click()
  await expectSlide(page, step)
  await page.keyboard.type('techo b q $((6 * 7))\nexpr 900 + 87\n')
  await expect(page.locator('.xterm-rows')).toContainText(/b q 42.*987/, { timeout: 90_000 })
  await press(page, 'Escape')
  await expectSlide(page, step)
})
