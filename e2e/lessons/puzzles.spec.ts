// Solves each puzzle by gesture: one generated board, and all rounds.
import type { Page } from '@playwright/test'
import { puzzleFiles } from '../../common/lesson/puzzles/puzzle-files.ts'
import { type PuzzleChoice, type PuzzleName, puzzleKey, puzzleNames } from '../../common/lesson/puzzles/puzzle-key.ts'
import { readLesson } from '../../common/lesson/read-lesson.ts'
import { violationsOf } from '../axe.ts'
import { drawn } from '../drawn.ts'
import { clusterIsUp, expect, test } from '../visit.ts'
import { type Device, playRound, press } from './play-round.ts'

const slow = { timeout: 90_000 }
const devices: Readonly<Record<PuzzleName, Device>> = {
  scheduler: 'mouse',
  controller: 'keyboard',
  service: 'touch',
  rollout: 'touch',
  drain: 'mouse',
  plugs: 'touch',
}
/** One puzzle for each device. `soak-e2e` has the others. */
const alwaysSolved: readonly PuzzleName[] = ['scheduler', 'controller', 'service']
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true })
const whenReady = (page: Page) => page.locator('.board[data-ready=true] .move-layer button').first().waitFor(slow)

async function solve(page: Page, puzzle: PuzzleChoice): Promise<void> {
  const device = devices[puzzle.name]
  await page.goto(`?lesson=${puzzleKey(puzzle)}&seed=1`)
  for (const [index, round] of readLesson('', puzzleFiles(puzzle, 1), 1).pages.entries()) {
    if (index > 0) await press(button(page, 'Next round'), device)
    await whenReady(page)
    if (puzzle.board && !round.rival?.takeOver) await page.evaluate(() => window.wheelhouse.setSpeed(10))
    await playRound(page, round, device)
    await expect(page.locator('.board-scores')).toHaveCount(round.rival ? 2 : 1, slow)
  }
  await expect(button(page, 'Another board')).toBeInViewport()
}

test.use({ reducedMotion: 'reduce', actionTimeout: 60_000 })

for (const name of puzzleNames)
  test.describe(name, () => {
    const isPhone = devices[name] === 'touch'
    test.use({
      viewport: isPhone ? { width: 390, height: 750 } : { width: 1366, height: 650 },
      hasTouch: isPhone,
      isMobile: isPhone,
    })

    test(`a board is solved by ${devices[name]}`, { tag: alwaysSolved.includes(name) ? '@always' : '@soak' }, async ({
      page,
    }) => {
      await solve(page, { name, board: { difficulty: 'easy', seed: 1 } })
      await expect(page.locator('.board-scores').last()).toHaveAttribute('data-passed', String(name !== 'scheduler'))
      await expect(page.locator('.board-status')).toHaveText(name === 'scheduler' ? 'You beat Kubernetes!' : 'Solved')
      if (name !== 'scheduler') return
      const unplaced = page.locator(drawn.pod({ look: 'pending' }))
      await expect(unplaced).toHaveCount(0)
      await button(page, 'Watch it play').click()
      await expect(unplaced).toHaveCount(1, slow)
      await button(page, 'Show my board').click()
      await expect(unplaced).toHaveCount(0)
    })

    test('all rounds are solved', { tag: '@soak' }, async ({ page }) => {
      test.setTimeout(600_000)
      await solve(page, { name })
      await button(page, 'Another board').click()
      await expect(page).toHaveURL(new RegExp(`${puzzleKey({ name })}-medium-2`))
      await whenReady(page)
    })
  })

test('a former link opens the board, where a losing move is undone and a win survives a reload', {
  tag: '@soak',
}, async ({ page }) => {
  await page.goto('?lesson=be-the-scheduler')
  await whenReady(page)
  expect(await violationsOf(page)).toEqual([])
  await button(page, 'db: Pick up').press('Enter')
  for (const key of ['ArrowRight', 'ArrowRight', 'Enter']) await page.keyboard.press(key)
  await expect(page.locator('.board-verdict')).toContainText('worker-3 rejected db', slow)
  await button(page, 'Undo').click()
  await expect(button(page, 'db: Pick up')).toBeVisible(slow)
  await expect(page.locator('.board-verdict')).toHaveCount(0)
  await expect(page.locator('[data-piece="machine:control-plane"]')).toHaveCount(0)
  await button(page, 'Hint').click()
  await button(page, 'Show me').click()
  await expect(page.locator('.board-scores')).toHaveText(['3 of 3 running', '3 of 3 running'], slow)
  expect(await violationsOf(page)).toEqual([])
  await page.reload()
  await expect(page.locator('.board-scores')).toHaveText(['3 of 3 running', '3 of 3 running'], slow)
  await button(page, 'Commands').click()
  await expect(page.getByRole('dialog')).toContainText('Binding')
})

test('an assignment of release 0.6.0 keeps its rounds @always', async ({ page }) => {
  await page.goto('?assignment=Week+6&seed=42&item=be-the-scheduler')
  await expect(page.getByRole('dialog')).toContainText('Be the scheduler')
  await page.goto('?lesson=be-the-scheduler')
  await expect(page.locator('.lesson[data-ready=true]')).toContainText('Make them fit', slow)
})

test('the speed of a board ends with it', async ({ page }) => {
  await page.goto('?lesson=puzzle-scheduler-easy-1')
  await whenReady(page)
  await page.getByRole('button', { name: /^Leave/ }).click()
  await clusterIsUp(page)
  await expect(page.locator('.transport-speed')).toContainText('Auto')
})
