import type { Page } from '@playwright/test'
import { diagram, exec, expect, openTerminal, pods, test, visit } from '../visit.ts'

/** Scales a Deployment from two pods to three at minute 6. The body counts the standbys that have been started and taken over. */
async function scaleLate(page: Page): Promise<void> {
  await page.addInitScript(() => {
    Object.defineProperties(navigator, { deviceMemory: { value: 8 }, hardwareConcurrency: { value: 4 } })
    const [started, taken] = [new Set<MessagePort>(), new Set<MessagePort>()]
    MessagePort.prototype.postMessage = new Proxy(Reflect.get(MessagePort.prototype, 'postMessage'), {
      apply(post, port: MessagePort, args: [{ path?: string[]; argumentList: { value: unknown }[] } | null]) {
        if (args[0]?.path?.[0] === 'standBy') {
          const isFinal = args[0].argumentList[1]?.value
          ;(isFinal ? taken : started).add(port)
          document.body.dataset['standbys'] = `${started.size} started, ${taken.size} taken`
        }
        return Reflect.apply(post, port, args)
      },
    })
  })
  await visit(page)
  await openTerminal(page)
  await exec(page, 'kubectl create deployment web --image=nginx --replicas=2')
  await page.evaluate(() => window.wheelhouse.seek(360_000))
  await expect(page.locator('body')).not.toHaveAttribute('data-standbys')
  await exec(page, 'kubectl scale deployment web --replicas=3')
  await expect(pods(page, 'web-')).toHaveCount(3)
  await expectStandbys(page, '1 started, 0 taken')
}

async function expectStandbys(page: Page, counts: string): Promise<void> {
  await expect(page.locator('body')).toHaveAttribute('data-standbys', counts)
}

async function undo(page: Page): Promise<void> {
  await diagram(page).focus()
  await page.keyboard.press('ControlOrMeta+z')
}

test('Undo late in a run takes over the standby, which needs no second worker', { tag: '@isolated' }, async ({
  page,
}) => {
  let workerCount = 0
  page.on('worker', () => workerCount++)
  await scaleLate(page)
  await undo(page)
  await expect(pods(page, 'web-', '')).toHaveCount(2)
  const terminal = page.locator('.xterm-rows')
  await expect(terminal).toContainText('deployment.apps/web created')
  await expect(terminal).not.toContainText('scaled')
  // Time passes as it did before.
  expect(await exec(page, 'sleep 5')).toBe(0)
  await expectStandbys(page, '2 started, 1 taken')
  expect(workerCount).toBe(1)

  await page.getByRole('button', { name: 'Redo: kubectl scale deployment web --replicas=3' }).click()
  await expect(pods(page, 'web-')).toHaveCount(3)
  await expect(terminal).toContainText('scaled')
})

test('the standby moves to a worker of its own once a program has run', { tag: '@isolated' }, async ({ page }) => {
  await scaleLate(page)
  await exec(page, 'kubectl run js --image=node:24-alpine --restart=Never -- node -p 1')
  expect(await exec(page, 'kubectl wait pod/js --for=jsonpath={.status.phase}=Succeeded --timeout=2m')).toBe(0)
  await expectStandbys(page, '2 started, 0 taken')
  await expect.poll(() => page.workers().length).toBe(2)
  await undo(page)
  await expect.poll(() => exec(page, 'kubectl get pod js')).toBe(1)
  await expectStandbys(page, '3 started, 1 taken')
})

test('an object that takes the place of an undone one does not inherit its selection', async ({ page }) => {
  const bar = page.getByRole('region', { name: 'Selection' })
  await visit(page, { speed: 1 })
  await exec(page, 'kubectl create deployment aaa --image=nginx')
  await diagram(page)
    .getByRole('button', { name: /^Deployment aaa/ })
    .click()
  await undo(page)
  await expect(bar).toContainText('Absent at this time')
  await exec(page, 'kubectl create deployment bbb --image=nginx')
  await diagram(page)
    .getByRole('button', { name: /^Deployment bbb/ })
    .click()
  await expect(bar.locator('.bar-subject')).toContainText('bbb')
})
