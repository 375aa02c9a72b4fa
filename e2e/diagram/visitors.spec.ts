import { diagram, exec, expect, inspectNewService, setSpeed, test, visit } from '../visit.ts'

test('external visitors reach a Service, and notice when its backends are gone', async ({ page, troubles: _ }) => {
  await visit(page, { seed: 5 })
  await setSpeed(page, 10)
  const visitors = diagram(page).getByRole('button', { name: /^Clients/ })
  await expect(visitors).toContainText('No traffic')
  await inspectNewService(page)
  await page.getByRole('button', { name: 'Expose as NodePort' }).click()
  await page.getByRole('button', { name: 'Send traffic', exact: true }).click()
  await expect(visitors).toContainText(/\d+ served/)
  await exec(page, 'kubectl scale deployment web --replicas=0')
  await expect(visitors).toContainText(/\d+ of 20 failed/)

  await page.keyboard.press('Escape')
  await visitors.click()
  await page.getByRole('dialog').getByRole('button', { name: 'Stop traffic' }).click()
  await expect(visitors).toContainText('No traffic')
})
