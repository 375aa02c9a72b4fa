import type { Page } from '@playwright/test'
import { violationsOf } from '../axe.ts'
import { drawn } from '../drawn.ts'
import { chooseFromPalette, chooseMenuItem, expect, showDetails, test, visit } from '../visit.ts'

async function check(page: Page, what: string) {
  expect(await violationsOf(page), what).toEqual([])
}

/** `soak-e2e` has the other combinations. */
const tagsFor = (theme: string, language: string) => ({ tag: theme === 'light' && language === 'en' ? [] : ['@soak'] })

test('the check reports a button without a name', async ({ page }) => {
  await page.setContent('<button></button>')
  expect(await violationsOf(page)).toContain('button-name: <button></button>')
})

for (const theme of ['light', 'dark'] as const)
  for (const language of ['en', 'ko'] as const)
    test(`nothing bars the way: ${theme}, ${language}`, tagsFor(theme, language), async ({ page }) => {
      await page.emulateMedia({ reducedMotion: 'reduce' })
      await openTools(page, theme, language)
    })

async function openTools(page: Page, theme: 'light' | 'dark', language: 'en' | 'ko') {
  await page.setViewportSize({ width: 1440, height: 900 })
  await visit(page, { theme, language })
  await expect(page.locator('html')).toHaveAttribute('lang', language)
  // A paused page is faster to scan.
  await page.locator('.transport button').first().click()
  await check(page, 'page')
  await page.locator('.editor-preview').click()
  await expect(page.locator('.editor-host .monaco-editor')).toBeVisible({ timeout: 30_000 })
  await check(page, 'editor')
  await page.locator('.view-menu').click()
  await page.locator('[data-item="chaos"]').click()
  for (const panel of ['chaos', 'inspector', 'objects']) {
    await page.locator(`[data-tab="${panel}"]`).click()
    if (panel === 'chaos') await page.locator('.chaos-machine-name').nth(2).click()
    await check(page, panel)
  }
  await page.locator('[data-tab="terminal"]').click()
  await expect(page.locator('.xterm-rows')).toContainText('user@laptop')
  await check(page, 'terminal')
  await page.locator('.transport-speed').click()
  await expect(page.getByRole('menu')).toBeVisible()
  await check(page, 'time menu')
  await page.keyboard.press('Escape')
  await chooseFromPalette(page, language === 'en' ? 'event lanes' : '이벤트 레인')
  await expect(page.locator('.time-lane')).toHaveCount(5)
  await check(page, 'timeline')
  for (const [open, name] of [
    [() => page.keyboard.press('ControlOrMeta+k'), 'palette'],
    [() => page.keyboard.press('?'), 'help'],
    [() => chooseFromPalette(page, language === 'en' ? 'Share this cluster' : '클러스터 공유'), 'share'],
    [
      () => chooseMenuItem(page, language === 'en' ? 'Menu' : '메뉴', language === 'en' ? 'Clusters' : '클러스터 목록'),
      'sessions',
    ],
  ] as const) {
    await page.locator('#diagram').focus()
    await open()
    await expect(
      page.locator(name === 'palette' ? 'dialog[open]' : 'dialog[open]:not(:has([cmdk-root]))'),
    ).toBeVisible()
    await check(page, name)
    await page.keyboard.press('Escape')
    await expect(page.locator('dialog[open]')).toHaveCount(0)
  }
}

for (const theme of ['light', 'dark'] as const)
  for (const language of ['en', 'ko'] as const)
    test(`nothing bars the way to explanations: ${theme}, ${language}`, tagsFor(theme, language), async ({ page }) => {
      await page.emulateMedia({ reducedMotion: 'reduce' })
      await visit(page, { theme, language })
      await page.evaluate(() => window.wheelhouse?.exec('kubectl create deployment big --image=nginx'))
      await page.evaluate(() => window.wheelhouse?.exec('kubectl set resources deployment big --requests=cpu=4'))
      await page
        .locator(drawn.pod({ look: 'pending' }))
        .first()
        .click()
      await showDetails(page)
      await page.locator('.inspector-head .ui-button').click()
      await expect(page.locator('.why-step')).not.toHaveCount(0)
      await page.locator('.transport button').first().click()
      for (const depth of [0, 2]) {
        await page.locator('.why-head input').nth(depth).check({ force: true })
        await check(page, `why, ${depth}`)
      }
      await page.locator('.inspector-views button').first().click()
      await expect(page.locator(drawn.scheduler.fix)).not.toHaveCount(0)
      await expect(page.locator(drawn.scheduler.rejection)).toHaveCount(4)
      await check(page, 'scheduler view')
      await page.locator('[data-tab="trace"]').first().click()
      await page.locator('.trace-bar input').first().fill('patch /apis/apps')
      await page.locator('.ui-record-body').filter({ hasText: 'PATCH' }).last().click()
      await expect(page.locator('.request-line')).toBeVisible()
      await check(page, 'message')
    })

for (const [theme, language] of [
  ['light', 'en'],
  ['dark', 'ko'],
] as const)
  test(`the details of views are accessible: ${theme}, ${language}`, tagsFor(theme, language), async ({ page }) => {
    await page.emulateMedia({ reducedMotion: 'reduce' })
    await visit(page, { theme, language })
    await page.evaluate(() => window.wheelhouse.exec('kubectl create deployment web --image=nginx --save-config'))
    await page.evaluate(() => window.wheelhouse.exec('kubectl create service clusterip wbe --tcp=80'))
    await page.locator('.transport button').first().click()
    for (const name of ['node:worker-1', 'service:wbe', 'workload:web']) {
      await page.evaluate((view) => window.wheelhouse.show(view), name)
      await expect(page.locator('.bar-subject')).toContainText(name.replace(/.*:/, ''))
      await page.locator('.bar-details').click()
      await page.locator('[data-tab="internals"]').click()
      await expect(page.locator('.inspector-internals')).toBeVisible()
      await check(page, `details of ${name}`)
      await page.locator('[data-tab="summary"]').click()
      await page.locator('.bar-details').click()
      await page.keyboard.press('Escape')
    }
    await page.locator('.view-menu').click()
    await page.locator('[data-item="objects"]').click()
    await page.getByRole('button', { name: /^deployments/ }).click()
    await page.getByRole('button', { name: 'web', exact: true }).click()
    await page
      .locator('.inspector-views button')
      .filter({ hasNotText: /Chart|차트/ })
      .last()
      .click()
    await expect(page.locator(drawn.apply.field)).not.toHaveCount(0)
    await check(page, 'apply view')
  })
