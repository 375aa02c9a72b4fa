import { exec, expect, test } from '../visit.ts'

test('the next lesson opens in the worker that has prepared it, and survives a reload', { tag: '@isolated' }, async ({
  page,
}) => {
  let started = 0
  page.on('worker', () => started++)
  await page.addInitScript(() => {
    Object.defineProperties(navigator, { deviceMemory: { value: 8 }, hardwareConcurrency: { value: 4 } })
    // The page shows nothing of a standby. Its preparation ends with the first recording on the second cluster's port.
    let count = 0
    MessagePort.prototype.postMessage = new Proxy(Reflect.get(MessagePort.prototype, 'postMessage'), {
      apply(post, port: MessagePort, args: [{ path?: string[] } | null]) {
        if (args[0]?.path?.[0] === 'start' && ++count === 2)
          port.addEventListener('message', ({ data }) => {
            if (data.value?.inputs) document.body.dataset['prepared'] = 'true'
          })
        return Reflect.apply(post, port, args)
      },
    })
  })
  const timeout = 90_000
  const title = page.locator('.lesson[data-ready=true] h2')
  await page.goto('?lesson=why-orchestration')
  await expect(title).toHaveText('Why an orchestrator?', { timeout })
  expect(started).toBe(1)
  await page.getByRole('button', { name: 'Lessons', exact: true }).click()
  await expect(page.locator('body')).toHaveAttribute('data-prepared', 'true', { timeout })

  const next = 'Why is my pod not running?'
  await page.locator('.path-lesson', { hasText: next }).click()
  await expect(title).toHaveText(next)
  expect(started).toBe(2)
  expect(await exec(page, 'kubectl create configmap mine')).toBe(0)

  await page.reload()
  await expect(title).toHaveText(next, { timeout })
  expect(await exec(page, 'kubectl get configmap mine')).toBe(0)
})
