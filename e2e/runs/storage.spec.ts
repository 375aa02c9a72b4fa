// What only a browser shows of storage: events between tabs, and a real quota. src/state/storage/local-json.test.ts covers each item.
import type { Page } from '@playwright/test'
import { isReady, lesson } from '../released/saved-files.ts'
import { exec, expect, openTerminal, test, visit } from '../visit.ts'

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true })

async function openAuthor(page: Page): Promise<void> {
  await button(page, 'Lessons').click()
  await button(page, 'Turn this cluster into a lesson').click()
}

/** Grows one item, because adding items would leave free as much as a key takes. */
async function fillStorage(page: Page): Promise<void> {
  // A journal frees its room when the autosave ends.
  await expect.poll(() => page.evaluate(() => Object.keys(localStorage).join())).not.toContain('wheelhouse.journal.')
  await page.evaluate(() => {
    for (let [size, length] = [2 ** 22, 0]; size >= 1; )
      try {
        localStorage.setItem('filler', 'x'.repeat(length + size))
        length += size
      } catch {
        size = Math.floor(size / 2)
      }
  })
}

/** Until a reload, new workers get no messages, so the next run never finishes opening. */
function stallNextWorker(page: Page): Promise<void> {
  return page.evaluate(() => {
    window.Worker = class extends Worker {
      override postMessage(): void {}
    }
  })
}

function savedRunNames(page: Page): Promise<string[]> {
  return page.evaluate(async () => {
    const result = <T>(request: IDBRequest<T>) =>
      new Promise<T>((resolve) => request.addEventListener('success', () => resolve(request.result)))
    const db = await result(indexedDB.open('wheelhouse'))
    const heads = await result<{ name: string }[]>(db.transaction('heads').objectStore('heads').getAll())
    return heads.map(({ name }) => name).sort()
  })
}

test('an exam moves between two tabs without losing answers', async ({ page: first, context }) => {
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
  await expect(exec(first, 'touch stale')).rejects.toThrow()
  await answer(second, 1, 'ls first && touch second')
  await button(second, 'Task 2').click()
  await answer(second, 2, 'touch third')
  await button(second, 'Flag').click()

  await button(first, 'Continue in this tab').last().click()
  await expect(second.getByRole('dialog', { name: 'The exam is open in another tab' })).toBeVisible({ timeout: 90_000 })
  // Typed while the run opens.
  const rows = await openTerminal(first)
  await first.keyboard.type('touch fourth; echo status $?\n')
  await expect(rows).toContainText('status 0', { timeout: 90_000 })
  await second.close()
  await expect(button(first, /^Task 2, Flagged/i)).toHaveAttribute('aria-current', 'step')
  await answer(first, 2, 'ls third fourth')
  await button(first, 'Task 1').click()
  await answer(first, 1, 'ls first second && test ! -e stale')
  expect(await savedRunNames(first)).toEqual(['Mock exam, task 1', 'Mock exam, task 2'])

  await fillStorage(first)
  await button(first, 'Flag').click()
  const stored = await first.evaluate(() => JSON.parse(localStorage.getItem('wheelhouse.exam') ?? ''))
  expect(stored.tasks[0].isFlagged, 'storage has no room for the flag').toBeUndefined()
  await expect(first.getByRole('alert')).toContainText('a reload will lose your progress')
})

test('a draft survives Try it and a reload, and says when storage is full', { tag: '@isolated' }, async ({ page }) => {
  const title = page.getByLabel('Title', { exact: true })
  await visit(page, { speed: 1 })
  await exec(page, 'kubectl create namespace mine')
  await openAuthor(page)
  await title.fill('My lesson')
  await stallNextWorker(page)
  await button(page, 'Try it').click()
  await expect(button(page, 'Back to editing')).toBeVisible()
  await page.reload()
  await isReady(page)
  // The run of the lesson gets a draft of its own.
  await openAuthor(page)
  await title.fill('Another')
  await page.keyboard.press('Escape')
  await page.reload()
  await isReady(page)
  await button(page, 'Back to editing').click()
  await expect(title).toHaveValue('My lesson', { timeout: 90_000 })
  await expect(page.getByRole('combobox', { name: 'kubectl create namespace mine' })).toBeVisible()

  await fillStorage(page)
  await title.fill('My lesson, with a title that needs more room than is left')
  await expect(page.getByRole('dialog').getByRole('alert')).toContainText('a reload will lose this draft')
})
