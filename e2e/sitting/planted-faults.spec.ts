// Each assertion of a sitting must notice a fault that is planted in the page.
import type { Locator } from '@playwright/test'
import { drawn } from '../drawn.ts'
import { actionBar, exec, expect, pods, showDetails, test } from '../visit.ts'
import { checkScreen, checkSettledScreen } from './check-screen.ts'
import type { Scope } from './rules.ts'
import { User } from './user.ts'

type Change =
  | { readonly style: string }
  | { readonly text: string }
  | { readonly attribute: string; readonly value: string }
  | 'move-last'
type Fault = readonly [violation: RegExp, element: string | Locator, change: Change, scope?: Scope]

const deployment = drawn.object('Deployment')
const shift = { style: 'translate: 0 6px' }

/** Runs in the page. Returns the function that removes the fault. */
function plant(element: HTMLElement, change: Change): () => void {
  const copy = element.cloneNode(true) as HTMLElement
  const { cssText } = element.style
  copy.style.cssText = cssText
  element.style.display = 'none'
  element.before(copy)
  if (change === 'move-last') element.parentElement?.append(copy)
  else if ('style' in change) copy.style.cssText += change.style
  else if ('text' in change) copy.textContent = change.text
  else copy.setAttribute(change.attribute, change.value)
  return () => {
    copy.remove()
    element.style.cssText = cssText
  }
}

/** Runs in the page. The worker gets no text to save, until the returned function is called. */
function dropSaves(): () => void {
  const post = Reflect.get(MessagePort.prototype, 'postMessage')
  MessagePort.prototype.postMessage = new Proxy(post, {
    apply: (target, port, args) => {
      const isSync = args[0]?.path?.[0] === 'syncFiles'
      if (isSync) args[0] = JSON.parse(JSON.stringify(args[0], (key, value) => (key === 'save' ? undefined : value)))
      return Reflect.apply(target, port, args)
    },
  })
  return () => {
    MessagePort.prototype.postMessage = post
  }
}

test.use({ reducedMotion: 'reduce' })

test('the rules of a sitting notice planted faults', async ({ page }) => {
  const expectNoticed = async (faults: readonly Fault[]): Promise<void> => {
    const { screen, violations } = await checkSettledScreen(page)
    expect(violations).toEqual([])
    for (const [violation, element, change, scope = 'cluster'] of faults) {
      const remove = await (typeof element === 'string' ? page.locator(element) : element)
        .first()
        .evaluateHandle(plant, change)
      expect.soft((await checkScreen(page, screen, scope)).violations).toContainEqual(expect.stringMatching(violation))
      await remove.evaluate((restore) => restore())
    }
    expect((await checkSettledScreen(page, screen, 'nothing')).violations).toEqual([])
  }
  const user = new User(page, 'laptop')
  await user.start(1)
  await page.evaluate(() => window.wheelhouse.setSpeed(10))
  await page.locator(deployment).click()
  await showDetails(page)
  await actionBar(page).getByRole('button', { name: 'Scale up' }).click()
  const line = page.locator('.view-line', { hasText: 'now 4, all ready' })
  await expect(line).toBeVisible()
  await page.evaluate(() => window.wheelhouse.seek(window.wheelhouse.now() + 30_000))
  const pod = pods(page, 'hello-web-')
  await expectNoticed([
    [/^rule 1/, '.header-lessons', { style: 'position: fixed; left: 300px; top: 200px; height: 40px; z-index: 99' }],
    [/^rule 2: .action-bar/, '.action-bar', shift],
    [/^rule 2: .dock \d moved from nowhere/, '.bar-subject', { attribute: 'class', value: 'bar-subject dock' }],
    [/^rule 2: Deployment hello-web: Details/, '.bar-details', shift],
    [/^rule 2: Deployment hello-web.* moved/, deployment, shift],
    [/^rule 2: the rows changed their order/, drawn.object('Service'), 'move-last'],
    [/^rule 2: Pod/, pod, shift, 'nothing'],
    [/^rule 2: Deployment hello-web.* moved/, deployment, shift, 'selection'],
    [/^rule 3: the editor/, line, { text: 'replicas: 3 now 5, all ready' }],
    [/^rule 3: the result/, '.receipt code', { text: 'kubectl scale deployment/hello-web --replicas=5' }],
    [/^rule 3: the bar/, '.bar-state', { text: '3/4' }],
    [/^rule 3: the Inspector/, '.inspector-head .ui-badge', { text: '3 of 4 ready' }],
    [/^rule 4: .* does not exist/, pod, { attribute: 'data-target', value: 'object:deleted' }],
    [/^rule 4: .* but has 4\/4/, `${deployment} ${drawn.diagram.objectState}`, { text: '3/4' }],
    [/^rule 4: .* looks ready/, pods(page, 'broken', ''), { attribute: 'class', value: 'pod-tile look-ready' }],
    [/^rule 4: .* is drawn on "worker-9"/, pod, { attribute: 'data-id', value: 'machine:worker-9' }],
    [/^rule 4: .* is not drawn/, pod, { style: 'display: none' }],
  ])
  await pod.first().click()
  await expect(page.locator('.inspector-head h2')).toContainText('hello-web-')
  await expectNoticed([
    [/^rule 3: the bar/, '.bar-state', { text: 'Pending' }],
    [/^rule 3: the Inspector/, '.inspector-head .ui-badge', { text: 'Pending' }],
  ])

  const restoreSaves = await page.evaluateHandle(dropSaves)
  await user.file.type()
  expect(await user.file.check()).toEqual([expect.stringMatching(/^rule 5/)])
  await restoreSaves.evaluate((restore) => restore())
  await user.file.type()
  expect(await user.file.check()).toEqual([])
  // Both sides agree on a text without the first edit.
  await exec(page, 'sed -i 1s/t1// hello-web.yaml')
  await user.file.write()
  expect(await user.file.check()).toEqual([expect.stringMatching(/^rule 6/)])
})
