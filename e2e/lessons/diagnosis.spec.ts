import { drawn } from '../drawn.ts'
import { diagram, exec, expect, setSpeed, test } from '../visit.ts'

test('a diagnosis names a taint only where the learner asks kubectl or reads the YAML', { tag: '@always' }, async ({
  page,
}) => {
  const search = async (query: string) => {
    await page.locator('.lesson p').first().click()
    await page.keyboard.press('ControlOrMeta+k')
    await page.getByRole('dialog').getByRole('combobox').fill(query)
    // It is empty once the answers have loaded.
    await expect(page.locator('.palette-note')).toHaveText('')
  }
  // The markup includes tooltips and accessible names.
  const expectNoClue = async () =>
    expect((await page.content()).match(/.{0,80}(culprit|untolerated).{0,40}/gi)).toBeNull()
  await page.goto('?lesson=container-does-not-start&seed=1')
  await expect(page.locator('.lesson')).toHaveAttribute('data-ready', 'true', { timeout: 90_000 })
  await setSpeed(page, 10)
  // The terminal shows the command, so it does not spell the key.
  expect(
    await exec(
      page,
      'kubectl taint nodes --all cul""prit=yes:NoSchedule && kubectl run stuck --image=nginx && sleep 5',
    ),
  ).toBe(0)
  for (const query of ['Restore all', 'Show Trace', 'worker-1']) {
    await search(query)
    await expect(page.getByRole('option', { name: new RegExp(`^${query}`) })).toHaveCount(0)
    await page.keyboard.press('Escape')
  }

  await search('ImagePullBackOff')
  await expect(page.locator('.palette-result').first()).toContainText('ImagePullBackOff')
  await expect(page.getByRole('dialog')).not.toContainText(/stuck\b|culprit/)
  await page.keyboard.press('Escape')

  await page.getByRole('button', { name: 'Show the diagram' }).click()
  await page.evaluate(() => window.wheelhouse.show('diagram'))
  await expect(diagram(page).getByRole('button', { name: /stuck/ }).first()).toBeVisible()
  await expect(page.locator('.cluster-description')).toContainText('Pod stuck: Pending')
  await expectNoClue()
  await page.evaluate(() => window.wheelhouse.show('scheduler:stuck'))
  await expect(page.locator(drawn.scheduler.node).first()).toBeVisible()
  await expectNoClue()
  await search('taint worker-1')
  await expectNoClue()
  await page.keyboard.press('Escape')

  await search('Node worker-1')
  await page.getByRole('option', { name: /^worker-1\s*Node$/ }).click()
  await page.getByRole('button', { name: 'Details', exact: true }).click()
  const inspector = page.locator('.inspector')
  await expect(inspector.getByRole('tab')).toHaveText(['Summary', 'YAML', 'Events'])
  await expect(inspector.getByRole('button', { name: 'Why?' })).toHaveCount(0)
  await expectNoClue()
  await inspector.getByRole('tab', { name: 'YAML' }).click()
  await expect(inspector).toContainText('culprit')
})
