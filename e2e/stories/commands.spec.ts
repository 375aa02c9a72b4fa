import type { Page } from '@playwright/test'
import { violationsOf } from '../axe.ts'
import { drawn } from '../drawn.ts'
import { diagram, exec, expect, openTerminal, pods, test, visit } from '../visit.ts'
import { caption } from './story-steps.ts'

const arrows = (page: Page) => diagram(page).locator('[data-call]')
const outlinedPods = (page: Page) => diagram(page).locator(`${drawn.pod()}[data-spotlit]`)

test('a read has its call, its outlines and its caption until the next command', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' })
  await visit(page, { query: '&workers=2' })
  await exec(page, 'kubectl create deployment web --image=nginx --replicas=2; kubectl expose deploy web --port=80')
  await exec(page, 'kubectl run solo --image=busybox -- sleep 1d; sleep 30')

  await exec(page, 'kubectl get pods -l app=web')
  await expect(caption(page)).toContainText(/kubectl get pods -l app=web.*with app=web, and got 2/)
  await expect(arrows(page)).toHaveAttribute('data-call', 'laptop/kubectl control-plane/kube-apiserver')
  await expect(outlinedPods(page)).toHaveCount(2)
  await expect(page.locator('.cluster-description')).toContainText('kube-apiserver on control-plane: List pods.')
  expect(await violationsOf(page)).toEqual([])

  await exec(page, 'kubectl logs solo --previous')
  await expect(arrows(page).and(page.locator('[data-failed]'))).toHaveAttribute(
    'data-call',
    /apiserver worker-\d\/kubelet$/,
  )

  await exec(page, "kubectl exec solo -- sh -c 'for i in $(seq 20); do wget -qO- web > /dev/null; done'")
  await expect(caption(page)).toContainText('Of 20 requests, 2 pods answered')
  const counts = diagram(page).locator('[data-answers]')
  await expect(counts).toHaveCount(2)
  expect(await counts.evaluateAll((all) => all.reduce((sum, one) => sum + Number(one.dataset['answers']), 0))).toBe(20)

  await exec(page, 'ls')
  await expect(caption(page)).toHaveCount(0)
  for (const gone of [counts, arrows(page), outlinedPods(page)]) await expect(gone).toHaveCount(0)

  // The story that a read interrupts can still be played.
  await page.evaluate(() => window.wheelhouse.setSpeed('story'))
  await exec(page, 'kubectl scale deployment web --replicas=3')
  await exec(page, 'kubectl get deployment web')
  await expect(caption(page)).toContainText('read Deployment web')
  await caption(page).getByRole('button', { name: 'How?' }).click()
  await expect(caption(page).getByRole('button', { name: /show all steps/ })).toBeVisible()
})

test('a pod’s name in the terminal outlines and selects it', async ({ page }) => {
  await visit(page, { query: '&workers=1' })
  await exec(page, 'kubectl run solo --image=nginx; sleep 20')
  const rows = await openTerminal(page)
  await exec(page, 'clear; echo solo')
  const row = rows.locator('> div').filter({ hasText: /^solo\s*$/ })
  await expect(outlinedPods(page)).toHaveCount(0)
  const { x, y, height } = (await row.boundingBox()) ?? { x: 0, y: 0, height: 0 }
  await page.mouse.move(x + 12, y + height / 2, { steps: 3 })
  await expect(outlinedPods(page)).toHaveCount(1)
  await page.mouse.click(x + 12, y + height / 2)
  await expect(pods(page, 'solo')).toHaveAttribute('data-selected')
  await page.mouse.move(x + 300, y + height / 2, { steps: 3 })
  await expect(outlinedPods(page)).toHaveCount(0)
})

test('a diagnosis does not show where a command has failed', { tag: '@always' }, async ({ page }) => {
  await page.goto('?lesson=container-does-not-start&seed=1')
  await expect(page.locator('.lesson')).toHaveAttribute('data-ready', 'true', { timeout: 90_000 })
  await page.getByRole('button', { name: 'Show the diagram' }).click()
  await page.evaluate(() => window.wheelhouse.show('diagram'))
  await page.evaluate(() => window.wheelhouse.setSpeed(10))
  await exec(page, 'kubectl run probe --image=nginx; sleep 20')
  await expect(pods(page, 'probe')).toHaveCount(1)
  // The wait gives a caption the time to appear.
  expect(await exec(page, 'kubectl logs probe --previous || sleep 30')).toBe(0)
  expect(await page.content()).not.toMatch(/caption-command|passed the request on|Get logs/)
  await expect(arrows(page)).toHaveCount(0)
  await expect(outlinedPods(page)).toHaveCount(0)
})
