import type { Page } from '@playwright/test'
import { drawn } from '../drawn.ts'
import { chooseFromPalette, chooseMenuItem, clusterIsUp, diagram, expect, test } from '../visit.ts'

const names = [
  'etcd',
  'kube-apiserver',
  'kube-scheduler',
  'kube-controller-manager',
  'kubelet',
  'control-plane',
  'worker-1',
  'worker-3',
]

/** Every text in the diagram, with its font size on screen. */
function labelsOf(page: Page) {
  return page.locator('.diagram-pane').evaluate((pane) => {
    const frame = pane.getBoundingClientRect()
    return [...pane.querySelectorAll('*')].flatMap((element) => {
      if (![...element.childNodes].some((node) => node instanceof Text && node.data.trim())) return []
      const box = element.getBoundingClientRect()
      if (box.width <= 1) return []
      let px = Number.parseFloat(getComputedStyle(element).fontSize)
      for (let at: Element | null = element; at; at = at.parentElement)
        px *= new DOMMatrix(getComputedStyle(at).transform).a
      const isInView =
        box.left >= frame.left && box.right <= frame.right && box.top >= frame.top && box.bottom <= frame.bottom
      return [{ text: element.textContent, px, isInView }]
    })
  })
}

/** 0 if a name is missing or out of view. */
async function smallestName(page: Page, wanted = names) {
  const labels = (await labelsOf(page)).filter(({ isInView }) => isInView)
  return Math.min(...wanted.map((name) => labels.find(({ text }) => text === name)?.px ?? 0))
}

async function expectNoSmallText(page: Page) {
  await expect.poll(async () => (await labelsOf(page)).filter(({ px }) => px < 11)).toEqual([])
}

async function shareOfWindow(page: Page) {
  return diagram(page).evaluate(
    ({ clientWidth, clientHeight }) => (clientWidth * clientHeight) / (innerWidth * innerHeight),
  )
}

async function firstVisit(page: Page, query = '') {
  await page.goto(`?seed=1${query}`)
  await clusterIsUp(page)
  await page.evaluate(() => window.wheelhouse.pause())
}

test.use({ viewport: { width: 1280, height: 720 }, reducedMotion: 'reduce' })

test('the default cluster is readable at every screen size, zoom and type size', async ({ page }) => {
  await firstVisit(page)
  await expect(page.locator(drawn.diagram.card).getByText('kube-apiserver')).toBeVisible()
  await expect(page.locator('.trace-panel')).toHaveCount(0)
  for (const [width, height, minPx] of [
    [390, 720, 12],
    [1920, 1080, 16],
    [1366, 650, 12],
    [1280, 720, 12],
  ] as const) {
    await page.setViewportSize({ width, height })
    await expect.poll(() => smallestName(page), `${width}×${height}`).toBeGreaterThanOrEqual(minPx)
    await expect.poll(() => shareOfWindow(page)).toBeGreaterThanOrEqual(0.5)
    await expectNoSmallText(page)
  }
  const normalPx = await smallestName(page)

  for (let step = 0; step < 3; step++) {
    await diagram(page).press('-')
    await expectNoSmallText(page)
  }
  await expect(diagram(page).getByText('kubelet', { exact: true })).toHaveCount(0)
  await expect(diagram(page).getByText('worker-3', { exact: true })).toBeVisible()
  await diagram(page).press('0')

  await chooseFromPalette(page, 'Stage mode')
  await expect.poll(() => shareOfWindow(page)).toBe(1)
  await expect.poll(() => smallestName(page)).toBeGreaterThan(normalPx * 1.2)
  await diagram(page).press('Escape')

  await chooseMenuItem(page, 'Menu', 'Preferences')
  await page.getByRole('radio', { name: /^200/ }).check({ force: true })
  await expect.poll(() => smallestName(page)).toBeGreaterThanOrEqual(normalPx * 1.5)
})

test('at 200% zoom, the caption and the control plane are on screen together', async ({ page }) => {
  await firstVisit(page)
  for (const [width, height] of [
    [1366, 650],
    [1920, 930],
  ] as const) {
    await page.setViewportSize({ width: width / 2, height: height / 2 })
    await expect(diagram(page).locator(drawn.diagram.controlPlane)).toBeInViewport({ ratio: 1 })
    await expect(diagram(page).locator('.diagram-caption')).toBeInViewport({ ratio: 1 })
  }
})

test('the widget is readable at 720 px', async ({ page }) => {
  await page.setViewportSize({ width: 720, height: 480 })
  await page.goto('embed/?seed=1&start=click')
  await page.getByRole('button').click()
  await expect.poll(() => smallestName(page)).toBeGreaterThanOrEqual(12)
  await expectNoSmallText(page)
})

test('an HA cluster with 30 workers names every node @soak', async ({ page }) => {
  await firstVisit(page, '&workers=30&topology=stacked')
  const workers = Array.from({ length: 30 }, (_, index) => `worker-${index + 1}`)
  await expect.poll(() => smallestName(page, [...workers, 'control-plane-3', 'etcd'])).toBeGreaterThanOrEqual(12)
  await expectNoSmallText(page)
})
