// One test for each kind of work that earlier releases stored, through the built page and its converters.
// stored-work.reload.test.ts opens every file.
import { readFileSync } from 'node:fs'
import type { Page } from '@playwright/test'
import { expectSlide, talk } from '../talks/talk.ts'
import { exec, expect, openSessions, pods, test, visit } from '../visit.ts'
import { expectCommands, isReady, lesson, savedFiles } from './saved-files.ts'

const slow = { timeout: 90_000 }
const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true })
const cluster = (page: Page, name: string) => page.getByRole('dialog').getByRole('listitem').filter({ hasText: name })

async function openCluster(page: Page, name: string): Promise<void> {
  await openSessions(page)
  await cluster(page, name).getByRole('button').first().click()
}

async function expectFailingRequests(page: Page): Promise<void> {
  await expect(page.getByRole('banner')).toContainText('seed 13', slow)
  await expectCommands(page, ['kubectl get deployment postgres | grep -q 0/0'])
  await page.evaluate(() => window.wheelhouse.show('app'))
  await expect(page.getByRole('img', { name: /(\d+) of \1 requests failed/ })).toBeVisible(slow)
}

test('a link of 0.2.0 opens completely @core', async ({ page }) => {
  const pod = 'web-nginx-fd546c556-m7pzz'
  await page.goto(savedFiles('12b69d0').linkIn('link.txt'))
  await expect(pods(page, pod).first()).toBeAttached(slow)
  await expectCommands(page, ['helm status web | grep deployed', `kubectl exec ${pod} -- test -s /tmp/note`])
})

test('a link of 0.3.0 has its traffic, but not the consent given in its run', async ({ page }) => {
  await page.route(/^https:/, (route) => route.abort())
  await page.goto(savedFiles('e4981b1').linkIn('link.txt'))
  await expect(pods(page, 'shop-')).toHaveCount(4, slow)
  await expectCommands(page, [
    'kubectl get configmap banner',
    'curl -fs https://files.example.org/app/banner.yaml | grep banner',
  ])
  await page.evaluate(() => window.wheelhouse.show('service:shop'))
  await expect(page.locator('.traffic-load')).toContainText('4/s')
  exec(page, 'curl https://files.example.org/other').catch(() => undefined)
  await expect(page.getByRole('dialog', { name: 'Download a real file?' })).toBeVisible()
})

test('an exercise of 1.3.0 has its task and its failures, and hides their cause', async ({ page }) => {
  const application = page.locator('[data-view="app"]')
  await page.goto(savedFiles('1.3.0').linkIn('exercise-link.txt'))
  await expect(page.locator('.exercise-notice')).toContainText('Make web answer again. 배', slow)
  await expect(application).toBeVisible(slow)
  await expectFailingRequests(page)
  await expect(application.getByText('Calls fail')).toHaveCount(0)
  await page.getByRole('button', { name: 'Show Problems' }).click()
  await expect(application.getByText('Calls fail').first()).toBeVisible(slow)
})

test('a picture of 1.3.0 that is dropped on the page has its cluster', async ({ page }) => {
  await visit(page, { speed: 1 })
  const dataTransfer = await page.evaluateHandle((text) => {
    const transfer = new DataTransfer()
    transfer.items.add(new File([text], 'shared.svg'))
    return transfer
  }, savedFiles('1.3.0').read('shared.svg'))
  await page.locator('#diagram').dispatchEvent('drop', { dataTransfer })
  await expectFailingRequests(page)
})

test('the storage of 1.1.0 has its journal, the text in nano and its other cluster', async ({ page }) => {
  const { restoreStorage } = savedFiles('b43722e')
  await restoreStorage(page)
  await page.goto('./')
  await expect(page.locator('.terminal-editor')).toContainText('never written', slow)
  await expect(page.locator('.editor-code')).toContainText('only in the journal')
  await page.locator('.terminal-editor .cm-content').press('Control+x')
  await page.keyboard.press('n')
  await expect(page.locator('.terminal-editor')).toHaveCount(0)
  await expectCommands(page, ['kubectl get configmap journaled'])
  await openCluster(page, 'Old pier')
  await expect(page).toHaveTitle(/Old pier/, slow)
  await expectCommands(page, ['kubectl get configmap first-cluster', 'test -d pier -a ! -e notes.txt'])
})

test('a talk of 1.1.0 resumes, and ends in the cluster that it came from', async ({ page }) => {
  await savedFiles('b43722e', 'talk-storage.json').restoreStorage(page)
  await page.goto('./')
  await expect(pods(page, 'ferry-')).toHaveCount(3, slow)
  await openCluster(page, 'Demonstration')
  await expectSlide(page, 4)
  await expect(talk(page)).toContainText(/kubectl scale .*ferry.*deployment\.apps\/ferry scaled/s, slow)
  await page.keyboard.press('End')
  await expectSlide(page, 5)
  await page.getByRole('button', { name: 'End the talk' }).click()
  await expect(talk(page)).toHaveCount(0, slow)
  await expect(pods(page, 'ferry-')).toHaveCount(3, slow)
  // The talk is removed after the other cluster has opened, and the dialog reads its list only once.
  await expect(async () => {
    await page.keyboard.press('Escape')
    await openSessions(page)
    await expect(cluster(page, 'ferry')).toHaveText([/^ferry.*Current/], { timeout: 15_000 })
  }).toPass(slow)
})

test('an exam of 0.3.0 resumes with the work of each task', async ({ page }) => {
  const { restoreStorage } = savedFiles('e4981b1')
  await restoreStorage(page)
  await page.goto('./')
  await isReady(page)
  await expect(lesson(page).getByRole('heading', { name: /^Task 2/ })).toBeVisible()
  await expectCommands(page, ['grep task-two ~/mine'])
  await button(page, /^Task 1, Flagged/i).click()
  await expect(lesson(page).getByRole('heading', { name: /^Task 1/ })).toBeVisible()
  await isReady(page)
  await expectCommands(page, ['grep task-one ~/mine'])
})

test('a lesson of 0.2.0 whose revision no archive has goes on as a cluster', async ({ page }) => {
  const { read, restoreStorage } = savedFiles('12b69d0')
  const progress = JSON.parse(JSON.parse(read('browser-storage.json')).localStorage['wheelhouse.lesson-progress'])
  const id = progress['first-pod'].sessionId
  await restoreStorage(page, { 'wheelhouse.tab': JSON.stringify({ id, search: '', hash: '' }) })
  // As after an author has changed an imported lesson.
  await page.evaluate((key) => {
    localStorage[key] = JSON.stringify({ ...JSON.parse(localStorage[key]), revision: 99 })
  }, `wheelhouse.attempt.${id}`)
  await page.goto('./')
  await button(page, 'Go on with this cluster').click(slow)
  await expect(lesson(page)).toHaveCount(0)
  await expectCommands(page, ['kubectl get pod web'])
})

test('a course and the progress of 0.3.0 are imported', async ({ page }) => {
  const { pathOf } = savedFiles('e4981b1')
  await page.goto('?lessons&seed=1')
  await page.getByRole('tab', { name: 'For teachers' }).click()
  await page.getByRole('tab', { name: 'Import' }).click()
  await page.locator('input[accept=".zip"]').setInputFiles(pathOf('frozen-course.zip'))
  await expect(button(page, /^Frozen task/)).toBeVisible()
  const chooser = page.waitForEvent('filechooser')
  await page.getByText('Import progress').click()
  await (await chooser).setFiles(pathOf('progress.json'))
  await expect(button(page, /^Frozen steps/)).toContainText('1/3')
  await page.getByRole('tab', { name: 'Mock exam' }).click()
  await expect(page.getByRole('region', { name: 'Score history' })).toContainText(/CKAD.*31%/)
})

test('the lesson inside an assignment of 0.5.0 verifies a hand-in of version 2', async ({ page }) => {
  const { linkIn, pathOf } = savedFiles('0.5.0')
  await page.goto(linkIn('assignment-link.txt'))
  await expect(page.locator('.homework-item')).toHaveText([/Menus/], slow)
  await page.getByRole('tab', { name: 'For teachers' }).click()
  await page.getByRole('tab', { name: 'Class results' }).click()
  await page.locator('.homework-results input[type=file]').setInputFiles(pathOf('Week-4-Student-1.hand-in.json'))
  await expect(page.locator('.homework-verdict')).toHaveText('Verified', slow)
  await expect(page.getByRole('row', { name: /Student 1/ })).toContainText('007')
  await expect(page.locator('.homework-score').first()).toHaveText('1/2')
  await button(page, /^Student 1.*1\. Store it/).click()
  await expect(page.locator('.homework-step')).toContainText(/Abandoned attempt 1.*create secret.*That is a Secret/)
})

test('a hand-in with a deployed program gives the saved CSV files', async ({ page }) => {
  const saved = savedFiles('ab1cb6d')
  await page.goto(saved.linkIn('assignment-link.txt'))
  await expect(page.locator('.homework-item')).toHaveText([/Write a server/, /Signal flags/], slow)
  await page.getByRole('tab', { name: 'For teachers' }).click()
  await page.getByRole('tab', { name: 'Class results' }).click()
  await page.locator('.homework-results input[type=file]').setInputFiles(saved.pathOf('Week-5-Student-1.hand-in.json'))
  await expect(page.locator('.homework-score').first()).toHaveText('3/5', slow)
  await expect(page.getByRole('region', { name: 'Most common mistakes' })).toContainText('A flag is no secret')
  for (const name of ['Scores', 'Details of every step']) {
    await button(page, 'CSV for upload').click()
    const [file] = await Promise.all([page.waitForEvent('download'), page.getByRole('menuitem', { name }).click()])
    expect(readFileSync(await file.path(), 'utf8').trim()).toBe(saved.read(file.suggestedFilename()))
  }
})

test('an assignment of 0.4.0 lists its items, and its hand-in is verified', async ({ page }) => {
  const { linkIn, pathOf } = savedFiles('7d506bd')
  await page.goto(linkIn('assignment-link.txt'))
  await expect(page.locator('.homework-item')).toHaveText([/Your first pod/, /Incident 7/, /CKAD/], slow)
  await page.getByRole('tab', { name: 'For teachers' }).click()
  await page.getByRole('tab', { name: 'Class results' }).click()
  await page.locator('.homework-results input[type=file]').setInputFiles(pathOf('Week-3-Student-1.hand-in.json'))
  await expect(page.locator('.homework-verdict')).toHaveText('Verified', slow)
  await expect(page.locator('.homework-score').first()).toHaveText('1/9')
  await page.getByRole('button', { name: /^Student 1.*Solved · Verified · Wrong prediction$/ }).click()
  await expect(page.locator('.homework-step')).toContainText('$ kubectl run')
})

test('homework of 1.3.0 is found by its assignment, and has its pod', async ({ page }) => {
  const { linkIn } = savedFiles('1.3.0')
  await savedFiles('1.3.0', 'attempt-storage.json').restoreStorage(page)
  await page.goto(linkIn('assignment-link.txt'))
  await page.getByRole('button', { name: 'Continue as Student 1' }).click(slow)
  await expect(page.locator('.homework-assignment')).toContainText(/Your first pod.*In progress, 1\/5/s, slow)
  await page.getByRole('button', { name: /^Continue: / }).click()
  await isReady(page)
  await expect(lesson(page).locator('.lesson-pages [aria-current]')).toHaveAccessibleName(/What is in a container/)
  await expectCommands(page, ['kubectl get pod shop', 'grep -qx mine notes.txt'])
})
