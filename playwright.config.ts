import { defineConfig } from '@playwright/test'
import { chromiumArgs, findHeadlessChromium } from './scripts/chromium.mjs'

// The tests run on the real build, served as a static host would: below a sub-path, with a strict
// Content-Security-Policy. `npm run build` comes first.
const executablePath = findHeadlessChromium()
// Below the ephemeral range, where earlier tests may still hold ports.
const port = Number(process.env['E2E_PORT'] ?? 4187)
const directory = process.env['E2E_DIST'] ?? 'dist'
const baseURL = `http://127.0.0.1:${port}/user/wheelhouse/`
// V8's defaults suit a page that lives for hours on a machine with idle cores.
const v8Flags = [
  // The next page in a shared context needs the same bytecode, and a streamed script would be compiled again.
  '--no-flush-bytecode',
  '--no-script-streaming',
  // Optimized code ends with its page, so it pays only for the hottest functions.
  '--invocation-count-for-maglev=2000',
  '--invocation-count-for-turbofan=100000',
  '--single-threaded-gc',
  '--min-semi-space-size=32',
  '--max-semi-space-size=64',
]

export default defineConfig({
  testDir: 'e2e',
  testMatch: '*.spec.ts',
  fullyParallel: true,
  workers: 2,
  forbidOnly: true,
  // A test that passes only on the retry is reported as flaky.
  retries: 1,
  // The list reporter would mark an expected failure with a cross.
  reporter: [['line'], ['./e2e/fixtures/load-budget.ts']],
  timeout: 180_000,
  expect: {
    timeout: 30_000,
    // Font antialiasing differs between systems; a real layout or color change exceeds this tolerance.
    toHaveScreenshot: { maxDiffPixelRatio: 0.012, threshold: 0.25 },
  },
  snapshotPathTemplate: '{testDir}/scenes/{arg}{ext}',
  use: {
    baseURL,
    viewport: { width: 1440, height: 900 },
    locale: 'en-US',
    screenshot: 'only-on-failure',
    // The service worker would download the whole build in every test. offline.spec.ts allows it.
    serviceWorkers: 'block',
    launchOptions: {
      ...(executablePath ? { executablePath } : {}),
      // Makes glyph widths the same on every machine.
      args: [...chromiumArgs, '--font-render-hinting=none', `--js-flags=${v8Flags.join(' ')}`],
    },
  },
  webServer: {
    command: `node scripts/serve.mjs ${directory} /user/wheelhouse/ ${port}`,
    url: baseURL,
    reuseExistingServer: false,
  },
})
