// What users saved with release 0.7.0 opens whole in the page.
import { readFileSync } from 'node:fs'
import { exportSite } from '../export-site.ts'
import { type Platform, startPlatform } from '../lessons/scorm-platform.ts'
import { expect, test } from '../visit.ts'
import { savedFiles } from './saved-files.ts'

const { read, restoreStorage } = savedFiles('0.7.0')
const slow = { timeout: 90_000 }
let platform: Platform
test.afterEach(() => platform?.close())

test('a package has the score and the solved board of its attempt', async ({ page, troubles: _ }, info) => {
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
