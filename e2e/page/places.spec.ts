// The address, the title, Back and Forward. e2e/sitting mixes them at random, and e2e/other-browsers has Firefox and WebKit.
import type { Page } from '@playwright/test'
import { drawn } from '../drawn.ts'
import { chooseFromPalette, clusterIsUp, diagram, exec, expect, linkOf, pods, test, visit } from '../visit.ts'

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true })
const card = (page: Page, label: string) => diagram(page).locator(drawn.object(label)).first()
const lessonIsReady = (page: Page) => expect(page.locator('.lesson')).toHaveAttribute('data-ready', 'true')
const expectAddress = (page: Page, query: string) =>
  expect.poll(() => page.url().replace(/^.*\/wheelhouse\//, '')).toBe(query)

test.use({ reducedMotion: 'reduce' })

test('Back and Forward pass through views, dialogs and a lesson, and each place is as it was left @always', async ({
  page,
}) => {
  const expectWork = async () => {
    await expect(card(page, 'ConfigMap mine')).toHaveAttribute('data-selected')
    await expect(page.locator('.transport-speed')).toHaveText(/^5\D/)
    await expect(button(page, 'Play')).toBeVisible()
    await expectAddress(page, '?seed=1&workers=1')
    await expect(page).toHaveTitle('Wheelhouse')
  }
  await visit(page, { query: '&workers=1', speed: 5 })
  await exec(page, 'kubectl create configmap mine')
  await card(page, 'ConfigMap mine').click()
  await page.evaluate(() => window.wheelhouse.pause())
  await expectWork()

  await page.evaluate(() => window.wheelhouse.show('node:worker-1'))
  await expectAddress(page, '?seed=1&workers=1&view=node:worker-1')
  await expect(page).toHaveTitle('Node worker-1 · Wheelhouse')
  await button(page, 'Lessons').click()
  await expect(page.getByRole('dialog')).toBeVisible()
  await page.goBack()
  await expect(page.getByRole('dialog')).toHaveCount(0)
  await expect(page.locator('[data-view="node:worker-1"]')).toBeVisible()
  // A dialog that was closed costs no press of Back.
  await button(page, 'Lessons').click()
  await page.getByRole('dialog').press('Escape')
  await page.goBack()
  await expectWork()
  await page.reload()
  await expectWork()

  await button(page, 'Lessons').click()
  await button(page, /^Your first pod/).click()
  await lessonIsReady(page)
  await expectAddress(page, '?lesson=first-pod&step=start-the-shop')
  await expect(page).toHaveTitle(/ · Your first pod · Wheelhouse$/)
  await expect(page.locator('.lesson-body h3').first()).toBeFocused()
  await exec(page, 'echo in-the-lesson')
  await page.goBack()
  await expectWork()
  await expect(diagram(page)).toBeFocused()
  // A dialog keeps Forward.
  await button(page, 'Lessons').click()
  await page.getByRole('dialog').press('Escape')
  await page.goForward()
  await expect(page.locator('.xterm-rows')).toContainText('in-the-lesson')
  await lessonIsReady(page)
  await button(page, 'Leave the lesson').click()
  await expectWork()

  // Another page load, as when an address is typed.
  await page.goto('?lesson=replicas')
  await lessonIsReady(page)
  await page.goBack()
  await expectWork()
})

test('a pasted link has one entry and one session, and its address ends with it @always', async ({ page }) => {
  await visit(page, { query: '&workers=1', speed: 1 })
  await exec(page, 'kubectl create configmap shared')
  const link = await linkOf(page)
  await exec(page, 'kubectl create configmap mine')
  await page.goto(link)
  await expect(page.locator('.session-notice')).toContainText('Your previous cluster is saved.')
  await expect(card(page, 'ConfigMap mine')).toHaveCount(0)
  await exec(page, 'kubectl create configmap added')
  await page.goBack()
  await expect(card(page, 'ConfigMap mine')).toBeVisible()
  await page.goForward()
  await expect(card(page, 'ConfigMap added')).toBeVisible()
  expect(page.url()).toBe(link)
  await chooseFromPalette(page, 'Clusters')
  await expect(page.getByRole('dialog').getByRole('listitem')).toHaveCount(2)
  await page.keyboard.press('Escape')
  await button(page, 'Lessons').click()
  await button(page, /^Your first pod/).click()
  await expectAddress(page, '?lesson=first-pod&step=start-the-shop')
})

test('leaving a running exam says that its clock runs on, and leads back @always', async ({ page }) => {
  await page.goto('?exam=17')
  await button(page, 'Practice: Workloads and scheduling').click()
  await lessonIsReady(page)
  await expectAddress(page, '?exam')
  await expect(page).toHaveTitle('Exam · Wheelhouse')
  await button(page, /^Leave the exam/).click()
  await expect(page.locator('.exam-notice')).toContainText(/clock runs on, with (29|30) min left/)
  await expect(pods(page, 'shop-')).toHaveCount(3)
  await button(page, 'Return to the exam').click()
  await expect(page.getByRole('timer')).toBeVisible()
  await expect(page.locator('.exam-notice')).toHaveCount(0)
})

test('an unknown lesson or view offers the nearest, and the logo leads to the first screen', async ({ page }) => {
  await page.goto('?lesson=frist-pod')
  await expect(page.getByRole('alert')).toContainText('no such lesson')
  await button(page, 'Open “Your first pod”').click()
  await lessonIsReady(page)
  await page.getByRole('link', { name: 'Go to the playground' }).click()
  await expect(pods(page, 'shop-')).toHaveCount(3)
  await expectAddress(page, '')
  await page.goto('?view=servce:shop')
  await expect(page.getByRole('alert')).toContainText('There is no view named')
  await button(page, 'Service shop view').click()
  await expect(page.locator('[data-view="service:shop"]')).toContainText('targetPort')
  await expectAddress(page, '?view=service:shop')
})

test('a talk names its slide, and its address opens that slide', async ({ page, context }) => {
  await page.goto('?lesson=first-pod&talk')
  await expect(page.locator('.talk')).toHaveAttribute('data-status', 'ready')
  for (const key of ['PageDown', 'PageDown']) await page.keyboard.press(key)
  await expectAddress(page, '?lesson=first-pod&talk&step=start-the-shop&slide=3')
  const address = page.url()
  await page.close()
  const other = await context.newPage()
  await other.goto(address)
  await expect(other.locator('.talk')).toHaveAttribute('data-slide', '3')
})

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 750 }, hasTouch: true, isMobile: true })

  test('Back leaves a panel for the diagram, and a reload keeps the panel', async ({ page }) => {
    const tab = (name: string) => page.getByRole('tab', { name })
    await visit(page, { query: '&workers=1', speed: 1 })
    await tab('Manifests').tap()
    await tab('Terminal').tap()
    await page.reload()
    await expect(tab('Terminal').last()).toHaveAttribute('aria-selected', 'true')
    await page.goBack()
    await expect(tab('Diagram')).toHaveAttribute('aria-selected', 'true')
    await clusterIsUp(page)
  })
})
