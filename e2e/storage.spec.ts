// What only a browser shows of storage: events between tabs, and a real quota. src/state/local-json.test.ts covers each item.
import type { Page } from '@playwright/test'
import { isReady, lesson } from './released/saved-files.ts'
import { exec, expect, test, visit } from './visit.ts'

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true })

async function openAuthor(page: Page): Promise<void> {
  await button(page, 'Lessons').click()
  await button(page, 'Turn this run into a lesson').click()
}

function fillStorage(page: Page): Promise<void> {
  return page.evaluate(() => {
    for (let [size, count] = [2 ** 22, 0]; size >= 1; )
      try {
        localStorage.setItem(`filler-${count++}`, 'x'.repeat(size))
      } catch {
        size = Math.floor(size / 2)
      }
  })
}

test('an exam moves between two tabs without losing answers', async ({ page: first, context, troubles: _ }) => {
  test.slow()
  const answer = async (page: Page, task: number, line: string): Promise<void> => {
    await expect(lesson(page).getByRole('heading', { name: new RegExp(`^Task ${task}`) })).toBeVisible({
      timeout: 90_000,
    })
    await isReady(page)
    expect(await exec(page, line), line).toBe(0)
  }
  await first.goto('?exam=5&format=cka-short')
  await button(first, 'Start the exam').click()
  await answer(first, 1, 'touch first')

  const second = await context.newPage()
  await second.goto('?exam')
  await button(second, 'Return to the exam').click()
  await expect(first.getByRole('dialog', { name: 'The exam is open in another tab' })).toBeVisible()
  await answer(second, 1, 'ls first && touch second')
  await button(second, 'Task 2').click()
  await answer(second, 2, 'touch third')
  await button(second, 'Flag').click()

  await button(first, 'Continue in this tab').last().click()
  await expect(second.getByRole('dialog', { name: 'The exam is open in another tab' })).toBeVisible({ timeout: 90_000 })
  await second.close()
  await isReady(first)
  await button(first, /^Task 2, Flagged/i).click()
  await answer(first, 2, 'ls third')
  await button(first, 'Task 1').click()
  await answer(first, 1, 'ls first second')

  await fillStorage(first)
  await button(first, 'Flag').click()
  await expect(first.getByRole('alert')).toContainText('a reload will lose your progress')
})

test('a draft survives Try it and a reload, and says when storage is full', async ({ page, troubles: _ }) => {
  const title = page.getByLabel('Title', { exact: true })
  await visit(page)
  await exec(page, 'kubectl create namespace mine')
  await openAuthor(page)
  await title.fill('My lesson')
  await button(page, 'Try it').click()
  await isReady(page)
  // The run of the lesson gets a draft of its own.
  await openAuthor(page)
  await title.fill('Another')
  await page.keyboard.press('Escape')
  await page.reload()
  await isReady(page)
  await button(page, 'Back to editing').click()
  await expect(title).toHaveValue('My lesson', { timeout: 90_000 })
  await expect(page.getByLabel('kubectl create namespace mine')).toBeVisible()

  await fillStorage(page)
  await title.fill('My lesson, with a title that needs more room than is left')
  await expect(page.getByRole('dialog').getByRole('alert')).toContainText('a reload will lose this draft')
})
