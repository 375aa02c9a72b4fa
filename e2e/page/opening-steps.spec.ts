// Follows the first numbered list of the README, with the names that its text gives.
import { readFileSync } from 'node:fs'
import { drawn } from '../drawn.ts'
import { actionBar, diagram, editor, expect, pods, test } from '../visit.ts'

test.use({ viewport: { width: 1366, height: 650 }, reducedMotion: 'reduce' })

const stepsOf = (path: string): string => /^1\. .*?\n\n/ms.exec(readFileSync(path, 'utf8'))?.[0] ?? ''

test('the opening steps of the README work on a first visit', async ({ page }) => {
  const steps = stepsOf('README.md')
  const names = [...steps.matchAll(/(`|\*\*)(.+?)\1/g)].map(([, , name]) => name)
  expect(names).toHaveLength(6)
  const [before = '', after = '', apply = '', ship = '', drain = '', undo = ''] = names
  const shop = pods(page, 'shop-')
  const node = diagram(page).locator(drawn.machineButton(ship))
  const podNames = () =>
    shop.evaluateAll((all) => all.map((pod) => pod.ariaLabel?.match(/shop-[\w-]+/)?.[0] ?? '').sort())
  const patiently = expect.configure({ timeout: 90_000 })

  await page.goto('.')
  await patiently(shop).toHaveCount(3)
  await editor(page)
  await page.locator('.view-line', { hasText: before }).click({ position: { x: 4, y: 8 } })
  for (const key of ['End', 'Shift+Home']) await page.keyboard.press(key)
  await page.keyboard.insertText(after)
  await page.getByRole('button', { name: apply, exact: true }).click()
  await patiently(shop).toHaveCount(5)
  const original = await podNames()

  await node.getByText(ship, { exact: true }).click()
  await actionBar(page).getByRole('button', { name: drain, exact: true }).click()
  await patiently.poll(async () => (await podNames()).filter((name) => !original.includes(name))).not.toEqual([])

  await page.getByRole('button', { name: new RegExp(`^${undo}`) }).click()
  await patiently.poll(podNames).toEqual(original)
})
