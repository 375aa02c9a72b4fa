// What users saved with release 1.3.0 opens whole in the page.
import type { Page } from '@playwright/test'
import { clusterIsUp, expect, openPanel, test, visit } from '../visit.ts'
import { expectCommands, isReady, lesson, savedFiles } from './saved-files.ts'

const { linkIn, pathOf, read, restoreStorage } = savedFiles('1.3.0')
const slow = { timeout: 90_000 }

const application = (page: Page) => page.locator('[data-view="app"]')
const startDatabase = 'kubectl uncordon worker-2; kubectl scale deployment/postgres --replicas=1'
const hasToken = (pattern: string) =>
  `kubectl get secret api -o jsonpath={.data.token} | base64 -d | grep -qx '${pattern}'`

async function dropFile(page: Page, name: string): Promise<void> {
  await visit(page, { speed: 1 })
  const dataTransfer = await page.evaluateHandle(() => new DataTransfer())
  await dataTransfer.evaluate(({ items }, file) => void items.add(new File([file.text], file.name)), {
    name,
    text: read(name),
  })
  await page.locator('#diagram').dispatchEvent('drop', { dataTransfer })
}

/** The database is scaled to zero under traffic, a release crashes, and a node is cordoned. */
async function expectFailures(page: Page): Promise<void> {
  await expect(page.getByRole('banner')).toContainText('seed 13', slow)
  await expectCommands(page, [
    'kubectl get deployment postgres | grep -q 0/0',
    'kubectl get pods -l app=search -o jsonpath={..spec..image} | grep -q bad-release:crashes',
    'kubectl get node worker-2 | grep -q SchedulingDisabled',
    'kubectl get service web -o yaml | grep -q "wheelhouse/calls: -search"',
  ])
  await page.evaluate(() => window.wheelhouse.show('app'))
  await expect(page.getByRole('img', { name: /(\d+) of \1 requests failed/ })).toBeVisible(slow)
}

async function expectOwnWork(page: Page): Promise<void> {
  await expectFailures(page)
  await expectCommands(page, [
    hasToken('tide-4-Harbor-91'),
    'grep -q tide-4-Harbor-91 my-app/app.yaml',
    `${startDatabase}; kubectl rollout status deployment/postgres; sleep 10`,
    `kubectl exec deploy/postgres -- psql -U postgres -Atc 'select name from ships' | grep -qx 배`,
  ])
}

test('exercise-link.txt has its task and its failures, and hides their cause', async ({ page }) => {
  await page.goto(linkIn('exercise-link.txt'))
  await expect(page.locator('.exercise-notice')).toContainText('Make web answer again. 배', slow)
  await expect(application(page)).toBeVisible(slow)
  await expectFailures(page)
  await expectCommands(page, [hasToken('sample[0-9]*')])
  await expect(application(page).getByText('Calls fail')).toHaveCount(0)
  await page.getByRole('button', { name: 'Show Problems' }).click()
  await expect(application(page).getByText('Calls fail').first()).toBeVisible(slow)
})

for (const name of ['shared.wheelhouse.json', 'shared.svg'])
  test(`${name} has its failures and its made-up credentials`, async ({ page }) => {
    await dropFile(page, name)
    await expectFailures(page)
    await expectCommands(page, [hasToken('sample[0-9]*')])
  })

test('cluster.wheelhouse.json has its credentials and its rows', async ({ page }) => {
  await dropFile(page, 'cluster.wheelhouse.json')
  await expectOwnWork(page)
})

test('browser-storage.json has its terminal’s text, its credentials and its rows', async ({ page }) => {
  await restoreStorage(page)
  await page.goto('./')
  await clusterIsUp(page)
  await openPanel(page, 'Terminal')
  await expect(page.locator('.xterm-rows')).toContainText('written before the checkpoint', slow)
  await expectOwnWork(page)
})

test('attempt-storage.json is found by assignment-link.txt, and has its pod', async ({ page }) => {
  await savedFiles('1.3.0', 'attempt-storage.json').restoreStorage(page)
  await page.goto(linkIn('assignment-link.txt'))
  await page.getByRole('button', { name: 'Continue as Student 1' }).click(slow)
  await expect(page.locator('.homework-assignment')).toContainText(/Your first pod.*In progress, 1\/5/s, slow)
  await page.getByRole('button', { name: /^Continue: / }).click()
  await isReady(page)
  await expect(lesson(page).locator('.lesson-pages [aria-current]')).toHaveAccessibleName(/What is in a container/)
  await expectCommands(page, ['kubectl get pod shop', 'grep -qx mine notes.txt'])
})

test('Week-13-Student-1.hand-in.json keeps its score', async ({ page }) => {
  await page.goto('./?lessons')
  for (const name of ['For teachers', 'Class results']) await page.getByRole('tab', { name }).click()
  await page.locator('.homework-results input[type=file]').setInputFiles(pathOf('Week-13-Student-1.hand-in.json'))
  await expect(page.locator('.homework-score')).toHaveText('1/4', slow)
})
