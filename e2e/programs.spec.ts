import { readFileSync } from 'node:fs'
import { exec, expect, openExample, replaceText, test, visit } from './visit.ts'

const example = readFileSync('public/manifests/server.js', 'utf8')

test('a server is deployed and used, and its error leads to the line', async ({ page, troubles: _ }) => {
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
  await button('Deploy').click()
  await expect(bar).not.toContainText('Changes not deployed')
  await button('Open in Browser').click()
  await expect(site.getByRole('button', { name: 'Owls: 0' })).toBeVisible()
})
