import { readFileSync } from 'node:fs'
import type { Locator, Page } from '@playwright/test'
import { readLesson } from '../../common/lesson/read-lesson.ts'
import { unzipFiles } from '../../common/lesson/unzip.ts'
import { violationsOf } from '../axe.ts'
import { expectSlide } from '../talks/talk.ts'
import { clusterIsUp, exec, expect, pods, setSpeed, test, visit } from '../visit.ts'

const button = (page: Page, name: string | RegExp): Locator => page.getByRole('button', { name, exact: true })

async function openAuthor(page: Page): Promise<void> {
  await button(page, 'Lessons').click()
  await button(page, 'Turn this cluster into a lesson').click()
}

test('a run becomes a lesson that can be shared as a zip or a link, even into a sandboxed frame @always', async ({
  page,
}) => {
  // Not visit(): its script would run in the sandboxed frame too.
  await page.goto('?seed=1')
  await clusterIsUp(page)
  await setSpeed(page, 10)
  await exec(page, 'kubectl create deployment web --image=nginx')
  await exec(page, 'kubectl scale deployment web --replicas=2; kubectl rollout status deployment web')
  await expect(pods(page, 'web-')).toHaveCount(2)
  await openAuthor(page)
  await page.getByLabel('Title', { exact: true }).fill('Scaling')
  await page.getByLabel(/^kubectl create deployment/).selectOption('Set-up')
  await page.getByLabel('Presenter notes').fill('Ask who creates the pod.')
  await page.getByLabel('Add a check…').selectOption('Deployment web has 2 ready pods')
  const download = page.waitForEvent('download')
  await button(page, 'Download as a zip').click()
  const files = await unzipFiles('lesson.zip', readFileSync(await (await download).path()))
  expect(readLesson('scaling', files, 1).pages[0]?.notes?.en).toBe('Ask who creates the pod.\n')
  await button(page, 'Create a link').click()
  const link = await page.getByLabel('Link to this lesson').inputValue()

  const blog = new URL('blog.html', link).href
  const body = `<iframe sandbox="allow-scripts allow-forms" src="${link.replace('#', '?embed=1#')}" width="1300" height="800"></iframe>`
  await page.route(blog, (route) => route.fulfill({ contentType: 'text/html', body }))
  await page.goto(blog)
  const frame = page.frameLocator('iframe')
  await expect(frame.locator('.lesson-conditions .is-open')).toHaveText('Deployment web has 2 ready pods', {
    timeout: 90_000,
  })
  await frame.getByRole('button', { name: /^Run: kubectl scale/ }).click()
  await expect(frame.locator('.xterm-rows')).toContainText('successfully rolled out', { timeout: 60_000 })
  await expect(frame.locator('.lesson')).toContainText('The check passed.')
})

test('a lesson made in mid-rollout checks the desired state, with the view, traffic and prediction chosen @soak', async ({
  page,
}) => {
  await visit(page)
  await exec(page, 'kubectl create deployment web --image=nginx; kubectl expose deployment web --port=80')
  await page.evaluate(() => window.wheelhouse.show('workload:web'))
  await button(page, 'Send traffic').click()
  // The pause keeps the rollout from finishing.
  await page.evaluate(async () => {
    await window.wheelhouse.exec('kubectl scale deployment web --replicas=5')
    await window.wheelhouse.pause()
  })
  await openAuthor(page)
  const add = page.getByLabel('Add a check…')
  await expect(add.locator('option', { hasText: 'Deployment web has 5 ready pods' })).toBeAttached()
  const offered = await add.locator('optgroup option').allTextContents()
  expect(offered.filter((text) => !/^(Deployment|Service) web /.test(text))).toEqual([])

  await page.getByLabel(/^kubectl create deployment/).selectOption('Set-up')
  await page.getByRole('dialog').getByRole('combobox', { name: 'View' }).selectOption('Workload web')
  await add.selectOption('Deployment web has 5 ready pods')
  await add.selectOption('Deployment web wants 5 replicas')
  await button(page, 'Edit the check: Deployment web wants 5 replicas').click()
  await page.getByLabel('Expected value').fill('4')
  await expect(page.getByLabel('Command that succeeds')).toHaveValue(/= 4 \]$/)
  await page.getByLabel('Expected value').fill('5')
  await page.getByLabel('Text for the learner').fill("It's scaled to $five")
  await button(page, 'Add a prediction').click()
  await page.getByLabel('Question to ask').fill('Is the first pod replaced?')
  await page.getByLabel('Choice 1', { exact: true }).fill('Yes')
  await page.getByLabel('Reply to choice 1').fill('The template is unchanged.')
  await page.getByLabel('Choice 2', { exact: true }).fill('No')
  await button(page, 'Try it').click()
  await expect(page.getByRole('dialog').getByRole('alert')).toContainText('The prediction of step 1 needs')
  expect(await violationsOf(page)).toEqual([])
  await page.getByLabel('Choice 2 happens').check()
  await button(page, 'Try it').click()

  const lesson = page.locator('.lesson')
  await expect(lesson).toHaveAttribute('data-ready', 'true', { timeout: 90_000 })
  await expect(page.getByText('Requests to web')).toBeVisible()
  await button(page, 'Yes').click()
  await expect(lesson.locator('.lesson-conditions li')).toHaveText([
    "It's scaled to $five",
    'Deployment web has 5 ready pods',
  ])
  await button(page, /^Run: kubectl scale/).click()
  await expect(lesson).toContainText('The template is unchanged.', { timeout: 90_000 })
})

test('a run made by clicking is tried in a new cluster, and then presented', async ({ page }) => {
  const slow = { timeout: 90_000 }
  await page.goto('.')
  await button(page, 'Delete a pod').click(slow)
  await expect(page.getByRole('region', { name: 'Caption' })).toContainText('delete pod shop-')
  await openAuthor(page)
  const action = page.locator('.author-actions li').last()
  await expect(action).toContainText('A pod of shop')
  await action.getByRole('button', { name: /^Edit command/ }).click()
  const command = await action.getByRole('textbox').inputValue()
  await action.getByRole('textbox').fill('kubectl delete pod nobody')
  await button(page, 'Present it').click()
  await expect(page.getByRole('dialog').getByRole('alert')).toContainText(/Step 1: .*NotFound/, slow)
  await action.getByRole('textbox').fill(command)
  await button(page, 'Present it').click()
  await expectSlide(page, 1)
  await page.keyboard.press('End')
  await expect(page.locator('.talk .command-rows')).toContainText(/pod "shop-\S+" deleted/, slow)
})

test('Present it masks a Secret’s value until the presenter reveals it', { tag: '@always' }, async ({ page }) => {
  await visit(page, { query: '&workers=1' })
  await exec(page, 'kubectl create -n default secret generic db --from-literal=key=made-up-reef-42')
  await openAuthor(page)
  await expect(page.getByRole('dialog')).toContainText('real one: kubectl create secret generic db …')
  await button(page, 'Present it').click()
  await expectSlide(page, 1)
  await page.keyboard.press('End')
  const rows = page.locator('.talk .command-rows')
  await expect(rows).toContainText(/key=••••.*created/, { timeout: 60_000 })
  await page.keyboard.press('r')
  await expect(rows).toContainText('key=made-up-reef-42')
  await page.keyboard.press('PageUp')
  await expect(rows).toContainText('key=••••')
})
