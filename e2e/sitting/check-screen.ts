import { isDeepStrictEqual } from 'node:util'
import type { Page } from '@playwright/test'
import { drawnSelectors } from '../drawn.ts'
import { readScreen, type Screen } from './read-screen.ts'
import { nothingCovers, nothingMoves, oneMoment, pictureIsTrue, type Scope } from './rules.ts'
import { readCluster } from './worker-probe.ts'

type Reading = { readonly screen: Screen; readonly violations: readonly string[] }

/** Counted instead of timed, so that a loaded machine gets longer. On an idle one, they end before a notice expires. */
const maxReadings = 20
/** Longer than the throttle of card rendering. */
const intervalMs = 250

export async function checkScreen(page: Page, before: Screen | undefined, scope: Scope): Promise<Reading> {
  await page.evaluate(() => window.wheelhouse.pause())
  const screen = await page.evaluate(readScreen, await page.evaluateHandle(drawnSelectors))
  const cluster = await readCluster(
    page,
    [...screen.rows, ...screen.pods].map(({ key }) => key),
  )
  const moves = before ? nothingMoves(before, screen, scope) : []
  return {
    screen,
    violations: [...nothingCovers(screen), ...moves, ...oneMoment(screen), ...pictureIsTrue(screen, cluster)],
  }
}

/** Lets the page finish drawing. The cluster is paused, so waiting cannot make a wrong screen right. */
export async function checkSettledScreen(page: Page, before?: Screen, scope: Scope = 'layout'): Promise<Reading> {
  // A hovered action shows its command in place of the last result.
  await page.mouse.move(0, 0)
  let last = await checkScreen(page, before, scope)
  for (let count = 1; count < maxReadings; count++) {
    await page.waitForTimeout(intervalMs)
    const previous = last
    last = await checkScreen(page, before, scope)
    if (last.violations.length === 0 && isDeepStrictEqual(previous, last)) break
  }
  return last
}
