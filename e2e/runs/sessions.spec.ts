import { readFileSync } from 'node:fs'
import { apply, clusterIsUp, expect, openExample, openSessions, pods, setSpeed, test, visit } from '../visit.ts'

test('a run survives a reload, and can be saved to a file and restored from it', async ({ page }, testInfo) => {
  await visit(page, { seed: 21 })
  // This waits for the end of the boot. Before that, Apply would save its file in an input of its own.
  await page.evaluate(() => window.wheelhouse.play())
  await openExample(page, 'Hello, web')
  await apply(page)
  await expect(pods(page, 'hello-web-')).toHaveCount(3, { timeout: 30_000 })

  await page.reload()
  await clusterIsUp(page)
  await setSpeed(page, 10)
  await expect(pods(page, 'hello-web-')).toHaveCount(3, { timeout: 30_000 })

  await openSessions(page)
  const dialog = page.getByRole('dialog', { name: 'Clusters' })
  await expect(dialog.getByRole('listitem')).toContainText(['hello-web'])
  await dialog.getByLabel('Name of this cluster').fill('Three pods')
  await page.keyboard.press('Enter')
  await expect(dialog.getByRole('listitem')).toContainText(['Three pods'])
  const download = page.waitForEvent('download')
  await dialog.getByRole('button', { name: 'Save as a file', exact: true }).click()
  const file = testInfo.outputPath('three-pods.json')
  await (await download).saveAs(file)
  expect(JSON.parse(readFileSync(file, 'utf8'))).toMatchObject({
    format: 'wheelhouse-session',
    version: 1,
    name: 'Three pods',
    recording: { seed: 21, inputs: [{ type: 'apply', file: 'hello-web.yaml' }] },
  })

  // Start a fresh cluster and load the file; both earlier runs are then listed.
  await dialog.getByRole('button', { name: 'New cluster' }).click()
  await page.getByRole('button', { name: 'Start cluster' }).click()
  await clusterIsUp(page)
  await expect(pods(page, 'hello-web-', '')).toHaveCount(0)
  await openSessions(page)
  await page.locator('dialog input[type=file]').setInputFiles(file)
  await expect(page.getByText('Opened “Three pods” from a file.')).toBeVisible({ timeout: 60_000 })
  await expect(page.getByText('replayed exactly as recorded')).toBeVisible()
  await expect(pods(page, 'hello-web-')).toHaveCount(3)
})
