import type { Page } from '@playwright/test'
import { bundleBuiltIn } from '../../cli/lessons/bundle-built-in.ts'
import { type CatalogSection, catalogPath, listedSections } from '../../common/lesson/catalog.ts'
import { essentials } from '../../common/lesson/paths.ts'
import { violationsOf } from '../axe.ts'
import { expect, test } from '../visit.ts'

const sections: CatalogSection[] = JSON.parse(
  new TextDecoder().decode(bundleBuiltIn('public/lessons').get(catalogPath)),
)
const titleOf = (key: string): string =>
  sections.flatMap(({ lessons }) => lessons).find((card) => card.key === key)?.title.en ?? key
const action = (page: Page, name: string) => page.getByRole('button', { name, exact: true })

test('the catalog starts the essentials from the keyboard, and then continues them', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 650 })
  await page.goto('?lessons')
  await expect(action(page, `Start: ${titleOf('first-pod')}`)).toBeFocused()
  await expect(page.locator('.path-lesson:visible strong')).toHaveText([
    ...essentials.keys.map(titleOf),
    ...(listedSections(sections)[0]?.lessons ?? []).map(({ title }) => title.en),
  ])
  await expect(page.locator('.path-total')).toHaveText(/0 of 10 completed2 h.* to go/)
  await expect(action(page, titleOf('puzzle-scheduler'))).toBeInViewport()
  expect(await violationsOf(page)).toEqual([])
  await page.keyboard.press('Enter')
  await expect(page.locator('.lesson')).toHaveAttribute('data-ready', 'true', { timeout: 90_000 })
  expect(page.url()).toContain('?lesson=first-pod')
  await action(page, 'Lessons').click()
  await expect(action(page, `Continue: ${titleOf('first-pod')}`)).toBeFocused()
})

test('a lesson that is on several paths continues the one from which it was opened', async ({ page }) => {
  await page.goto('?lessons')
  const path = page.locator('.path-chapter', { hasText: 'Understand networking' })
  await path.locator('summary').click()
  await path.locator('.path-lesson', { hasText: titleOf('namespaces') }).click()
  await expect(page.locator('.lesson')).toHaveAttribute('data-ready', 'true', { timeout: 90_000 })
  await page.goto('?lessons')
  await expect(page.locator('.path-next')).toContainText('Understand networking')
  await expect(path.locator('[aria-current]')).toContainText(titleOf('namespaces'))
})

test('the homework form survives a reload, shows its earlier choices and clears them @always', async ({ page }) => {
  const openForm = async () => {
    await page.goto('?lessons')
    await page.getByRole('tab', { name: 'For teachers' }).click()
    await page.getByRole('tab', { name: 'Assign homework' }).click()
  }
  await openForm()
  await page.getByLabel('Title', { exact: true }).fill('Week 2')
  const last = page.locator('.homework-form details', { hasText: /^Incidents/ })
  await last.locator('summary').click()
  await last.getByRole('checkbox').first().check()
  const field = page.getByLabel('Link for your students')
  const link = await field.inputValue()
  await openForm()
  await expect(field).toHaveValue(link)
  await expect(last.getByRole('checkbox', { checked: true })).toBeInViewport()
  await action(page, 'Clear 1 chosen').click()
  await expect(field).toBeHidden()
})

for (const viewport of [
  { width: 1366, height: 650 },
  { width: 390, height: 750 },
])
  test(`the next lesson is in view at ${viewport.width} px, and search reaches closed chapters`, async ({ page }) => {
    await page.setViewportSize(viewport)
    await page.addInitScript(() => {
      const progress = { 'etcd-in-the-cluster': { solved: 2, total: 2, isDone: true } }
      localStorage.setItem('wheelhouse.lesson-progress', JSON.stringify(progress))
    })
    await page.goto('?lessons')
    const next = page.locator('.path-lesson[aria-current]')
    await expect(next).toContainText(titleOf('etcd-quorum'))
    await expect(next).toBeInViewport({ ratio: 0.9 })
    await expect(action(page, `Continue: ${titleOf('etcd-quorum')}`)).toBeInViewport({ ratio: 1 })
    await expect(page.locator('.path-chapter.is-current summary')).toContainText(/1 of 16 completed\d+ (h|min)/)
    expect(await violationsOf(page)).toEqual([])

    await page.getByRole('searchbox', { name: 'Find a lesson' }).fill('inside a node')
    await expect(page.locator('.catalog-card', { hasText: titleOf('crictl') })).toBeVisible()
    await expect(page.locator('.catalog-card').first()).toBeInViewport()
    await expect(page.locator('.catalog-card', { hasText: titleOf('first-pod') })).toHaveCount(0)
  })
