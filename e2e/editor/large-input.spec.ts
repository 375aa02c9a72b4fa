import type { Page } from '@playwright/test'
import { alertRuleCrd, monitoringStack } from '../../cli/testing/monitoring-stack.ts'
import { apply, exec, expect, listResults, pods, results, test, visit } from '../visit.ts'

async function openFile(page: Page, name: string, text: string): Promise<void> {
  const dataTransfer = await page.evaluateHandle(
    (file) => {
      const data = new DataTransfer()
      data.items.add(new File([file.text], file.name))
      return data
    },
    { name, text },
  )
  await page.locator('.editor-code').dispatchEvent('drop', { dataTransfer })
}

test('a file of the size and kind of a rendered monitoring chart is applied @soak', async ({ page }) => {
  const text = monitoringStack(660_000)
  expect(text.length).toBeGreaterThan(640_000)
  expect(text.split(/["']/).length).toBeGreaterThan(56_000)
  await visit(page)
  expect(await exec(page, `echo '${alertRuleCrd}' | kubectl apply -f - && sleep 2`)).toBe(0)
  await openFile(page, 'stack.yaml', text)
  await expect(page.getByRole('button', { name: 'stack.yaml', exact: true })).toBeVisible()
  await apply(page)
  await listResults(page)
  await expect(results(page)).toContainText('last')
  const count = text.split('kind: AlertRule\nmetadata').length - 1
  expect(await exec(page, `test $(kubectl get alertrules -o name | wc -l) = ${count}`)).toBe(0)
  expect(await exec(page, `test $(kubectl get configmaps -l dashboard -o name | wc -l) = ${count}`)).toBe(0)
  await expect(pods(page, 'dashboards')).toHaveCount(1)
})

test('a file opens in the editor without waiting for a larger one that was chosen with it @soak', async ({ page }) => {
  await visit(page)
  // The worker never confirms the upload.
  await page.evaluate(() => {
    MessagePort.prototype.postMessage = new Proxy(Reflect.get(MessagePort.prototype, 'postMessage'), {
      // React's scheduler also uses a port.
      apply: (post, port, args) => (args[0]?.path ? undefined : Reflect.apply(post, port, args)),
    })
  })
  await page.getByRole('button', { name: 'Files', exact: true }).click()
  await page.locator('.file-tree').getByRole('button', { name: 'More' }).click()
  const chooser = page.waitForEvent('filechooser')
  await page.getByRole('menuitem', { name: 'Open file…' }).click()
  const file = (name: string, text: string) => ({ name, mimeType: 'text/yaml', buffer: Buffer.from(text) })
  await (await chooser).setFiles([file('crds.yaml', `# ${'x'.repeat(5_000_000)}`), file('rule.yaml', alertRuleCrd)])
  await expect(page.getByRole('button', { name: 'rule.yaml', exact: true })).toBeVisible()
})

test('a file that is too large for the editor goes to the terminal', async ({ page }) => {
  await visit(page, { speed: 1 })
  await openFile(page, 'crds.yaml', `# ${'x'.repeat(5_000_000)}\n${alertRuleCrd}`)
  await expect(page.locator('.editor-notice').getByText("crds.yaml exceeds the editor's limit of 1 MB")).toBeVisible()
  expect(await exec(page, 'kubectl apply -f crds.yaml && kubectl get crd | grep alertrules')).toBe(0)
})
