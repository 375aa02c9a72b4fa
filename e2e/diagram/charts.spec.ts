import { violationsOf } from '../axe.ts'
import { showView } from '../views/views.ts'
import { exec, expect, test, visit } from '../visit.ts'

test('a rollout ends in a result, which What if repeats with a probe', async ({ page }) => {
  await visit(page)
  await page.evaluate(() => window.wheelhouse.setSpeed(30))
  await exec(
    page,
    'kubectl create deployment shop --image=example/shop:1 --replicas=2; kubectl expose deployment shop --port=8080; sleep 10',
  )
  await page.evaluate(() => window.wheelhouse.chaos({ type: 'traffic', target: 'service/default/shop', perSecond: 4 }))
  await exec(page, 'sleep 10')
  await exec(page, 'kubectl set image deployment/shop shop=example/shop:2; sleep 25')
  await page.evaluate(() => window.wheelhouse.pause())
  const view = await showView(page, 'charts:shop')
  const chart = view.locator('.chart').getByRole('img')
  await expect(chart).toHaveAccessibleName(/After “set image”.*\d+ requests failed in \d+ s/)
  const failed = /(\d+) requests failed/.exec((await chart.getAttribute('aria-label')) ?? '')?.[1]

  await test.step('the copies give the user’s number, and a verdict', async () => {
    await view.getByRole('button', { name: 'What if…' }).click()
    const dialog = page.getByRole('dialog')
    await expect(dialog.getByRole('status')).toContainText('Failed requests: lower than yours with “set”', {
      timeout: 90_000,
    })
    const range = (await dialog.getByRole('row', { name: /yours/ }).getByRole('cell').first().innerText()).split(' – ')
    expect(Number(failed)).toBeGreaterThanOrEqual(Number(range[0]))
    expect(Number(failed)).toBeLessThanOrEqual(Number(range.at(-1)))
    expect(await violationsOf(page)).toEqual([])
    await dialog.getByRole('button', { name: 'Use', exact: true }).click()
    await expect(page.locator('.monaco-editor').getByText('readinessProbe')).toBeVisible()
  })

  await test.step('the editor offers it on the value under the cursor', async () => {
    await page.keyboard.press('Escape')
    await page.locator('.monaco-editor').getByText('image', { exact: true }).click()
    await page.locator('.editor-what-if').click()
    await expect(page.getByRole('dialog').getByRole('columnheader').first()).toHaveText('image')
    await page.keyboard.press('Escape')
  })

  await test.step('the chart’s cursor goes from mark to mark', async () => {
    const cursor = view.getByRole('slider', { name: 'Time shown' })
    await cursor.press('PageDown')
    await expect(cursor).toHaveAttribute('aria-valuetext', /At \d+:\d\d: (set image|\d+ failed)/)
  })
})
