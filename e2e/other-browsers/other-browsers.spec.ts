// The built site in stock Firefox and in WebKitGTK, the closest engine to Safari's that runs on Linux.

import type { Page } from '@playwright/test'
import { expect, test } from '../visit.ts'
import { type Browser, firefox, webKit } from './browsers.ts'
import {
  actByPointer,
  applyAndReload,
  browseSite,
  completeLesson,
  driveWidget,
  editFigure,
  goBackAndForward,
  openPanels,
  replayRun,
  runFence,
  showViews,
  takeExam,
} from './journeys.ts'
import { programRun } from './program-run.ts'
import { runJourney } from './run-journey.ts'

for (const browser of [firefox, webKit])
  test.describe(browser.name, () => {
    const report = (passed: readonly string[]) => ({
      userAgent: expect.stringMatching(browser.userAgent),
      errors: [],
      passed,
    })

    test('applies manifests, runs kubectl and keeps the run over a reload', { tag: '@always' }, async () => {
      expect(await runJourney(browser, '?seed=1', applyAndReload)).toEqual(
        report(['boot', 'supported', 'apply', 'guestbook', 'map', 'request', 'autosave', 'reload', 'same pods']),
      )
    })

    test('goes back from a view and a puzzle, and forward again', { tag: '@always' }, async () => {
      expect(await runJourney(browser, '?seed=1&workers=1', goBackAndForward)).toEqual(
        report(['work', 'view', 'back from a view', 'back from a puzzle', 'forward']),
      )
    })

    test('completes a lesson @soak', async () => {
      expect(await runJourney(browser, '?lesson=first-pod&seed=1', completeLesson)).toEqual(
        report(['check fails', 'prediction', 'complete']),
      )
    })

    test('takes an exam task and reviews it', { tag: '@soak' }, async () => {
      // The first task of this seed's workload practice is cka-restore-revision.
      expect(await runJourney(browser, '?exam=17', takeExam)).toEqual(
        report(['task', 'answer', 'reload', 'report', 'review', 'model answer']),
      )
    })

    test('runs a widget and replays its run @soak', async () => {
      expect(await runJourney(browser, 'article.html', driveWidget)).toEqual(report(['apply', 'exec', 'replay']))
    })

    test('runs a fence from a CDN that serves no HTML', async () => {
      expect(await runJourney(browser, 'post.html', runFence)).toEqual(report(['page', 'figure', 'dark', 'picture']))
    })

    test('draws a sample in the figure editor', async () => {
      expect(await runJourney(browser, 'figure.html', editFigure)).toEqual(report(['fence', 'drawing']))
    })

    test('follows links and forms in the Browser panel, and runs no script', { tag: '@always' }, async () => {
      expect(await runJourney(browser, '?seed=1', browseSite)).toEqual(
        report(['set-up', 'image', 'style', 'no real URL', 'notice', 'no script', 'link', 'form']),
      )
    })

    test('draws every focused view @soak', async () => {
      expect(await runJourney(browser, '?seed=1', showViews)).toEqual(
        report('set-up app workload service pod storage scheduler node apiserver etcd apply requests'.split(' ')),
      )
    })

    test('shows readable labels, steps, the terminal and the inspector', { tag: '@soak' }, async () => {
      expect(await runJourney(browser, '?seed=1', openPanels)).toEqual(
        report(['boot', 'labels', 'apply', 'steps', 'terminal', 'inspector']),
      )
    })
  })

function chromium(page: Page): Browser {
  return {
    name: 'Chromium',
    userAgent: /Chrome/,
    open: async (url) => void (await page.goto(url)),
    close: () => page.close(),
  }
}

test.describe('a user drags a pod, selects, acts, enters a value, undoes and redoes', () => {
  const expectGestures = async (browser: Browser) =>
    expect(await runJourney(browser, '?seed=1', actByPointer)).toEqual({
      userAgent: expect.stringMatching(browser.userAgent),
      errors: [],
      passed: ['deployment', 'pod', 'drag', 'drop', 'select', 'act', 'value', 'menu', 'undo', 'redo'],
    })

  for (const browser of [firefox, webKit]) test(browser.name, () => expectGestures(browser))
  test('Chromium', ({ page }) => expectGestures(chromium(page)))
})

test.describe('programs from a CDN produce the same trace as in Node.js', () => {
  test.use({ timezoneId: 'Asia/Seoul' })
  let saved: string | undefined
  const expectSameTrace = async (browser: Browser) =>
    expect(await runJourney(browser, 'post.html', replayRun, (saved ??= programRun()))).toMatchObject({
      errors: [],
      passed: ['time zone', 'trace'],
    })

  for (const browser of [firefox, webKit]) test(browser.name, () => expectSameTrace(browser))
  test('Chromium', ({ page }) => expectSameTrace(chromium(page)))
})
