import {
  chooseFromPalette,
  chooseMenuItem,
  diagram,
  exec,
  expect,
  linkOf,
  openPanel,
  pods,
  setSpeed,
  test,
  visit,
} from '../visit.ts'
import { expectSlide } from './talk.ts'

test('a presenter drives the page from a second window: commands on the stage, time, spotlight', async ({
  page,
  context,
}) => {
  await visit(page, { speed: 1 })
  await page.keyboard.press('ControlOrMeta+k')
  await page.getByRole('dialog').getByRole('combobox').fill('presenter')
  const [desk] = await Promise.all([context.waitForEvent('page'), page.keyboard.press('Enter')])
  await expect(page.getByRole('dialog')).toHaveCount(0)
  await chooseFromPalette(page, 'Stage mode')
  await desk.getByLabel('Run a command').fill('kubectl get nodes')
  await desk.keyboard.press('Enter')
  await expect(page.locator('.stage-output')).toContainText('worker-3', { timeout: 30_000 })
  await expect(page.getByRole('banner')).toBeHidden()
  await page.keyboard.press('Escape')

  await desk.getByRole('button', { name: 'Pause' }).click()
  await expect(page.getByRole('button', { name: 'Play', exact: true })).toBeVisible()
  await desk.getByRole('button', { name: 'kube-scheduler' }).click()
  await expect(page.locator('.spotlight')).toBeVisible()
  await desk.bringToFront()
  await desk.keyboard.press('Escape')
  await expect(page.locator('.spotlight')).toHaveCount(0)
  await openPanel(page, 'Trace')
  await expect(diagram(page)).toBeVisible()
})

test('in a class, a link opens the scenario, the teacher steps back and forth, and the run branches @soak', async ({
  page,
  context,
}) => {
  await visit(page, { seed: 21 })
  await page.evaluate(() => window.wheelhouse.exec('kubectl create deployment web --image=nginx --replicas=3'))
  await expect(pods(page, 'web-')).toHaveCount(3)
  const link = await linkOf(page)

  const projector = await context.newPage()
  await projector.goto(link)
  await expect(pods(projector, 'web-')).toHaveCount(3, { timeout: 60_000 })
  await projector.keyboard.press('ControlOrMeta+k')
  await projector.getByRole('dialog').getByRole('combobox').fill('presenter')
  const [desk] = await Promise.all([context.waitForEvent('page'), projector.keyboard.press('Enter')])
  const clock = projector.getByRole('banner').locator('time')

  // Presentation remote keys: step back before an event, then forward again.
  await desk.getByRole('button', { name: 'Pause' }).click()
  await expect(projector.getByRole('button', { name: 'Play', exact: true })).toBeVisible()
  const before = await clock.textContent()
  for (let i = 0; i < 10; i++) await desk.keyboard.press(',')
  await expect(clock).not.toHaveText(before ?? '')
  await expect(projector.getByRole('slider', { name: 'Playback position' })).toHaveAttribute(
    'aria-valuetext',
    /^in the past/,
  )
  await desk.keyboard.press('.')

  // Branch to try deleting it. The original branch is kept.
  await chooseFromPalette(projector, 'Continue from this point in time')
  await expect(projector.getByText('Later history is saved as branch A.')).toBeVisible({ timeout: 60_000 })
  // The new branch plays by itself. Space pauses it, and then resumes it.
  for (const name of ['Pause', 'Play']) {
    for (const one of [projector, desk]) await expect(one.getByRole('button', { name, exact: true })).toBeVisible()
    await desk.keyboard.press('Space')
  }
  await setSpeed(projector, 10)
  // The steps back can end before the Deployment is stored.
  expect(await exec(projector, 'kubectl wait --for=create deployment/web && kubectl delete deployment web')).toBe(0)
  await expect(pods(projector, 'web-', '')).toHaveCount(0, { timeout: 60_000 })
})

test('the cards of an earlier release become a talk, whose link has no notes and can be edited again @always', async ({
  page,
}) => {
  const button = (name: string) => page.getByRole('button', { name, exact: true })
  await visit(page, { speed: 1 })
  await page.evaluate(() =>
    localStorage.setItem('wheelhouse.notes', 'Count the nodes.\n$ kubectl get nodes\n---\nThe end.'),
  )
  await chooseFromPalette(page, 'Turn this cluster into a lesson')
  await button('Move them here as steps').click()
  await expect(page.getByLabel('Presenter notes').first()).toHaveValue('Count the nodes.')
  await expect(page.getByLabel('Presenter notes').last()).toHaveValue('The end.')
  await expect(button('Move them here as steps')).toHaveCount(0)
  await button('Present it').click()
  await expectSlide(page, 1)
  await page.keyboard.press('PageDown')
  await page.keyboard.press('PageDown')
  await expect(page.locator('.talk .command-rows')).toContainText('worker-3', { timeout: 60_000 })
  await button('End the talk').click()

  await button('Create a link').click({ timeout: 60_000 })
  await page.goto(await page.getByLabel('Link to this lesson').inputValue())
  await expect(page.locator('.lesson')).toHaveAttribute('data-ready', 'true', { timeout: 90_000 })
  await chooseMenuItem(page, 'Lesson options', 'Edit this lesson')
  await expect(page.getByLabel('kubectl get nodes', { exact: true })).toHaveValue('0', { timeout: 60_000 })
  await expect(page.getByLabel('Presenter notes').first()).toHaveValue('')
})
