import { showView } from '../views/views.ts'
import { actionBar, exec, expect, test, visit } from '../visit.ts'

test('the path of generated traffic can be changed, and survives a rate change', async ({ page }) => {
  await visit(page)
  await exec(
    page,
    'kubectl run shop --image=example/shop:1 --port=8080 --expose; kubectl wait pod/shop --for=condition=Ready; sleep 3',
  )
  const view = await showView(page, 'service:shop')
  await actionBar(page).getByRole('button', { name: 'Send traffic', exact: true }).click()
  await expect(view).toContainText(/[1-9]\d* succeeded.*0 failed/)
  const choose = async (item: string): Promise<void> => {
    await view.locator('button.traffic-title').first().click()
    await page.getByRole('menu').getByText(item, { exact: true }).click()
  }
  const path = page.getByRole('dialog').getByLabel('Path')
  await choose('Change host and path…')
  await path.fill('/missing')
  await page.keyboard.press('Enter')
  await view.locator('.traffic-failed').click()
  await expect(view).toContainText('http://shop:8080/missing: HTTP 404')

  await view.getByRole('slider', { name: 'Load' }).fill('7')
  await expect(view).toContainText('20/s')
  await choose('Change host and path…')
  await expect(path).toHaveValue('/missing')
})
