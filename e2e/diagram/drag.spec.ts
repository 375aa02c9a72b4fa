import type { Locator, Page } from '@playwright/test'
import { violationsOf } from '../axe.ts'
import { drawn } from '../drawn.ts'
import { actionBar, chooseMenuItem, diagram, exec, expect, pods, test, visit } from '../visit.ts'

const unscheduled = (name: string): string =>
  `kubectl run ${name} --image=nginx --overrides='{"spec":{"schedulerName":"nobody"}}'`
const ship = (page: Page, name: string): Locator => page.locator(drawn.machine(name))
const tileOn = (page: Page, node: string, name: string): Locator =>
  ship(page, node).and(page.locator(`:has(${drawn.pod({ name })})`))

async function dragOver(page: Page, tile: Locator, node: string): Promise<void> {
  await tile.hover()
  await page.locator('[data-drags-pods]').waitFor()
  await page.mouse.down()
  await ship(page, node).hover({ force: true })
}

test('a drop schedules a waiting pod, and a running pod is only replaced', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' })
  await visit(page)
  await exec(page, `kubectl taint node worker-2 gpu=yes:NoSchedule; ${unscheduled('mine')}; ${unscheduled('other')}`)
  const before = await ship(page, 'worker-2').boundingBox()
  await dragOver(page, pods(page, 'mine', 'Pending'), 'worker-2')
  await expect(page.getByLabel('worker-2: Untolerated taint')).toBeVisible()
  await expect(page.getByLabel('worker-1: Fits')).toBeVisible()
  await expect(actionBar(page)).toContainText('"target":{"name":"worker-2"}')
  expect((await ship(page, 'worker-2').boundingBox())?.x).toBe(before?.x)
  await page.mouse.up()
  await expect(tileOn(page, 'worker-2', 'mine: Running')).toBeVisible()
  await page.keyboard.press('Escape')

  await dragOver(page, pods(page, 'other', 'Pending'), 'worker-3')
  await page.keyboard.press('Escape')
  await page.mouse.up()
  await pods(page, 'other', 'Pending').click({ button: 'right' })
  await page.getByRole('menuitem', { name: /^Where can it run/ }).press('Enter')
  const choice = actionBar(page).getByRole('form', { name: 'Where can it run?' })
  await expect(choice).toContainText('Schedule on worker-1')
  await expect(choice.getByRole('combobox', { name: 'Node' })).toBeFocused()
  expect(await violationsOf(page)).toEqual([])
  for (const key of ['Tab', 'Enter']) await page.keyboard.press(key)
  await expect(tileOn(page, 'worker-1', 'other')).toBeVisible()
  await page.keyboard.press('Escape')

  await exec(page, 'kubectl create deployment web --image=nginx && kubectl rollout status deployment/web')
  await diagram(page).getByRole('button', { name: 'Add a worker' }).press('Enter')
  await expect(ship(page, 'worker-4').locator(drawn.machineButton())).toHaveAccessibleName('Machine worker-4. Ready')
  await dragOver(page, pods(page, 'web-'), 'worker-4')
  await page.mouse.up()
  await expect(actionBar(page).locator('.bar-preview')).toContainText('Pods never move')
  await expect(tileOn(page, 'worker-4', 'web-')).toHaveCount(0)
  await chooseMenuItem(page, 'Replace it', /^Require worker-4 for all pods of web/)
  await expect(tileOn(page, 'worker-4', 'web-')).toBeVisible()
})

test('a figure has actions, controls and a goal', async ({ page }) => {
  const query = new URLSearchParams({
    view: 'diagram',
    speed: '10',
    actions: '',
    goal: 'Deployment/web READY=3/3 three pods',
  })
  const script = new URLSearchParams([
    ['setup', ''],
    ['commands', 'kubectl create deployment web --image=nginx'],
    ['control', 'stepper 1 0..3 Replicas'],
    ['commands', 'kubectl scale deployment web --replicas=$VALUE'],
    ['control', 'switch off Cordon'],
    ['commands', 'kubectl cordon worker-1\nkubectl uncordon missing'],
  ])
  await page.goto(`embed/?${query}#${script}`)
  await expect(page.locator('.widget').getByText('Goal: three pods')).toBeVisible()
  await page.getByRole('button', { name: 'Increase Replicas' }).click({ clickCount: 3 })
  await expect(page.locator('.widget').getByText('Done: three pods')).toBeVisible()
  await page.getByRole('switch').dblclick()
  await expect(page.locator('.widget')).toContainText('"missing" not found')
  await expect(page.getByRole('switch')).toBeChecked()
  await diagram(page)
    .getByRole('button', { name: /^Deployment web/ })
    .click()
  await page.getByRole('button', { name: 'Scale down' }).click()
  await expect(page.locator('.widget').getByText('Goal: three pods')).toBeVisible()
  await page.getByRole('button', { name: 'Undo' }).click()
  await expect(page.locator('.widget').getByText('Done: three pods')).toBeVisible()
  await expect(page.getByRole('switch')).toBeChecked()
  await expect(page.locator('.figure-controls output')).toHaveText('3')
})

test.describe('on a phone', () => {
  test.use({ hasTouch: true, isMobile: true, viewport: { width: 390, height: 844 } })

  test('the first touch drags a pod', async ({ page, context }) => {
    await visit(page)
    await exec(page, 'kubectl run web --image=nginx && kubectl wait pod/web --for=condition=Ready')
    await page.locator('[data-drags-pods]').waitFor()
    const { x = 0, y = 0 } = (await pods(page, 'web').boundingBox()) ?? {}
    const session = await context.newCDPSession(page)
    const touch = (type: 'touchStart' | 'touchMove', dy: number): Promise<unknown> =>
      session.send('Input.dispatchTouchEvent', { type, touchPoints: [{ x: x + 20, y: y + dy }] })
    // Together, or a slow machine would make it a long press.
    await Promise.all([touch('touchStart', 10), touch('touchMove', 70)])
    await expect(page.locator('.drag-hint')).toContainText('Pods never move')
  })
})
