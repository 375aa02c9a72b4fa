import { apply, clusterIsUp, editor, exec, expect, openExample, pods, test, visit } from '../visit.ts'

test('a cluster that crashes is noticed, said so and brought back with all that was done', {
  tag: '@isolated',
}, async ({ page }) => {
  await visit(page)
  await openExample(page, 'Hello, web')
  await editor(page)
  await page.keyboard.press('ControlOrMeta+Home')
  await page.keyboard.type('# still here\n')
  await apply(page)
  await expect(pods(page, 'hello-web-')).toHaveCount(3)
  const cluster = page.workers().find((worker) => worker.url().includes('cluster'))
  // eval is forbidden in the page, but not for the test driver.
  void cluster?.evaluate('setTimeout(() => { throw new Error("a bug in the cluster") })').catch(() => undefined)
  await expect(page.locator('.recovery')).toContainText('Restarting', { timeout: 5000 })
  // The last picture stays meanwhile.
  expect(await pods(page, 'hello-web-').count()).toBe(3)
  await expect(page.getByText('The cluster was restored')).toBeVisible({ timeout: 40_000 })
  await clusterIsUp(page)
  await expect(pods(page, 'hello-web-')).toHaveCount(3)
  await expect(page.locator('.editor-host')).toContainText('# still here')
})

test('code that fails to load on demand is requested again after the cluster is restored', {
  tag: '@isolated',
}, async ({ page }) => {
  await visit(page)
  await page.route(/\/job-.*\.js$/, (route) => route.abort())
  await openExample(page, 'A Job')
  await apply(page)
  await expect(page.locator('.recovery')).toContainText('Restarting', { timeout: 20_000 })
  await page.unroute(/\/job-.*\.js$/)
  await expect(page.getByText('The cluster was restored')).toBeVisible({ timeout: 40_000 })
  await expect(pods(page, 'count-stars-', 'Completed')).toHaveCount(6, { timeout: 40_000 })
})

test('a program that stalls the worker is stopped, and the run is kept', { tag: '@isolated' }, async ({ page }) => {
  await visit(page)
  // The limits leave no known way to stall, so the worker hangs as it enters a program.
  await page
    .workers()
    .find((worker) => worker.url().includes('cluster'))
    ?.evaluate(
      '{ const post = postMessage; self.postMessage = (...args) => { post(...args); while (args[0].program); }; 0 }',
    )
  await exec(page, 'kubectl run stalls --image=node:24-alpine -- node -p 1')
  await expect(page.locator('.no-effect-notice')).toContainText('stalled the simulation', { timeout: 120_000 })
  expect(await exec(page, 'sleep 2; kubectl logs stalls | grep "was stopped"')).toBe(0)
})

test('where the policy forbids WebAssembly, the page says so and keeps the run', {
  tag: ['@soak', '@isolated'],
}, async ({ page }) => {
  await page.route(/cluster\.worker/, async (route) => {
    const headers = { 'content-type': 'text/javascript', 'content-security-policy': "script-src 'self'" }
    await route.fulfill({ response: await route.fetch(), headers })
  })
  await visit(page)
  await exec(page, 'kubectl run js --image=node:24-alpine -- node -p 1')
  await expect(page.locator('.recovery')).toContainText(/need WebAssembly.*kubectl run js/, { timeout: 60_000 })
})
