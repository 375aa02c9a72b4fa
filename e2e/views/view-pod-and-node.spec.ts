import { violationsOf } from '../axe.ts'
import { drawn } from '../drawn.ts'
import { actionBar, diagram, exec, expect, pods, test, visit } from '../visit.ts'
import { advance, expectViewToFit, showView } from './views.ts'

const site = `kubectl apply -f - <<'END'
apiVersion: v1
kind: Pod
metadata: {name: site}
spec:
  volumes: [{name: files, emptyDir: {}}]
  initContainers: [{name: prepare, image: busybox, command: ["true"]}]
  containers:
  - {name: server, image: nginx, volumeMounts: [{name: files, mountPath: /data}], readinessProbe: {httpGet: {port: 80}}}
  - {name: tailer, image: busybox, command: [sleep, "9999"]}
END
kubectl wait pod/site --for=condition=Ready --timeout=2m`

test('the pod view shows what is inside, why it restarted, and how it stopped', async ({ page, troubles: _ }) => {
  await visit(page)
  await exec(page, site)
  const view = await showView(page, 'pod:site')
  await expectViewToFit(page, [/prepare/, /server/, /tailer/, /\/data/, /Readiness passed/, /10\.244\./])

  await actionBar(page).getByRole('button', { name: 'More actions', exact: true }).click()
  await page.getByRole('menuitem', { name: 'Crash tailer' }).click()
  await expect(view).toContainText('tailer exited with code 137 (SIGKILL). It was restarted in the same pod.')
  await actionBar(page).getByRole('button', { name: 'Delete', exact: true }).click()
  await expect(view.getByRole('region', { name: 'Time line' })).toContainText(/SIGTERM.*SIGKILL/)
  await advance(page, 40)
  await expect(view).toContainText('deleted. tailer did not exit within the grace period')
})

test('the node view shows the chain of a container start, and what isolates a pod', async ({ page, troubles: _ }) => {
  await visit(page)
  await exec(page, `kubectl run shop --image=example/store:1 --overrides='{"spec":{"nodeName":"worker-1"}}'`)
  await expect(pods(page, 'shop')).toHaveAccessibleName(/stand-in/)
  await diagram(page).locator(drawn.component('worker-1/containerd')).dblclick()
  const view = page.locator('[data-view="node:worker-1"]')
  await expect(view.locator(drawn.node.runtimeName)).toHaveText([
    'Static pods',
    'kubelet',
    'containerd',
    'shim',
    'runc',
  ])
  await expectViewToFit(page, [/Node heartbeat \d+\ss ago/, /kube-proxy/, /iptables rules/, /pause shop/])

  await view.getByRole('button', { name: 'pause shop' }).click()
  await expect(view.getByRole('combobox', { name: 'Pod or container' })).toHaveValue('default/shop')
  await expect(view.getByRole('row', { name: /^Network/ }).getByRole('cell')).toHaveText(['pod', 'pod'])
  await expect(view.getByRole('row', { name: /^Mounts/ }).getByRole('cell')).toHaveText(['own', 'own'])
  await expect(view).toContainText('kubepods-besteffort')
  expect(await violationsOf(page)).toEqual([])
  await view.getByRole('button', { name: 'Close' }).click()

  // containerd is still selected. A click on the background returns the bar to the node.
  await view.locator('.view-stage').click({ position: { x: 2, y: 2 } })
  await actionBar(page).getByRole('button', { name: 'More actions', exact: true }).click()
  await page.getByRole('menuitem', { name: 'Stop kubelet' }).click()
  await expect(view.locator(drawn.node.kubelet)).toContainText('Stopped')
  await advance(page, 65)
  await expect(view).toContainText(/Node unreachable.*Eviction of its pods starts in \d+\ss/)
})
