import { readFileSync } from 'node:fs'
import { violationsOf } from '../axe.ts'
import { drawn } from '../drawn.ts'
import { showView } from '../views/views.ts'
import { apply, expect, replaceText, results, test, visit } from '../visit.ts'

const manifest = readFileSync('e2e/fixtures/another-cluster.yaml', 'utf8')

test('a manifest for another cluster names its problems, and substitutes solve them', async ({ page }) => {
  await visit(page)
  await replaceText(page, manifest)
  await apply(page)
  await expect(results(page).getByRole('listitem').first()).toContainText('ServiceMonitor/invoice-api')
  const outcome = page.getByRole('region', { name: 'Outcome' })
  await expect(outcome).toContainText('8 objects created, 1 rejected. 4 problems.')

  await outcome.getByRole('button', { name: 'Show problems' }).click()
  const problems = page.getByRole('region', { name: /^Problems/ })
  await problems.getByRole('button', { name: /There is no StorageClass gp3/ }).click()
  await expect(problems).toContainText('The Service invoice-db has no endpoint.')
  const line = manifest.split('\n').findIndex((text) => text.includes('storageClassName')) + 1
  await problems.getByRole('button', { name: new RegExp(`^Line ${line} of`) }).click()
  await expect(page.getByText(`Ln ${line}, Col 1`)).toBeVisible()
  expect(await violationsOf(page)).toEqual([])

  const workload = await showView(page, 'workload:billing/invoice-db')
  await expect(workload).toContainText('There is no StorageClass gp3.')
  await workload.getByRole('button', { name: 'Show problems' }).click()
  await problems.getByRole('button', { name: 'Add all 4 substitutes' }).click()
  await expect(outcome).toHaveText('All 3 workloads are ready.', { timeout: 90_000 })
  await expect(problems).toContainText('No problem was found.')
})

test('a troubleshooting lesson shows no problem, even when its diagram is revealed', { tag: '@always' }, async ({
  page,
}) => {
  await page.goto('?lesson=missing-configuration&seed=1')
  await expect(page.getByRole('button', { name: 'Check', exact: true })).toBeEnabled({ timeout: 60_000 })
  await page
    .getByRole('button', { name: /diagram/i })
    .first()
    .click()
  const map = await showView(page, 'app')
  await expect(map.locator(`${drawn.app.card}[data-tooltip*="0 of 1 ready"]`)).toBeVisible()
  await expect(map.getByRole('region', { name: /^Problems/ })).toHaveCount(0)
  await expect(map.locator(drawn.app.problemNumber)).toHaveCount(0)
})

test('files that are dropped together are applied together, the namespace first', async ({ page }) => {
  await visit(page)
  const [namespace = '', ...rest] = manifest.split('---\n').slice(0, 4)
  const files = {
    'api.yaml': rest.join('---\n'),
    'ns.yaml': namespace,
    'typo.yaml': 'apiVersion: v1\nkind: Servce\nmetadata: {name: a}',
  }
  const dataTransfer = await page.evaluateHandle((texts) => {
    const data = new DataTransfer()
    for (const [name, text] of Object.entries(texts)) data.items.add(new File([text], name))
    return data
  }, files)
  await page.locator('.editor').dispatchEvent('drop', { dataTransfer })
  await page.getByRole('button', { name: 'Apply all 3' }).click()
  await page.getByRole('region', { name: 'Outcome' }).getByRole('button', { name: 'Show problems' }).click()
  await expect(page.locator(`${drawn.app.card}[data-tooltip*="6 of 6 ready"]`)).toBeVisible({ timeout: 60_000 })
  const problems = page.getByRole('region', { name: 'Problems (1)' })
  await expect(problems.getByRole('button', { name: 'Line 2 of typo.yaml' })).toBeVisible()
})

test('a description of the cluster sets up nodes, limits substitutes and accepts a finding @soak', async ({ page }) => {
  const description = `apiVersion: wheelhouse/v1
kind: ClusterDescription
nodePools: [{name: general, count: 3, zones: [a, b, c]}]
storageClasses: [gp2]
secrets: [db-credentials]
ingressClasses: [alb]
accept: [{cause: missing-definition, reason: Monitoring comes later}]
---
`
  await visit(page)
  await replaceText(page, description + manifest)
  await apply(page)
  await page.getByRole('region', { name: 'Outcome' }).getByRole('button', { name: 'Show problems' }).click()
  await expect(page.getByRole('region', { name: 'Not checked (2)' })).toContainText('db-credentials')
  await expect(page.getByRole('region', { name: 'Problems (1)' })).toContainText('does not list gp3')
  await page.getByText('Accepted (1)').click()
  await expect(page.getByText('Monitoring comes later', { exact: true }).and(page.locator('q'))).toBeVisible()
  await page.getByText(/^Coverage: /).click()
  expect(await violationsOf(page)).toEqual([])
  await page.getByRole('button', { name: 'Replace the workers with them' }).click()
  await expect(page.getByText(/^The node pools of/)).toBeHidden({ timeout: 60_000 })
  await page.getByRole('button', { name: 'Describe my cluster' }).click()
  await expect(page.locator('.editor')).toContainText(/\[gp2,\sgp3\]/)
})
