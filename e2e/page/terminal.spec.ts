import { expect, openTerminal, pods, run, test, visit } from '../visit.ts'

test.use({ viewport: { width: 1900, height: 1000 } })

test('the cursor blinks by its opacity, which needs no work of the main thread', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' })
  await visit(page, { speed: 1 })
  const rows = await openTerminal(page)
  const animatedProperties = (): Promise<string[]> =>
    rows.evaluate((element) =>
      element
        .getAnimations({ subtree: true })
        .flatMap(({ effect }) => (effect instanceof KeyframeEffect ? effect.getKeyframes() : []))
        .flatMap(({ offset: _, computedOffset: __, easing: ___, composite: ____, ...values }) => Object.keys(values)),
    )
  await expect.poll(async () => [...new Set(await animatedProperties())]).toEqual(['opacity'])
})

test('kubectl creates, gets, describes, scales and deletes', async ({ page }) => {
  await visit(page)
  const rows = await openTerminal(page)
  await run(page, 'kubectl create deployment tide --image=nginx --replicas=2')
  await expect(rows).toContainText('deployment.apps/tide created')
  await expect(pods(page, 'tide-')).toHaveCount(2, { timeout: 30_000 })
  await run(page, 'clear')
  await run(page, 'k get deploy tide')
  await expect(rows).toContainText(/NAME\s+READY\s+UP-TO-DATE\s+AVAILABLE\s+AGE/)
  await expect(rows).toContainText(/tide\s+2\/2\s+2\s+2/)
  await run(page, 'clear')
  await run(page, 'kubectl describe deployment tide | grep ReplicaSet:')
  await expect(rows).toContainText(/NewReplicaSet:\s+tide-/)
  await run(page, 'clear')
  await run(page, 'kubectl scale deployment/tide --replicas=3')
  await expect(rows).toContainText('deployment.apps/tide scaled')
  await expect(pods(page, 'tide-')).toHaveCount(3, { timeout: 30_000 })
  await run(page, 'clear')
  await run(page, 'kubectl delete deployment tide')
  await expect(rows).toContainText('deployment.apps "tide" deleted')
})

test('a manifest is applied from standard input, and container logs are printed', async ({ page }) => {
  await visit(page)
  const rows = await openTerminal(page)
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
  await page.evaluate(
    (text) => navigator.clipboard.writeText(text),
    [
      'kubectl apply -f - <<EOF',
      'apiVersion: v1',
      'kind: Pod',
      'metadata:',
      '  name: talker',
      'spec:',
      '  containers:',
      '    - name: talker',
      '      image: busybox:1.37',
      '      command: ["sh", "-c", "echo ahoy; sleep 3600"]',
      'EOF',
      '',
    ].join('\n'),
  )
  await page.keyboard.press('Control+v')
  await expect(rows).toContainText('pod/talker created')
  await expect(pods(page, 'talker')).toBeVisible({ timeout: 30_000 })
  await run(page, 'kubectl logs talker')
  await expect(rows).toContainText('ahoy')
})

test('the prompt has suggestions, a history and completion', { tag: '@core' }, async ({ page }) => {
  await visit(page, { speed: 1 })
  const rows = await openTerminal(page)
  const clear = async () => {
    await page.keyboard.press('Control+u')
    await run(page, 'clear')
    await expect(rows).not.toContainText(/kubectl|worker/)
  }
  await test.step('errors match kubectl’s, and one of three suggestions runs on click', async () => {
    await page.getByRole('button', { name: 'Run kubectl get nodes' }).click()
    await expect(rows).toContainText(/control-plane\s+Ready/)
    await run(page, 'kubectl get pod nobody')
    await expect(rows).toContainText('Error from server (NotFound): pods "nobody" not found')
  })
  await clear()
  await test.step('Ctrl-C ends a watch, and the history recalls it', async () => {
    await page.keyboard.type('kubectl get nodes -w')
    await page.keyboard.press('Enter')
    await expect(rows).toContainText('worker-3')
    await expect(page.locator('.terminal-panel')).toHaveAttribute('data-running', 'kubectl get nodes -w')
    await page.keyboard.press('Control+c')
    await expect(page.locator('.terminal-panel')).toHaveAttribute('data-running', '')
    await run(page, 'clear')
    await page.keyboard.press('ArrowUp')
    await page.keyboard.press('ArrowUp')
    await expect(rows).toContainText('kubectl get nodes -w')
  })
  await clear()
  await test.step('Tab completes verbs, kinds and existing names', async () => {
    await page.keyboard.type('kubectl desc')
    await page.keyboard.press('Tab')
    await expect(rows).toContainText('kubectl describe')
    await page.keyboard.type('node worker-')
    await page.keyboard.press('Tab')
    await page.keyboard.press('Tab')
    await expect(rows).toContainText(/worker-1\s+worker-2\s+worker-3/)
  })
})

test('vi and kubectl edit open a pane for the text, and Ctrl-R finds an older line', async ({ page }) => {
  await visit(page)
  const rows = await openTerminal(page)
  await page.keyboard.type('vi note.txt\n')
  await expect(page.getByRole('textbox', { name: /note\.txt/ })).toBeFocused()
  await page.keyboard.type('islack water')
  await page.keyboard.press('Escape')
  await page.keyboard.type(':wq\n')
  await run(page, 'wc -w note.txt')
  await expect(rows).toContainText('2 note.txt')
  await run(page, 'kubectl create deployment tide --image=nginx')
  await expect(rows).toContainText('deployment.apps/tide created')
  await page.keyboard.type('kubectl edit deployment tide\n')
  await expect(page.getByRole('textbox', { name: /^Editing/ })).toBeFocused()
  await page.keyboard.type('/^  replicas\n$r2:wq\n')
  await expect(rows).toContainText('deployment.apps/tide edited')
  await expect(pods(page, 'tide-')).toHaveCount(2, { timeout: 30_000 })
  await page.keyboard.press('Control+r')
  await page.keyboard.type('wc -w')
  await expect(rows).toContainText("(reverse-i-search)`wc -w': wc -w note.txt")
})

test.describe('keys reach the terminal', () => {
  // A service worker would bypass the routes that delay the code.
  test.use({ serviceWorkers: 'block' })

  test('while it loads, and while the run replays', { tag: '@isolated' }, async ({ page, context }) => {
    const delay = async (url: RegExp): Promise<() => void> => {
      let release = (): void => undefined
      const released = new Promise<void>((resolve) => {
        release = resolve
      })
      await context.route(url, (route) => released.then(() => route.continue()))
      return release
    }
    const rows = page.locator('.xterm-rows')
    const loadTerminal = await delay(/terminal-panel.*\.js/)
    await visit(page)
    await page.keyboard.type('echo f? $((6 * 7))\n')
    await expect(rows).toHaveCount(0)
    loadTerminal()
    await expect(rows).toContainText('f? 42')
    await expect(page.getByRole('dialog')).toHaveCount(0)

    const loadWorker = await delay(/cluster\.worker.*\.js/)
    await page.reload({ waitUntil: 'commit' })
    await page.locator('.xterm').click()
    await page.keyboard.type('expr 900 + 87\nexpr 600 + 54\n')
    loadWorker()
    await expect(rows).toContainText(/987.*654/, { timeout: 60_000 })
  })
})
