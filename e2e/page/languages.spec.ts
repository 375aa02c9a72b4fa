import { readdirSync, readFileSync } from 'node:fs'
import type { Page } from '@playwright/test'
import { recoveryText } from '../../src/i18n/core/recovery.ts'
import { expect, test, visit } from '../visit.ts'

const lazyKorean = /korean-(explain|lessons|panels)-/
const palette = (page: Page, name: string) => page.getByRole('dialog', { name, exact: true })

test('Korean texts are built into chunks of their own', () => {
  const read = (path: string): string => readFileSync(path, 'utf8')
  // The worker's parts word their problems in both languages, sometimes as the editor does.
  const scripts = readdirSync('dist/assets').filter((name) => name.endsWith('.js') && !name.endsWith('.worker.js'))
  const sentencesOf = (code: string): string[] => code.match(/[가-힣][가-힣 ]{24,}/g) ?? []
  const parts = readdirSync('src/i18n', { recursive: true, encoding: 'utf8' }).filter((name) =>
    /^(core|explain|lessons|panels)\b.*\.ts$/.test(name),
  )
  const sources = [
    ...parts.map((name) => `src/i18n/${name}`),
    ...readdirSync('common/wording/steps').map((name) => `common/wording/steps/${name}`),
  ]
  const sentences = new Set(sources.map(read).flatMap(sentencesOf))
  const holders = scripts.filter((name) => sentencesOf(read(`dist/assets/${name}`)).some((one) => sentences.has(one)))
  expect(holders.map((name) => name.replace(/-[\w-]{8}\.js$/, '')).sort()).toEqual([
    // The gallery's Korean stills.
    'ko',
    'korean',
    'korean-explain',
    'korean-lessons',
    'korean-panels',
  ])
})

test('an English page loads Korean only when it switches, also for the code that it already has', {
  tag: '@isolated',
}, async ({ page }) => {
  const requested: string[] = []
  page.on('request', (request) => requested.push(request.url()))
  await visit(page, { speed: 1 })
  await page.keyboard.press('Control+k')
  await palette(page, 'Commands').getByRole('combobox').fill('한국어')
  expect(requested.filter((url) => /korean.*\.js$/.test(url))).toEqual([])
  await page.getByRole('option', { name: '한국어로 바꾸기' }).click()
  await expect(page.locator('html')).toHaveAttribute('lang', 'ko')
  await page.keyboard.press('Control+k')
  await expect(palette(page, '명령')).toBeVisible()
})

test.describe('a Korean page', () => {
  test.use({ serviceWorkers: 'block' })

  test('starts without the lazy texts, and a dialog waits for its own', { tag: '@isolated' }, async ({ page }) => {
    let release = (): void => undefined
    const released = new Promise<void>((resolve) => {
      release = resolve
    })
    await page.route(lazyKorean, (route) => released.then(() => route.continue()))
    const code = page.waitForResponse(/named-overlay/)
    await visit(page, { language: 'ko', speed: 1 })
    await page.keyboard.press('Control+k')
    await code
    await page.waitForTimeout(500)
    await expect(page.getByRole('dialog')).toHaveCount(0)
    release()
    await expect(palette(page, '명령')).toBeVisible()
  })

  test('reports texts that fail to load as it reports missing code', async ({ page, pageErrors }) => {
    pageErrors.allow(/(ERR_FAILED|Failed to fetch dynamically imported module).*\/korean-/)
    await page.route(lazyKorean, (route) => route.abort())
    await visit(page, { language: 'ko', speed: 1 })
    await page.keyboard.press('Control+k')
    await expect(page.getByText(recoveryText.ko.chunkMissing)).toBeVisible()
    expect(await page.evaluate(() => window.wheelhouse.exec('kubectl get nodes'))).toBe(0)
  })
})
