// The terminal under the editor in a wide, low window, and what survives when it moves.
import type { Locator, Page } from '@playwright/test'
import { violationsOf } from '../axe.ts'
import { drawn } from '../drawn.ts'
import { diagram, editor, exec, expect, openTerminal, run, showDetails, test, visit } from '../visit.ts'

const laptop = { width: 1366, height: 650 }
/** A wide window, a stacked one, and back. */
const otherSizes = [{ width: 1280, height: 720 }, laptop, { width: 800, height: 700 }, laptop]

test.use({ viewport: laptop, reducedMotion: 'reduce' })

const button = (page: Page, name: string): Locator => page.getByRole('button', { name, exact: true })
const moveBelow = (page: Page): Locator => button(page, 'Move the panel below the diagram')
const moveToSide = (page: Page): Locator => button(page, 'Move the panel under the editor')
const rowCount = (page: Page): Promise<number> => page.locator('.xterm-rows > div').count()

async function expectPlace(page: Page, place: 'side' | 'below'): Promise<void> {
  const left = async (): Promise<number | undefined> => (await page.locator('.dock.is-bottom').boundingBox())?.x
  await (place === 'side' ? expect.poll(left).toBeGreaterThan(600) : expect.poll(left).toBe(0))
}

/** Whatever the default is. */
async function openAtSide(page: Page): Promise<Locator> {
  const rows = await openTerminal(page)
  if (await moveToSide(page).isVisible()) await moveToSide(page).click()
  await expectPlace(page, 'side')
  await page.locator('.terminal-host').click()
  return rows
}

async function resize(page: Page, size: typeof laptop): Promise<void> {
  await page.setViewportSize(size)
  await expectPlace(page, size === laptop ? 'side' : 'below')
}

test('the terminal has 80×13 under the editor, also in a workspace of release 1.1.0, and stays where it is put @always', async ({
  page,
}) => {
  const released = { right: 'editor', bottom: 'terminal', isRightOpen: true, isBottomOpen: true, rightSize: 392 }
  await page.addInitScript((stored) => {
    localStorage['wheelhouse.workspace'] ??= JSON.stringify({ ...stored, bottomSize: 220 })
  }, released)
  await visit(page, { speed: 1 })
  const rows = await openAtSide(page)
  await run(page, `echo ${'x'.repeat(80)}`)
  await expect(rows.getByText('x'.repeat(80), { exact: true })).toBeVisible()
  expect(await rowCount(page)).toBeGreaterThanOrEqual(13)
  expect((await page.locator('.diagram-pane').boundingBox())?.height).toBeGreaterThanOrEqual(510)
  await page.locator('.editor-code').hover()
  await expect(page.locator('.line-numbers').getByText('11', { exact: true })).toBeInViewport({ ratio: 0.9 })
  // The reading order is that of the screen.
  const order = page.locator('#diagram, .editor, .terminal-panel')
  await expect(order).toContainClass(['diagram', 'editor', 'terminal-panel'])
  expect(await violationsOf(page)).toEqual([])

  await moveBelow(page).press('Enter')
  await expectPlace(page, 'below')
  await expect(moveToSide(page)).toBeFocused()
  await expect(order).toContainClass(['diagram', 'terminal-panel', 'editor'])
  await page.reload()
  await expect(moveToSide(page)).toBeVisible()
  await expectPlace(page, 'below')
  await expect(page.locator('.dock.is-bottom')).toHaveCSS('height', /^2(19|20)/)
  // Only the bar and the caption lie between the picture and the terminal.
  const [caption, terminal] = [
    await page.locator('.diagram-bar').boundingBox(),
    await page.locator('.terminal-panel').boundingBox(),
  ]
  expect((terminal?.y ?? 0) - (caption?.y ?? 0) - (caption?.height ?? 0)).toBeCloseTo(1, 0)
})

test('moving and resizing keep the terminal’s text, a running vi, the editor’s cursor and the focus @always', async ({
  page,
}) => {
  await visit(page, { speed: 1 })
  const rows = await openAtSide(page)
  await run(page, 'echo first-$((20 + 22))')
  await page.keyboard.type('echo half')
  for (const size of otherSizes) await resize(page, size)
  await run(page, '-typed')
  await expect(rows).toContainText(/first-42.*echo half-typed\s*half-typed/)

  await page.keyboard.type('vi note.txt\n')
  const vi = page.locator('.terminal-editor .cm-content')
  await expect(vi).toBeFocused()
  await page.keyboard.type('ia')
  for (const [index, size] of otherSizes.entries()) {
    await resize(page, size)
    await page.keyboard.type(String(index))
    await expect(vi).toHaveText('a0123'.slice(0, index + 2))
  }
  await button(page, 'Restore the terminal’s size').click()
  await moveBelow(page).click()
  await moveToSide(page).click()
  await vi.press('Escape')
  await page.keyboard.type(':wq\n')
  await expect(vi).toHaveCount(0)
  expect(await exec(page, 'grep -qx a0123 note.txt')).toBe(0)

  await editor(page)
  const monaco = await page.locator('.editor-host .monaco-editor').elementHandle()
  await page.keyboard.press('ControlOrMeta+Home')
  await page.keyboard.type('# ()')
  await page.keyboard.press('ArrowLeft')
  for (const [index, size] of otherSizes.entries()) {
    await resize(page, size)
    await page.keyboard.type(String(index))
  }
  await moveBelow(page).click()
  await moveToSide(page).click()
  await page.getByRole('textbox', { name: /^Manifest / }).press('4')
  await expect(page.locator('.editor-host')).toContainText('# (01234)')
  expect(await monaco?.evaluate((element) => element.isConnected)).toBe(true)
})

test('opening and closing the terminal leaves the editor’s DOM in place', async ({ page }) => {
  await visit(page, { speed: 1 })
  await editor(page)
  const removals = await page.locator('.editor-host').evaluateHandle((host) => {
    const removed: string[] = []
    new MutationObserver((records) => {
      for (const node of records.flatMap(({ removedNodes }) => [...removedNodes]))
        if (node.contains(host) || (node instanceof Element && node.matches('.monaco-editor')))
          removed.push(node.nodeName)
    }).observe(document.body, { childList: true, subtree: true })
    return removed
  })
  for (const _ of ['first', 'again']) {
    await openAtSide(page)
    await expect(page.getByRole('tabpanel', { name: 'Manifests' })).toBeVisible()
    await page.locator('.dock.is-bottom').getByRole('button', { name: 'Hide the panel' }).click()
    await expectPlace(page, 'below')
    await expect(page.getByRole('region', { name: 'Manifests' })).toBeVisible()
    await expect(page.getByRole('tabpanel')).toHaveCount(0)
  }
  expect(await removals.jsonValue()).toEqual([])
})

test('the terminal’s tab shows a press first, and keys that come before its frame keep their order', async ({
  page,
}) => {
  await visit(page, { speed: 1 })
  const tab = page.getByRole('tab', { name: 'Terminal' })
  // The second time, the terminal has loaded, and takes the focus at once.
  for (const word of ['first', 'again']) {
    await tab.hover()
    const releaseFrames = await page.evaluateHandle(() => {
      const request = window.requestAnimationFrame
      const held: FrameRequestCallback[] = []
      window.requestAnimationFrame = (callback) => -held.push(callback)
      return (): void => {
        window.requestAnimationFrame = request
        for (const callback of held) requestAnimationFrame(callback)
      }
    })
    await page.mouse.down()
    await page.mouse.up()
    await expect(tab).toHaveAttribute('data-pressed')
    await expect(page.locator('.terminal-panel')).toHaveCount(0)
    await page.keyboard.type(`./${word}\n`)
    await releaseFrames.evaluate((release) => release())
    await expect(page.locator('.xterm-rows')).toContainText(`bash: ./${word}: No such file`)
    await expect(tab).not.toHaveAttribute('data-pressed')
    await page.locator('.dock.is-bottom').getByRole('button', { name: 'Hide the panel' }).click()
  }
})

test('a half-typed line goes on in a phone’s layout, and after it', async ({ page }) => {
  await visit(page, { speed: 1 })
  const rows = await openAtSide(page)
  await page.keyboard.type('echo ')
  for (const [index, size] of [{ width: 390, height: 750 }, laptop].entries()) {
    await page.setViewportSize(size)
    await expect(page.locator('.phone-workspace')).toHaveCount(1 - index)
    await expect(page.locator('.xterm-helper-textarea')).toBeFocused()
    await page.keyboard.type(`${index}-`)
  }
  await run(page, 'end')
  await expect(rows).toContainText(/echo 0-1-end\s*0-1-end/)
})

test('the terminal keeps the focus if the window is resized while a phone’s layout loads', async ({ page }) => {
  let release = () => {}
  const released = new Promise<void>((resolve) => {
    release = resolve
  })
  await page.route(/phone-workspace.*\.js/, (route) => released.then(() => route.continue()))
  await visit(page, { speed: 1 })
  await openAtSide(page)
  const input = page.locator('.xterm-helper-textarea')
  for (const width of [590, 490, 390]) {
    await page.setViewportSize({ width, height: 750 })
    await expect(page.locator('.app.is-phone')).toBeVisible()
    await page.evaluate(() => new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve))))
  }
  release()
  await expect(page.locator('.phone-workspace')).toBeVisible()
  await expect(input).toBeFocused()
})

test('Details shares the editor’s pane, and the terminal takes the side from a folded or empty editor', async ({
  page,
}) => {
  await visit(page)
  await exec(page, 'kubectl run web --image=nginx')
  await diagram(page)
    .locator(drawn.pod({ name: 'web', status: 'Running' }))
    .click()
  await showDetails(page)
  const inspector = await page.locator('.inspector-head').elementHandle()
  await openAtSide(page)
  await expect(page.getByRole('tab', { name: 'Inspector' })).toHaveAttribute('aria-selected', 'true')
  expect(await inspector?.evaluate((element) => element.isConnected)).toBe(true)
  await expect(page.locator('.editor-code')).toBeHidden()
  await page.getByRole('tab', { name: 'Manifests' }).click()
  await expect(page.locator('.editor-code')).toBeVisible()

  await button(page, 'Fold the editor').click()
  await expect.poll(() => rowCount(page)).toBeGreaterThan(25)
  await expect(button(page, 'Unfold the editor')).toBeFocused()
  await page.keyboard.press('Enter')
  await expect.poll(() => rowCount(page)).toBe(13)

  await editor(page)
  await page.keyboard.type('#')
  await page.getByRole('button', { name: /^Close hello-web/ }).click()
  await page.locator('.terminal-host').click()
  await expect.poll(() => rowCount(page)).toBeGreaterThan(25)
  await page.getByRole('tab', { name: 'Manifests' }).click()
  await expect(page.locator('.editor-empty').getByRole('button').last()).toBeInViewport({ ratio: 0.99 })
})

test('a larger window never has a shorter picture', async ({ page }) => {
  await visit(page, { speed: 1 })
  await openTerminal(page)
  let least = 0
  for (const size of [
    laptop,
    { width: 1440, height: 790 },
    { width: 1440, height: 900 },
    { width: 1920, height: 1000 },
  ]) {
    await page.setViewportSize(size)
    const height = async () => (await page.locator('.diagram-pane').boundingBox())?.height ?? 0
    await expect.poll(height).toBeGreaterThan(least)
    least = await height()
  }
})

test('a wide table scrolls sideways, an untouched example yields to it, and no button is cut', async ({ page }) => {
  await visit(page)
  const rows = await openAtSide(page)
  await exec(
    page,
    'kubectl create deployment web --image=nginx --replicas=14 && kubectl expose deployment web --port=80 && sleep 30',
  )
  await run(page, 'kubectl get pods -o wide')
  await expect(rows.getByText(/^NAME.*NODE.*READINESS.GATES/)).toBeVisible()
  await expect(rows.getByText(/^web-.*worker-\d/)).toHaveCount(14)
  await expect(button(page, 'Fold the editor')).toBeHidden()
  await page.keyboard.press('Shift+ArrowRight')
  await expect.poll(() => page.locator('.terminal-holder').evaluate(({ scrollLeft }) => scrollLeft)).toBeGreaterThan(0)
  await run(page, `echo ${'x'.repeat(90)}`)
  await expect(rows.getByText('x'.repeat(80), { exact: true })).toBeVisible()

  await diagram(page)
    .getByRole('button', { name: /^Service web/ })
    .click()
  const labels = page.locator('.bar-buttons span')
  await expect(labels.first()).toBeVisible()
  expect(await labels.evaluateAll((all) => all.filter((one) => one.scrollWidth > one.clientWidth).length)).toBe(0)
})

test('the selection follows a pod that is created again under its name', async ({ page }) => {
  await visit(page)
  await exec(page, 'kubectl run solo --image=nginx && sleep 20')
  await diagram(page)
    .getByRole('button', { name: /^Pod solo/ })
    .first()
    .click()
  await exec(page, 'kubectl delete pod solo && kubectl run solo --image=httpd && sleep 20')
  await expect(page.locator('.bar-subject')).toContainText(/solo.*Ready/)
})
