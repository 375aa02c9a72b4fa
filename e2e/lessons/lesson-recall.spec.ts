import type { Page } from '@playwright/test'
import { violationsOf } from '../axe.ts'
import { drawn } from '../drawn.ts'
import { exec, expect, setSpeed, test } from '../visit.ts'

const slow = { timeout: 90_000 }
const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true })
const hasPassed = (page: Page) => expect(page.locator('.lesson-status')).toContainText('The check passed.', slow)

test.use({ reducedMotion: 'reduce' })

async function skipTo(page: Page, from: number, to: number): Promise<void> {
  for (let step = from; step <= to; step++) {
    await page.locator(`.lesson[data-ready="true"] .lesson-pages li:nth-child(${step}) [aria-current]`).waitFor(slow)
    if (step === to) return
    await button(page, 'Lesson options').click()
    await page.getByRole('menuitem', { name: 'Skip this step' }).click(slow)
  }
}

test('a server shows its responses and keeps its edit, and a known command is asked for @soak', async ({ page }) => {
  test.setTimeout(240_000)
  await page.goto('?lesson=own-server&seed=1')
  await page.locator('.lesson-file .view-line', { hasText: 'response.end' }).click(slow)
  await page.keyboard.press('End')
  await page.keyboard.insertText(' // my edit')
  await setSpeed(page, 10)
  await button(page, 'Deploy').click()
  const terminal = page.locator('.terminal-panel')
  await expect(terminal.locator('.deploy-bar .is-running')).toBeVisible(slow)
  await expect(terminal).toContainText('… EOF')
  await exec(page, 'sleep 3')
  await button(page, 'Open in Browser').click()
  await hasPassed(page)
  await button(page, 'Skip to the end of the step').press('Enter')
  await page.keyboard.press('Enter')

  await page.locator('.lesson-prediction button').first().click(slow)
  await expect(page.locator('.recall-prompt')).toContainText('Set the replicas of deployment server to 2.')
  await button(page, 'Show the command').click()
  await expect(button(page, /^Run: kubectl scale/)).toBeFocused()
  await button(page, 'Show me').click()
  await hasPassed(page)
  await expect(page.locator(drawn.service.note, { hasText: 'Visit' })).toHaveText([/“Visit \d+”/, /“Visit \d+”/], slow)
  await skipTo(page, 2, 4)
  await expect.poll(() => exec(page, 'grep -q redis server.js && grep -q "my edit" server.js'), slow).toBe(0)
})

test('edits that conflict with the next step’s program can still be copied', { tag: '@always' }, async ({ page }) => {
  await page.goto('?lesson=own-server&seed=1')
  await page.locator('.lesson-file .view-line', { hasText: 'response.end' }).click(slow)
  await page.keyboard.press('ControlOrMeta+a')
  await page.keyboard.insertText('// <b>mine</b> `x`{{exec}}')
  await button(page, /^4\. /).click()
  await page.getByText('Show your version').waitFor(slow)
  await page.reload()
  await page.getByText('Show your version').click(slow)
  await expect(page.locator('details[open] pre')).toHaveText('// <b>mine</b> `x`{{exec}}')
})

test('a closed tab’s draft is kept, and does not overwrite another tab’s edit', { tag: '@always' }, async ({
  page,
  context,
}) => {
  test.setTimeout(180_000)
  const line = (tab: Page) => tab.locator('.lesson-file .view-line', { hasText: 'image:' })
  const type = async (tab: Page, text: string) => {
    await line(tab).click(slow)
    await tab.keyboard.press('End')
    await tab.keyboard.insertText(text)
  }
  const other = await context.newPage()
  await page.goto('?lesson=rolling-update&seed=1')
  await type(page, ' #saved')
  await page.locator('.lesson-prediction button').first().click()
  await expect.poll(() => exec(page, 'grep -q saved shop.yaml'), slow).toBe(0)
  await other.goto('?lesson=rolling-update&seed=1')
  await expect(line(other)).toContainText('#saved', slow)
  await type(other, ' #draft')
  await other.close()
  await page.getByRole('button', { name: 'Continue in this tab' }).click()
  await expect(line(page)).toContainText('#saved #draft', slow)
})

test('the first chapter has basic controls, and ends with a missed prediction and a task @soak', async ({ page }) => {
  test.setTimeout(240_000)
  await page.goto('?lesson=first-pod&seed=1')
  await button(page, /^On your laptop/).click(slow)
  await expect(page.locator('.time-bar')).toHaveCount(0)
  await page.getByRole('checkbox', { name: 'Show everything' }).check()
  await expect(page.locator('.time-bar')).toBeVisible()
  await setSpeed(page, 10)
  await button(page, /^Run: kubectl run/).click()
  await hasPassed(page)

  await page.goto('?lesson=debug-a-pod&seed=1')
  const steps = page.locator('.lesson-pages li')
  await steps.first().waitFor(slow)
  await skipTo(page, 1, await steps.count())
  const missed = page.locator('.missed-predictions')
  await expect(missed).toContainText(/1 of 1.*Where will the shop run/s)
  expect(await violationsOf(page)).toEqual([])
  await button(page, 'On one of the workers').click()
  await expect(missed).toContainText('Right this time')
  await page.locator('.chapter-task button').click()
  await expect(page).toHaveURL(/lesson=container-does-not-start/, slow)
})
