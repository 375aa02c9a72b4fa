import { defineConfig } from '@playwright/test'
import { chromiumArgs, findChromium } from './scripts/chromium.mjs'

// The journeys run on the real build, served as a hard static host would: below a sub-path, with a strict
// Content-Security-Policy. `npm run build` comes first.
const executablePath = findChromium()
// Below those that the system hands out by itself: one of these may still be taken by the tests that ran before.
const port = Number(process.env['E2E_PORT'] ?? 4187)
const directory = process.env['E2E_DIST'] ?? 'dist'
const baseURL = `http://127.0.0.1:${port}/user/wheelhouse/`

export default defineConfig({
  testDir: 'e2e',
  testMatch: '*.spec.ts',
  fullyParallel: true,
  workers: 2,
  forbidOnly: true,
  // On a machine that is busy with other things. What passes only the second time is told of as flaky.
  retries: 1,
  reporter: [['list']],
  timeout: 180_000,
  expect: {
    timeout: 30_000,
    // Systems differ in how they smooth letters: whatever moved or changed its colour covers more than that.
    toHaveScreenshot: { maxDiffPixelRatio: 0.012, threshold: 0.25 },
  },
  snapshotPathTemplate: '{testDir}/scenes/{arg}{ext}',
  use: {
    baseURL,
    viewport: { width: 1440, height: 900 },
    locale: 'en-US',
    launchOptions: {
      ...(executablePath ? { executablePath } : {}),
      // Letters are as wide then on every machine.
      args: [...chromiumArgs, '--font-render-hinting=none'],
    },
  },
  webServer: {
    command: `node scripts/serve.mjs ${directory} /user/wheelhouse/ ${port}`,
    url: baseURL,
    reuseExistingServer: false,
  },
})
