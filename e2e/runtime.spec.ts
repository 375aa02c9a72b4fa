import { violationsOf } from './axe.ts'
import { diagram, exec, expect, pods, test, visit } from './visit.ts'

test('a runtime shows the chain of a container start, and what isolates a pod', async ({ page, troubles: _ }) => {
  await visit(page)
  await exec(page, `kubectl run shop --image=example/store:1 --overrides='{"spec":{"nodeName":"worker-1"}}'`)
  await expect(pods(page, 'shop')).toHaveAccessibleName(/stand-in/)
  await diagram(page).locator('[id="component:worker-1/containerd"]').click()
  const inspector = page.locator('.inspector')
  await expect(inspector.locator('.runtime-chain strong')).toHaveText([
    'kubelet',
    'containerd',
    'containerd-shim',
    'runc',
  ])
  await expect(inspector.getByRole('combobox', { name: 'Pod or container' })).toHaveValue('default/shop')
  await expect(inspector.getByRole('row', { name: /^Network/ }).getByRole('cell')).toHaveText(['pod', 'pod'])
  await expect(inspector.getByRole('row', { name: /^Mounts/ }).getByRole('cell')).toHaveText(['own', 'own'])
  await expect(inspector).toContainText('kubepods-besteffort')
  expect(await violationsOf(page)).toEqual([])
  await exec(page, 'ssh worker-1 systemctl stop kubelet')
  await expect(inspector.locator('.runtime-chain li').first()).toContainText('Not running')
})
