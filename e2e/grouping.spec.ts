import { chooseMenuItem, diagram, exec, expect, pods, test, visit } from './visit.ts'

const zoneLabel = 'topology.kubernetes.io/zone'

test('pods lie by namespace or owner, machines by zone, and a reload keeps it @long', async ({ page, troubles: _ }) => {
  await visit(page)
  await exec(page, 'kubectl create namespace shop')
  await exec(page, 'kubectl create deployment cart --image=nginx --replicas=3 -n shop')
  await expect(pods(page, 'cart-')).toHaveCount(3)

  await chooseMenuItem(page, 'Display', 'Namespace')
  const shop = page.getByRole('button', { name: 'shop, 3 pods' })
  await expect(shop).toBeVisible()
  await expect(page.locator('.bay', { hasText: 'shop' }).first()).toBeVisible()

  // What is pressed stands out, by keyboard as well.
  await shop.focus()
  await page.keyboard.press('Enter')
  await expect(shop).toHaveAttribute('aria-pressed', 'true')
  await expect(diagram(page).locator('.pod-tile:not(.is-dimmed)')).toHaveCount(3)
  await page.keyboard.press('Enter')
  await expect(diagram(page).locator('.pod-tile.is-dimmed')).toHaveCount(0)

  await diagram(page).focus()
  await page.keyboard.press('g')
  await expect(page.getByRole('button', { name: 'cart, 3 pods' })).toBeVisible()
  await page.keyboard.press('g')
  await expect(page.getByText(`No node has the label ${zoneLabel}`)).toBeVisible()
  await page.getByRole('button', { name: 'Label the nodes' }).click()
  await expect(page.locator('.zone')).toHaveText(['zone-a1 machine', 'zone-b1 machine', 'zone-c1 machine'])

  // It is kept with the view of the page.
  await page.reload()
  await expect(page.locator('.zone')).toHaveCount(3)
})
