import { drawn } from '../drawn.ts'
import { exec, expect, openSessions, openTerminal, test, visit } from '../visit.ts'

test('minikube start offers its own cluster, and the earlier run is kept', { tag: '@always' }, async ({ page }) => {
  await visit(page)
  await exec(page, 'echo hello > name; echo FROM nginx | docker build -t own:1 -; minikube start --nodes 2')
  await page.getByRole('button', { name: 'New minikube cluster' }).click()
  await page.getByRole('button', { name: 'Start cluster' }).click()
  await expect(page.locator(`${drawn.diagram.controlPlane} ${drawn.machineButton()}`)).toHaveAccessibleName(
    /minikube.*Ready/,
  )
  await expect(page.getByRole('button', { name: /minikube-m02\. Ready/ })).toBeVisible({ timeout: 60_000 })
  await expect(page.locator(`${drawn.diagram.controlPlane} ${drawn.component('containerd')}`)).toHaveAccessibleName(
    /Docker/,
  )
  await exec(
    page,
    `minikube image load own:1 && kubectl run $(cat name) --image=own:1 --overrides='{"spec":{"nodeName":"minikube"}}'`,
  )
  await expect(page.locator(`${drawn.diagram.controlPlane} ${drawn.diagram.podArea}`)).toContainText('hello')
  await openSessions(page)
  await expect(page.getByRole('dialog').getByRole('listitem')).toHaveText([/^hello, name/, /^name/])
})

test('the offer floats while the terminal is maximized', async ({ page }) => {
  await visit(page, { speed: 1 })
  await openTerminal(page)
  await page.getByRole('button', { name: 'Maximize the terminal' }).click()
  await exec(page, 'kind create cluster')
  await page.locator('.is-floating').getByRole('button', { name: 'New kind cluster' }).click({ trial: true })
})
