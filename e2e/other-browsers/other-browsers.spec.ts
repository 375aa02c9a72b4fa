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

    test('acts by pointer, browses a site without its scripts, and goes back and forward', {
      tag: '@always',
    }, async () => {
      expect(await runJourney(browser, '?seed=1', [actByPointer, browseSite, goBackAndForward])).toEqual(
        report([
          ...['deployment', 'pod', 'drag', 'drop', 'select', 'act', 'value', 'menu', 'undo', 'redo'],
          ...['set-up', 'image', 'style', 'no real URL', 'notice', 'no script', 'link', 'form'],
          ...['work', 'view', 'back from a view', 'back from a puzzle', 'forward'],
        ]),
      )
    })

    test('replays programs from a CDN with the trace of Node.js, and runs a fence', async () => {
      expect(await runJourney(browser, 'post.html', [replayRun, runFence], programRun())).toEqual(
        report(['time zone', 'trace', 'page', 'figure', 'dark', 'picture']),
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

    test('draws a sample in the figure editor', async () => {
      expect(await runJourney(browser, 'figure.html', editFigure)).toEqual(report(['fence', 'drawing']))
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

test.describe('Chromium', () => {
  test.use({ timezoneId: 'Asia/Seoul' })

  test('replays programs from a CDN with the trace of Node.js', async ({ page }) => {
    expect(await runJourney(chromium(page), 'post.html', replayRun, programRun())).toMatchObject({
      errors: [],
      passed: ['time zone', 'trace'],
    })
  })
})
