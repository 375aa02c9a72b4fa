import { drawn } from '../drawn.ts'
import { goToStep, openSteps } from '../stories/story-steps.ts'
import { actionBar, chooseFromPalette, diagram, exec, expect, test, visit } from '../visit.ts'
import { advance, expectViewToFit, showView } from './views.ts'

const expose = `kubectl expose deployment shop --port 80 --target-port 8080; kubectl rollout status deployment/shop; sleep 3`

test('a rollout without a probe drops requests, and Compare shows one with a probe beside it', {
  tag: '@always',
}, async ({ page }) => {
  await page.goto('?seed=1&view=workload:shop')
  const view = page.locator('.view-pane')
  await expect(view).toContainText('There is no Workload shop at this moment')
  await page.evaluate(() => window.wheelhouse.setSpeed(10))
  await exec(page, 'kubectl create deployment shop --image=example/shop:1 --replicas=3')
  await expect(actionBar(page)).toContainText('Set image…')
  await exec(page, expose)
  await expect(view).toContainText('3 of 3 ready')
  await actionBar(page).getByRole('button', { name: 'Send traffic', exact: true }).click()
  await expect(view).toContainText(/[1-9]\d* succeeded.*0 failed/)

  await actionBar(page).getByRole('button', { name: 'Set image…', exact: true }).click()
  await page.getByLabel('Image of shop').fill('example/shop:2')
  await page.keyboard.press('Enter')
  await expect(actionBar(page)).toContainText('kubectl set image deployment/shop shop=example/shop:2')
  await expect(view).toContainText('revision 2')
  await advance(page, 20)
  await view.getByRole('button', { name: /\d+ failed/ }).click()
  await expect(view).toContainText('nothing there listened on the target port')
  await view.getByRole('button', { name: 'Go to this moment' }).click()
  await expect(view.locator(drawn.workload.pod, { hasText: 'Not listening' })).not.toHaveCount(0)
  await view.getByRole('button', { name: 'Close' }).click()
  await expectViewToFit(page, [/shop:1/, /shop:2/, /Not listening/, /3 endpoints/])

  await view.getByRole('button', { name: 'Compare' }).click()
  await page.getByRole('menuitem', { name: /^Redo my last action/ }).click()
  const [before, now] = [
    view.getByRole('region', { name: 'Branch A' }),
    view.getByRole('region', { name: /^Branch B/ }),
  ]
  await expect(before).toContainText('3 of 3 ready')
  const container = {
    name: 'shop',
    image: 'example/shop:2',
    readinessProbe: { httpGet: { path: '/healthz', port: 8080 } },
  }
  await exec(
    page,
    `kubectl patch deployment shop -p '${JSON.stringify({ spec: { template: { spec: { containers: [container] } } } })}'`,
  )
  await advance(page, 15)
  await expect(before).toContainText(/\d{2,} failed.*set image/s)
  await expect(now).toContainText(/succeeded\d failed.*patch deployment/s)
})

test('views open from the diagram, close with Escape, and reject an unknown name', async ({ page }) => {
  await visit(page)
  await exec(page, 'kubectl create deployment web --image=nginx --replicas=50; kubectl rollout status deployment/web')
  await diagram(page)
    .getByRole('button', { name: /^Deployment web/ })
    .dblclick()
  await expectViewToFit(page, [/50 of 50 ready/, /50 pods: Ready/])
  await page.keyboard.press('Escape')
  await expect(diagram(page)).toContainText('kube-apiserver')

  await expect(showView(page, 'workloads:web')).rejects.toThrow(/unknown view "workloads:web". Views: diagram, /)
  await page.goto('?seed=1&view=nothing')
  await expect(page.getByRole('alert')).toContainText(/no view named “nothing”.*workload:NAME/)
})

test('the widget shows a focused view', async ({ page }) => {
  await page.goto('embed/?seed=1&speed=10&view=workload:kube-system/coredns')
  await expect(page.locator('.view-pane')).toContainText('2 of 2 ready', { timeout: 60_000 })
  await page.getByRole('button', { name: 'Scale up' }).click()
  await expect(page.locator('.view-pane')).toContainText('3 of 3 ready')
})

test('a rollout’s calls are on the diagram, and its result is in the workload view @soak', async ({ page }) => {
  await visit(page)
  await chooseFromPalette(page, 'Let stories switch views')
  await exec(page, 'kubectl create deployment web --image=nginx:1.28 --replicas=3; kubectl rollout status deploy/web')
  await exec(page, 'kubectl set image deployment/web nginx=nginx:1.29; kubectl rollout status deploy/web')
  await goToStep(page, 'The current ReplicaSet scales up')
  await expect(diagram(page).locator('.call-label')).toHaveText(/^Scale/)
  await goToStep(page, 'The rollout is complete')
  await expect(page.locator('[data-view="workload:web"] [data-spotlit]', { hasText: 'Deployment' })).toBeVisible()
  await (await openSteps(page)).first().click()
  await expect(diagram(page)).toContainText('kube-apiserver')
  await goToStep(page, 'The rollout is complete')
  await expectViewToFit(page, [/nginx:1\.28/, /nginx:1\.29/])
})
