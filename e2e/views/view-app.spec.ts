import { readFileSync } from 'node:fs'
import type { Locator } from '@playwright/test'
import { zipSync } from 'fflate'
import { violationsOf } from '../axe.ts'
import { drawn } from '../drawn.ts'
import {
  apply,
  chooseFromPalette,
  exec,
  expect,
  openExample,
  openTerminal,
  replaceText,
  test,
  visit,
} from '../visit.ts'
import { showView } from './views.ts'

const applyBookstore = `kubectl apply -f - <<'END'\n${readFileSync('public/manifests/bookstore.yaml', 'utf8')}END`

function cardOf(view: Locator, name: string): Locator {
  return view.getByRole('button', { name: `Deployment ${name}`, exact: true })
}

// Otherwise, `visit` pins the diagram.
test.beforeEach(({ page }) => page.addInitScript(() => localStorage.setItem('wheelhouse.workspace', '{}')))

test('Apply of twelve services opens a readable map, without waiting for Next @soak', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 650 })
  await visit(page)
  await page.evaluate(() => window.wheelhouse.setSpeed('story'))
  await openExample(page, 'A microservices shop')
  await page.getByRole('button', { name: 'Apply', exact: true }).click()
  const view = page.locator('[data-view^="app"]')
  await expect(page.getByRole('region', { name: 'Outcome' })).toContainText('All 12 workloads', { timeout: 90_000 })

  await expect(view).toContainText('12 workloads · 12 ready', { timeout: 90_000 })
  const faults = await view.evaluate(
    (pane, selectors) => {
      const frame = pane.querySelector(selectors.map)?.getBoundingClientRect() as DOMRect
      return [...pane.querySelectorAll<SVGTextElement>(selectors.name)].flatMap((name) => {
        const { left, right, top, bottom } = name.getBoundingClientRect()
        const size = Number(name.getAttribute('font-size')) * (name.getScreenCTM()?.a ?? 0)
        const isInside = left >= frame.left && right <= frame.right && top >= frame.top && bottom <= frame.bottom
        const isReadable = !name.textContent.includes('…') && size >= 12
        return isInside && isReadable ? [] : [name.textContent]
      })
    },
    { map: drawn.app.map, name: drawn.app.name },
  )
  expect(await view.locator(drawn.app.name).count()).toBeGreaterThanOrEqual(12)
  expect(faults).toEqual([])
  await chooseFromPalette(page, 'shop/payment')
  await expect(view.locator('[data-selected]').first()).toBeInViewport()
  await page.keyboard.press('Escape')
  await expect(view.locator('[data-selected]')).toHaveCount(0)
  await expect(view).toBeVisible()
  await page.getByRole('radio', { name: 'Cluster' }).check()
  await expect(view).toHaveCount(0)
  await page.getByRole('radio', { name: 'Application' }).check()
  await expect(view).toBeVisible()
})

test('the map shows calls, keeps its layout, marks a problem and opens a card', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' })
  await visit(page)
  await exec(page, `${applyBookstore}\nkubectl wait deployment --all --for=condition=Available --timeout=5m; sleep 3`)
  const view = await showView(page, 'app')
  await expect(view).toContainText('Deployment cart calls Deployment cart-store')
  expect(await violationsOf(page)).toEqual([])

  const places = () => view.locator(drawn.app.card).evaluateAll((cards) => cards.map((card) => card.style.cssText))
  const before = await places()
  await exec(page, 'kubectl scale deployment catalog --replicas=9')
  await expect(cardOf(view, 'catalog')).toHaveAttribute('aria-description', /^9 of 9 ready/)
  expect(await places()).toEqual(before)

  await page.evaluate(() => window.wheelhouse.setSpeed(1))
  await view.getByRole('button', { name: 'Send traffic' }).click()
  await page.getByRole('menuitem', { name: /storefront/ }).click()
  await expect(view.locator(drawn.view.successfulRequest).first()).toBeAttached()
  expect(await places()).toEqual(before)

  await page.evaluate(() => window.wheelhouse.setSpeed(10))
  await exec(page, 'kubectl delete secret cart; kubectl rollout restart deployment/cart')
  await expect(view.locator(drawn.app.object('Deployment/default/cart')).getByText(/^No Secret/)).toBeVisible()

  await cardOf(view, 'reviews').click()
  await view.getByRole('button', { name: 'Calls…' }).click()
  await page.getByRole('menuitemcheckbox', { name: 'cart-store' }).click()
  await expect(view).toContainText('Deployment reviews calls Deployment cart-store')

  const title = cardOf(view, 'cart')
  await title.press('ArrowDown')
  await expect(
    view
      .locator(drawn.app.object('Deployment/default/cart'))
      .getByRole('button', { name: /^(Service|Pod) / })
      .first(),
  ).toBeFocused()
  await title.press('Enter')
  await expect(title).toHaveAttribute('data-selected')
  await expect(view.getByRole('button', { name: /^ReplicaSet cart-/ }).first()).toBeVisible()

  await title.press('Enter')
  await expect(page.locator('[data-view="workload:cart"]')).toBeVisible()

  await page.setViewportSize({ width: 390, height: 750 })
  await showView(page, 'app')
  await expect(cardOf(view, 'storefront')).toBeInViewport({ ratio: 1 })
})

test('a pinned view stays when an application is applied', async ({ page }) => {
  await visit(page)
  const view = await showView(page, 'workload:storefront')
  await exec(page, applyBookstore)
  await expect(view).toContainText('2 of 2 ready')
})

test('on a first visit, traffic can go to another Service, and one click removes the sample shop', async ({ page }) => {
  await page.goto('./')
  await page.waitForFunction(() => window.wheelhouse !== undefined)
  await expect(page.getByText('no errors')).toBeVisible({ timeout: 90_000 })
  await page.evaluate(() => window.wheelhouse.setSpeed(10))
  await exec(page, applyBookstore)
  const view = await showView(page, 'app')
  await expect(view).toContainText('Requests to shop')
  await expect(view.getByRole('button', { name: 'Send traffic' })).toBeVisible()
  await view.getByRole('button', { name: 'Remove the sample shop' }).click()
  await expect(cardOf(view, 'shop')).toBeHidden()
  await expect(cardOf(view, 'cart')).toBeVisible()
  await expect(view).not.toContainText('Requests to shop')
})

test('a description names the restart that it needs, and a long title keeps its name', async ({ page }) => {
  await page.setViewportSize({ width: 1080, height: 650 })
  await visit(page)
  const namespace = 'payments-team-production-europe-west-blue-second-generation'
  await exec(
    page,
    `kubectl create namespace ${namespace}; kubectl create deployment checkout --image=example.com/checkout:1 --port=80 -n ${namespace}
kubectl rollout status deployment/checkout -n ${namespace}`,
  )
  await replaceText(page, 'apiVersion: wheelhouse/v1\nkind: ImageDescription\nimages: [{name: example.com/checkout}]\n')
  await apply(page)
  await expect(
    page.getByText(`after a restart: kubectl rollout restart deployment/checkout -n ${namespace}`),
  ).toBeVisible()
  const view = await showView(page, `workload:${namespace}/checkout`)
  const isCut = await view
    .locator('h2 .view-label > span')
    .evaluateAll((parts) => parts.map((part) => part.scrollWidth > part.clientWidth))
  expect(isCut).toEqual([true, false])
})

test('a dropped folder offers Apply, even beside the terminal and a selection', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 650 })
  await visit(page)
  await openTerminal(page)
  await page.locator(drawn.machineButton('worker-2')).click()
  await expect(page.getByRole('button', { name: 'Drain', exact: true })).toBeVisible()
  const zip = zipSync({ 'k8s/bookstore.yaml': readFileSync('public/manifests/bookstore.yaml') })
  const dataTransfer = await page.evaluateHandle(
    (bytes) => {
      const data = new DataTransfer()
      data.items.add(new File([new Uint8Array(bytes)], 'k8s.zip'))
      return data
    },
    [...zip],
  )
  await page.locator('.editor').dispatchEvent('drop', { dataTransfer })
  await page.getByRole('button', { name: 'Apply the folder' }).click()
  await expect(cardOf(page.locator('[data-view="app"]'), 'storefront')).toBeVisible({ timeout: 60_000 })
})
