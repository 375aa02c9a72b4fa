// What a student saved in a SCORM package of release 0.6.0 opens whole after the teacher replaces the package.
import { readFileSync } from 'node:fs'
import { exportSite } from '../export-site.ts'
import { type Platform, startPlatform } from '../lessons/scorm-platform.ts'
import { expect, test } from '../visit.ts'
import { savedFiles } from './saved-files.ts'

const { read, restoreStorage } = savedFiles('0.6.0')
const slow = { timeout: 90_000 }
let platform: Platform
test.afterEach(() => platform?.close())

test("a new package reads the platform's record and the browser's storage", async ({ page, troubles: _ }, info) => {
  const file = info.outputPath('week-6.zip')
  await exportSite(file, '--scorm', read('assignment-link.txt'))
  platform = await startPlatform(readFileSync(file))
  const app = page.frameLocator('iframe').frameLocator('iframe')
  const progress = /25%.*Be the controller.*1\/4.*Your first pod.*1\/4/

  await restoreStorage(page, {}, platform.launchUrl)
  await page.goto(platform.playerUrl('A'))
  await expect(app.locator('.homework-assignment')).toContainText(progress, slow)
  await app.getByRole('button', { name: 'Continue: Be the controller' }).click()
  await expect(app.locator('.lesson')).toContainText('The check passed.', slow)
  await expect(app.locator('#diagram').getByRole('button', { name: /^Pod shop-/ })).toHaveCount(3)

  // This student has no work in the browser.
  platform.records.set('B', JSON.parse(read('scorm-record.json')))
  await page.goto(platform.playerUrl('B'))
  await expect(app.locator('.homework-assignment')).toContainText(progress, slow)
})
