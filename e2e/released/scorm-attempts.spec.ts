// Attempts that students began in a learning platform with earlier releases continue.
import { readFileSync } from 'node:fs'
import { readHandIn } from '../../common/lesson/homework/read-hand-in.ts'
import { exportSite } from '../export-site.ts'
import { type Platform, startPlatform } from '../lessons/scorm-platform.ts'
import { expect, test } from '../visit.ts'
import { savedFiles } from './saved-files.ts'

const slow = { timeout: 90_000 }
let platform: Platform
test.afterEach(async ({ page }) => {
  // An open page would log errors once its server is gone.
  await page.close()
  platform?.close()
})

test('a corrected package of 0.6.0 keeps the work, and a new attempt sets it aside', async ({ page }, info) => {
  const { read, restoreStorage } = savedFiles('0.6.0')
  test.slow()
  const file = info.outputPath('week-6.zip')
  await exportSite(file, '--scorm', read('assignment-link.txt').replace('Week+6', 'Week+six'))
  platform = await startPlatform(readFileSync(file))
  const app = page.frameLocator('iframe').frameLocator('iframe')
  const progress = /25%.*Be the controller.*1\/4.*Your first pod.*1\/4/

  await restoreStorage(page, {}, platform.launchUrl)
  platform.records.set('A', JSON.parse(read('scorm-record.json')))
  await page.goto(platform.playerUrl('A'))
  await expect(app.locator('.homework-assignment')).toContainText(progress, slow)
  await app.getByRole('button', { name: 'Continue: Be the controller' }).click()
  await expect(app.locator('.lesson')).toContainText('The check passed.', slow)
  await expect(app.locator('#diagram').getByRole('button', { name: /^Pod shop-/ })).toHaveCount(3)

  await page.goto('about:blank')
  await expect.poll(() => platform.records.get('A')?.core.score.raw).toBe('25')
  // The closing page's last commit must not restore the record.
  platform.refusesCommits = true
  platform.records.delete('A')
  await page.goto(platform.playerUrl('A'), { waitUntil: 'commit' })
  platform.refusesCommits = false
  await expect(app.locator('.homework-item')).toContainText(['Not started', 'Not started'], slow)
  await app.getByRole('button', { name: /^Open earlier work/ }).click()
  await expect(app.getByRole('region', { name: 'Week six' })).toContainText('This is your earlier work', slow)
  await app.getByRole('button', { name: 'Hand in' }).click()
  const [handIn] = await Promise.all([
    page.waitForEvent('download'),
    app.getByRole('button', { name: 'Save the file' }).click(),
  ])
  const solved = { steps: [{ score: 1 }], runs: expect.any(String) }
  expect(readHandIn('file', readFileSync(await handIn.path())).lessons).toMatchObject([solved, solved])
  await page.keyboard.press('Escape')
  await app.getByRole('button', { name: 'Return to the current attempt' }).click()
  await expect(app.locator('.homework-item')).toContainText(['Not started', 'Not started'], slow)
  expect(platform.records.get('A')?.core.score.raw).toBe('')

  // This student has no work in the browser.
  platform.records.set('B', JSON.parse(read('scorm-record.json')))
  await page.goto(platform.playerUrl('B'))
  await expect(app.locator('.homework-assignment')).toContainText(progress, slow)
})

test('a package of 0.7.0 has the score and the solved board of its attempt', async ({ page }, info) => {
  const { read, restoreStorage } = savedFiles('0.7.0')
  const file = info.outputPath('week-7.zip')
  await exportSite(file, '--scorm', read('assignment-link.txt'))
  platform = await startPlatform(readFileSync(file))
  await restoreStorage(page, {}, platform.launchUrl)
  platform.records.set('A', JSON.parse(read('scorm-record.json')))
  await page.goto(platform.playerUrl('A'))
  const app = page.frameLocator('iframe').frameLocator('iframe')
  await expect(app.locator('.homework-assignment')).toContainText(/25%.*scheduler.*1\/4.*Service.*1\/4/, slow)
  await app.getByRole('button', { name: 'Continue: Be the scheduler' }).click()
  await expect(app.locator('.board-scores').first()).toHaveText('3 of 3 running', slow)
})

test('an attempt of 0.7.0 has a finished puzzle to hand in', async ({ page }, info) => {
  const released = savedFiles('218ec32')
  const file = info.outputPath('week-8.zip')
  await exportSite(file, '--scorm', released.read('assignment-link.txt'))
  platform = await startPlatform(readFileSync(file))
  await savedFiles('218ec32', 'scorm-storage.json').restoreStorage(page, {}, platform.launchUrl)
  // A new tab opens the assignment, and not the last board.
  await page.evaluate(() => sessionStorage.clear())
  platform.records.set('0042', JSON.parse(released.read('scorm-record.json')))
  await page.goto(platform.playerUrl('0042'))
  const app = page.frameLocator('iframe').frameLocator('iframe')
  await expect(app.locator('.homework-assignment')).toContainText(/50%.*scheduler.*Completed.*Service/, slow)
  await app.getByRole('button', { name: 'Hand in' }).click()
  await expect(app.getByText('4 of 4 points')).toBeVisible(slow)
})
