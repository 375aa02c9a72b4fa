// Work on a built-in lesson outlasts changes to it.
import { readFileSync } from 'node:fs'
import type { Page } from '@playwright/test'
import { releasedLessons } from '../../cli/lessons/released-lessons.ts'
import { withNewSteps, withTexts } from '../../cli/lessons/testing/change-lesson.ts'
import { zipFiles } from '../../common/lesson/archive.ts'
import { archivePath, type CatalogSection, catalogPath } from '../../common/lesson/catalog.ts'
import { editionsOf, lessonArchivePath, readEditions } from '../../common/lesson/editions/lesson-archive.ts'
import { lessonHistory } from '../../common/lesson/editions/lesson-history.ts'
import { expect, test } from '../visit.ts'
import { expectCommands, isReady, lesson, savedFiles } from './saved-files.ts'

const slow = { timeout: 120_000 }
const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name })

/** Serves `services` with a new first step, two steps swapped and another text. */
async function changeServices(page: Page): Promise<void> {
  const archive = releasedLessons()
  const { files = new Map() } =
    editionsOf(archive, 'services', new Map()).find(({ releases }) => releases.includes('1.0.0')) ?? {}
  const changed = withTexts(withNewSteps(files, [0, 1, 2, 4, 3, 5]), { 'step3.md': 'A rewritten text.' })
  const history = lessonHistory(readEditions('services', editionsOf(archive, 'services', changed), 1))
  const sections: CatalogSection[] = JSON.parse(readFileSync(`dist/${catalogPath}`, 'utf8'))
  const json = sections.map((one) => ({
    ...one,
    lessons: one.lessons.map((card) => (card.key === 'services' ? { ...card, history } : card)),
  }))
  await page.route(`**/${catalogPath}`, (route) => route.fulfill({ json }))
  await page.route(`**/${archivePath('services')}`, (route) => route.fulfill({ body: Buffer.from(zipFiles(changed)) }))
}

test('an attempt, a link and an assignment of 1.0.0 keep their steps', { tag: '@isolated' }, async ({ page }) => {
  const current = lesson(page).locator('.lesson-pages [aria-current]')
  await changeServices(page)
  await savedFiles('1.0.0', 'lesson-storage.json').restoreStorage(page)
  await page.goto('./?lesson=services&step=3')
  await isReady(page)
  await expect(current).toHaveAccessibleName('3. Replace every pod')
  await expect(lesson(page)).not.toContainText('A rewritten text.')
  await expectCommands(page, ['grep -q mine step-3.txt'])

  await button(page, 'Restart in the current edition').click()
  await expect(current).toHaveAccessibleName('1. Warm up', slow)
  await isReady(page)
  const requests: string[] = []
  page.on('request', (request) => requests.push(request.url()))
  await page.goto('./?lesson=services&step=1')
  await expect(current).toHaveAccessibleName('2. Call a pod by its address', slow)
  await expect(page).toHaveURL(/step=call-a-pod-by-its-address$/)
  expect(requests.filter((url) => url.endsWith(lessonArchivePath))).toEqual([])

  await page.goto('./?assignment=A&seed=7&release=1.0.0&item=services')
  await button(page, /^Start: /).click()
  await expect(current).toHaveAccessibleName('1. Call a pod by its address', slow)
  await isReady(page)
  await expect(page.locator('.lesson-edition')).toHaveCount(0)
})

test("a hand-in of 0.7.0 keeps its score, unless the teacher's link names a later release", async ({ page }) => {
  const handIn = JSON.parse(savedFiles('218ec32').read('drain.hand-in.json'))
  const assignment = `assignment=Week+8&seed=${handIn.lessons[0].seed}&item=outage-drain`
  const buffer = Buffer.from(JSON.stringify({ ...handIn, assignment }))
  await page.goto('./?lessons')
  for (const name of ['For teachers', 'Class results']) await page.getByRole('tab', { name }).click()
  await page
    .locator('.homework-results input[type=file]')
    .setInputFiles({ name: 'a.json', mimeType: 'text/json', buffer })
  await expect(page.locator('.homework-score')).toHaveText('4/4', slow)
  await expect(button(page, /passes only in the edition of release 0\.7\.0/)).toHaveAccessibleName(/4\. Your turn/)

  const link = page.getByLabel('Your assignment’s link')
  await link.fill(`${assignment}&item=services`)
  await link.press('Enter')
  await expect(page.locator('.homework-link-form')).toContainText('This link is for another assignment.')
  await link.fill(`https://example.org/?${assignment}&release=1.0.0`)
  await link.press('Enter')
  await expect(page.locator('.homework-score')).toHaveText('–at least 3', slow)
})
