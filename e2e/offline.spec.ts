import { apply, clusterIsUp, editor, expect, openExample, pods, test, visit } from './visit.ts'

test.use({ serviceWorkers: 'allow' })

test('after the first visit everything works without a network', async ({ page, context, troubles: _ }) => {
  // Files are kept little by little, so as not to disturb.
  test.setTimeout(360_000)
  await visit(page)
  // The service worker slows down while the diagram is busy.
  await page.evaluate(() => window.wheelhouse.pause())
  const state = () => page.evaluate(async () => (await navigator.serviceWorker.getRegistration())?.active?.state)
  await expect.poll(state, { timeout: 240_000 }).toBe('activated')
  await context.setOffline(true)
  await page.reload()
  await clusterIsUp(page)
  // At Auto speed, the first walkthrough would wait for Next.
  await page.evaluate(() => window.wheelhouse.setSpeed(10))
  await openExample(page, 'Hello, web')
  await editor(page)
  await apply(page)
  await expect(pods(page, 'hello-web-')).toHaveCount(3, { timeout: 60_000 })
  await page.getByRole('button', { name: 'Share this run' }).click()
  await expect(page.getByRole('img', { name: 'QR code of this run' })).toBeVisible()
})
