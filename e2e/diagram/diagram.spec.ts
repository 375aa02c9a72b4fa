import type { Page } from '@playwright/test'
import { violationsOf } from '../axe.ts'
import { drawn } from '../drawn.ts'
import { chooseFromPalette, diagram, exec, expect, showDetails, test, visit } from '../visit.ts'

/** How often the message canvas is redrawn while a lease interval of virtual time passes. */
function countDraws(page: Page) {
  return page.locator('canvas.is-messages').evaluate(async (canvas: HTMLCanvasElement) => {
    const context = canvas.getContext('2d') as CanvasRenderingContext2D
    const seconds = () =>
      (document.querySelector('.transport time')?.textContent ?? '')
        .split(':')
        .reduce((sum, part) => sum * 60 + Number(part), 0)
    let count = 0
    context.clearRect = (...box) => {
      count++
      CanvasRenderingContext2D.prototype.clearRect.apply(context, box)
    }
    for (const end = seconds() + 11; seconds() < end; ) await new Promise((resolve) => setTimeout(resolve, 100))
    return count
  })
}

test('the diagram shows ownership and outages, and draws nothing while idle', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' })
  await visit(page, { theme: 'light' })
  await exec(page, 'kubectl create deployment web --image=nginx --replicas=3')
  await expect(diagram(page).locator(drawn.object())).toHaveText([
    /^Deployment web +nginx +3\/3 ready$/,
    /^ReplicaSet \w+ +3\/3( ready)?$/,
  ])
  await expect.poll(() => countDraws(page)).toBe(0)

  const coredns = diagram(page).locator(drawn.pod(), { hasText: 'coredns' })
  await expect(coredns).toHaveCount(0)
  await chooseFromPalette(page, 'Show system pods, health checks and leases')
  await expect(coredns).toHaveCount(2)
  expect(await countDraws(page)).toBeGreaterThan(0)
  await chooseFromPalette(page, 'Show system pods, health checks and leases')

  await page.evaluate(async () => {
    await window.wheelhouse.setSpeed(1)
    await window.wheelhouse.chaos({ type: 'power', machine: 'worker-2', on: false })
  })
  const plate = diagram(page).locator(`${drawn.diagram.outage} p`)
  await expect(plate).toHaveText(['API says Ready', /^NotReady in \d:\d\d$/])
  await page.evaluate(() => window.wheelhouse.setSpeed(20))
  await expect(plate).toHaveText(['API says NotReady', /^Eviction in \d:\d\d$/])
  await page.evaluate(() => window.wheelhouse.pause())
  expect(await violationsOf(page)).toEqual([])
})

test('nodes, the minimap, menus and separators work by keyboard', async ({ page }) => {
  await visit(page)
  await page.evaluate(() => window.wheelhouse.pause())
  await diagram(page).getByRole('application').press('Tab')
  await expect(diagram(page).getByRole('region', { name: 'control-plane' })).toBeFocused()
  await page.keyboard.press('Tab')
  await page.keyboard.press('Enter')
  await showDetails(page)
  await expect(page.locator('.inspector-head h2')).toHaveText('worker-1')
  await diagram(page)
    .getByRole('button', { name: /^etcd on/ })
    .click()
  await expect(page.locator(drawn.diagram.spotlitWire)).toHaveAttribute(
    'data-wire',
    'control-plane/kube-apiserver control-plane/etcd',
  )
  await diagram(page).press('+')
  await expect(page.getByRole('img', { name: 'Minimap' })).toBeVisible()

  const menuButton = page.getByRole('button', { name: 'View', exact: true })
  await menuButton.press('Enter')
  await expect(page.getByRole('menu', { name: 'View' })).toBeVisible()
  await page.keyboard.press('End')
  await expect(page.getByRole('menuitem', { name: 'Show the whole cluster' })).toBeFocused()
  expect(await violationsOf(page)).toEqual([])
  await page.keyboard.press('Escape')
  await expect(menuButton).toBeFocused()
  await page.getByRole('slider', { name: 'Playback position' }).press('Shift+Tab')
  await expect(page.locator('.ui-tooltip')).toContainText('Play')

  const savedWidth = () => page.evaluate(() => JSON.parse(localStorage['wheelhouse.workspace']).rightSize as number)
  const before = await savedWidth()
  await page.getByRole('separator', { name: 'Width of the side panels' }).press('ArrowLeft')
  await expect.poll(savedWidth).toBeGreaterThan(before)
  await page.getByRole('tab', { name: 'Why?' }).click()
  await expect
    .poll(() =>
      page
        .locator('.dock')
        .first()
        .evaluate((dock) => dock.clientHeight),
    )
    .toBeGreaterThan(190)
})
