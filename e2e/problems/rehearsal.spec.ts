import { drawn } from '../drawn.ts'
import { showView } from '../views/views.ts'
import { clusterIsUp, exec, expect, startNewCluster, test, visit } from '../visit.ts'

test('a rehearsal finds a budget that blocks the drain, and can be watched without losing the run', {
  tag: '@always',
}, async ({ page }) => {
  test.slow()
  await visit(page)
  await exec(
    page,
    `kubectl create deployment queue --image=example.com/queue:1 --port=80 --replicas=2; kubectl expose deployment queue
kubectl create pdb keep-all --selector=app=queue --min-available=2; kubectl rollout status deployment/queue`,
  )
  await showView(page, 'app')
  const panel = page.getByRole('region', { name: 'Rehearsal' })
  const button = (name: string) => panel.getByRole('button', { name, exact: true })
  await button('Rehearse').press('Enter')
  await expect(panel.getByRole('progressbar')).toBeVisible()
  await expect(button('Cancel')).toBeFocused()
  await page.keyboard.press('Enter')
  await expect(panel.getByRole('progressbar')).toBeHidden()

  await page.keyboard.press('Enter')
  await expect(panel.getByRole('listitem')).toHaveCount(3, { timeout: 120_000 })
  await expect(panel).toContainText(/Stuck.*keep-all allows no eviction/)
  await expect(panel).toContainText('Stand-ins ran in place of queue:1')

  await button('Watch: Drain').click()
  await expect(page.locator('[data-view^="node:worker-"] .view-stage')).toBeVisible({ timeout: 60_000 })
  await showView(page, 'app')
  await expect(panel).toContainText('You are watching a rehearsal.')
  await page.reload()
  await expect(panel).toContainText('You are watching a rehearsal.', { timeout: 90_000 })
  await expect(panel.getByRole('listitem')).toHaveCount(3)
  await button('Back to your cluster').click()
  await expect(button('Rehearse again')).toBeVisible({ timeout: 60_000 })
  expect(await exec(page, '! kubectl get nodes | grep SchedulingDisabled')).toBe(0)

  await exec(page, 'kubectl delete pdb keep-all')
  await expect(panel).toContainText('The application has changed since these results.')
  await expect(button('Watch: Drain')).toBeHidden()

  await startNewCluster(page)
  await expect(panel).toBeHidden()
  await clusterIsUp(page)
  await exec(page, 'kubectl create deployment web --image=nginx')
  await showView(page, 'app')
  await expect(button('Rehearse')).toBeVisible()
  await expect(panel.getByRole('listitem')).toHaveCount(0)
})

test('Watch plays the failed requests at Auto speed, and stops after them @soak', async ({ page }) => {
  test.slow()
  await visit(page)
  await exec(
    page,
    `kubectl create deployment web --image=example.com/web:1 --port=80; kubectl expose deployment web
kubectl patch deployment web -p '{"spec":{"strategy":{"type":"Recreate","rollingUpdate":null}}}'; kubectl rollout status deployment/web`,
  )
  await showView(page, 'app')
  const panel = page.getByRole('region', { name: 'Rehearsal' })
  await panel.getByRole('button', { name: 'Rehearse', exact: true }).click()
  await expect(panel.getByRole('listitem')).toHaveCount(3, { timeout: 120_000 })
  await expect(panel.getByRole('listitem').first()).toContainText(/\d+ of \d+ requests failed/)
  await page.evaluate(() => window.wheelhouse.setSpeed('story'))
  await panel.getByRole('button', { name: 'Watch: Update' }).click()
  const view = page.locator('[data-view="service:default/web"]')
  await expect(view).toContainText(/[1-9]\d* failed/, { timeout: 60_000 })
  await expect(page.getByRole('button', { name: /^Play\b/ }).first()).toBeVisible({ timeout: 60_000 })
})

test('the widget offers no rehearsal', async ({ page }) => {
  await page.goto('embed/?seed=1&speed=10&view=app:kube-system')
  await expect(page.locator(drawn.app.card).first()).toBeVisible({ timeout: 60_000 })
  await expect(page.locator('.map-side')).toContainText('Problems')
  await expect(page.locator('.rehearsal')).toHaveCount(0)
})
