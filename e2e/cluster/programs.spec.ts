import { readFileSync } from 'node:fs'
import { exec, expect, openExample, openSessions, replaceText, test, visit } from '../visit.ts'

const example = readFileSync('public/manifests/server.js', 'utf8')

test('a server is deployed and used, and its error leads to the line', { tag: '@always' }, async ({ page }) => {
  const button = (name: string) => page.getByRole('button', { name, exact: true })
  const bar = page.locator('.deploy-bar')
  const site = page.frameLocator('.browser iframe')
  await visit(page)
  await openExample(page, 'A server of your own')
  await button('Deploy').click()
  await expect(page.locator('.xterm-rows')).toContainText('deployment.apps/server created')
  await expect(bar).toContainText('Running')

  await exec(page, 'sleep 2; minikube service server')
  await site.getByRole('button', { name: 'Dogs: 0' }).click()
  await expect(site.getByRole('button', { name: 'Dogs: 1' })).toBeVisible()
  await expect(page.locator('.browser iframe')).not.toHaveAttribute('sandbox', /allow-scripts/)

  await replaceText(page, example.replace('express()', 'expres()'))
  await expect(bar).toContainText('Changes not deployed')
  await button('Deploy').click()
  await expect(bar).toContainText(/server\.js:6 ReferenceError: .*expres/)
  await expect(page.locator('.deploy-error-line')).toBeVisible()

  await button('Logs').click()
  const frame = page.locator('.xterm-rows > div', { hasText: '/app/server.js:6' }).last()
  await expect(async () => {
    const text = (await frame.textContent()) ?? ''
    const { x = 0, y = 0, width = 0 } = (await frame.locator('span').first().boundingBox()) ?? {}
    await page.mouse.click(x + (width * text.indexOf('server.js')) / text.length, y + 5, { delay: 50 })
    await expect(page.locator('.active-line-number')).toHaveText('6', { timeout: 1000 })
  }).toPass({ timeout: 15_000 })

  // The broken version never became ready, so the first pod still has its vote.
  await button('Open in Browser').click()
  await site.getByRole('button', { name: 'Dogs: 1' }).click()
  await expect(site.getByRole('button', { name: 'Dogs: 2' })).toBeVisible()

  // A page that is opened during the rollout ends on the new version.
  await replaceText(page, example.replace('Dogs', 'Owls'))
  await expect(bar).toContainText('Changes not deployed')
  await button('Deploy').click()
  await expect(bar).not.toContainText('Changes not deployed')
  await button('Open in Browser').click()
  await expect(site.getByRole('button', { name: 'Owls: 0' })).toBeVisible()
})

const startServers = (replicas: number) =>
  `kubectl create deployment many --replicas=${replicas} --image=node:24-alpine -- node -e 'require("http").createServer((_, response) => response.end("ok")).listen(80, () => console.log("up"))' && kubectl rollout status deployment/many >/dev/null`

test('150 processes run with Compare open', { tag: '@soak' }, async ({ page }) => {
  test.setTimeout(300_000)
  page.setDefaultTimeout(30_000)
  await visit(page, { speed: 100 })
  expect(await exec(page, startServers(150))).toBe(0)
  await page.evaluate(() => window.wheelhouse.setSpeed(1))
  await page.evaluate(() => window.wheelhouse.show('workload:many'))
  await exec(page, 'kubectl scale deployment many --replicas=151')
  await page.locator('.view-pane').getByRole('button', { name: 'Compare' }).click()
  await page.getByRole('menuitem', { name: /^Redo my last action/ }).click()
  await expect(page.getByRole('region', { name: /^Branch B/ })).toContainText('150 of 150 ready', { timeout: 120_000 })
  await page.evaluate(() => window.wheelhouse.setSpeed(10))
  await page.evaluate(() => window.wheelhouse.play())
  await expect(page.getByRole('region', { name: /^Branch A/ })).toContainText('151 of 151 ready', { timeout: 60_000 })
  expect(await exec(page, 'test $(kubectl logs -l app=many | grep -cx up) = 150')).toBe(0)
  expect(await exec(page, 'kubectl exec deployment/many -- wget -qO- localhost | grep ok')).toBe(0)
})

test('the page says that a checkpoint has reset a program', { tag: '@soak' }, async ({ page }) => {
  await visit(page)
  await exec(page, `${startServers(2)}; sleep 6`)
  await openSessions(page)
  const download = page.waitForEvent('download')
  await page.getByRole('button', { name: 'Save as a file', exact: true }).click()
  const session = JSON.parse(readFileSync(await (await download).path(), 'utf8'))
  session.recording.checkpoint.replayCost = 10_000_000
  await page
    .getByRole('dialog')
    .locator('input[type=file]')
    .setInputFiles({ name: 'long.json', mimeType: 'application/json', buffer: Buffer.from(JSON.stringify(session)) })
  await expect(page.locator('.no-effect-notice')).toContainText(/variables.*many-.*node -e/, { timeout: 40_000 })
  await expect(page.locator('.session-notice')).toContainText('restored from a checkpoint')
})
