// Every request to another origin is answered by a route, so nothing leaves the browser.
import type { Page } from '@playwright/test'
import { exec, expect, linkOf, openTerminal, pods, test, visit } from './visit.ts'

const source = 'https://raw.githubusercontent.com/kubernetes/website/main/content/en/examples/new'

async function mockInternet(page: Page): Promise<string[]> {
  const requests: string[] = []
  await page.context().route(/^https:/, (route) => {
    const url = route.request().url()
    const name = /\/new\/(\w+)\.yaml$/.exec(url)?.[1]
    requests.push(url)
    if (!name) return route.abort()
    const body = `{apiVersion: v1, kind: Pod, metadata: {name: ${name}}, spec: {containers: [{name: a, image: nginx}]}}`
    return route.fulfill({ body, headers: { 'access-control-allow-origin': '*' } })
  })
  return requests
}

test('a real file is downloaded only with consent, and a link replays it offline', async ({ page }) => {
  const requests = await mockInternet(page)
  await visit(page)
  const rows = await openTerminal(page)
  const dialog = page.getByRole('dialog', { name: 'Download a real file?' })
  const apply = (name: string) => exec(page, `kubectl apply -f https://k8s.io/examples/new/${name}.yaml`)

  const denied = apply('first')
  await expect(dialog).toContainText(`${source}/first.yaml`)
  // A key that was meant for the terminal denies.
  await page.keyboard.press('Enter')
  expect(await denied).toBe(1)
  await expect(rows).toContainText('outside this simulation')
  expect(requests).toEqual([])

  const allowed = apply('first')
  await dialog.getByRole('button', { name: 'Allow this site' }).click()
  expect([await allowed, await apply('second')]).toEqual([0, 0])
  await expect(pods(page, 'second')).toHaveCount(1)

  const blocked = exec(page, 'clear; curl https://files.example.dev/a')
  await dialog.getByRole('button', { name: 'Allow once' }).click()
  await blocked
  await expect(rows).toContainText('CORS')
  expect(requests.splice(0)).toEqual([`${source}/first.yaml`, `${source}/second.yaml`, 'https://files.example.dev/a'])

  const link = await linkOf(page)
  await page.goto('about:blank')
  await page.goto(link)
  await expect(pods(page, 'second')).toHaveCount(1, { timeout: 60_000 })
  // The link brings the files, but not the consent.
  apply('third').catch(() => undefined)
  await expect(dialog).toContainText('third.yaml')
  expect(requests).toEqual([])
})
