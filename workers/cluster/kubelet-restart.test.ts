import { expect, it } from 'vitest'
import { TestRun } from '../playground/saved/testing/test-run.ts'

it('ends with one ready container, whenever a restart of the kubelet interrupts its start', async () => {
  const run = await TestRun.start(1)
  const messages = []
  for (let delayMs = 0; delayMs <= 200; delayMs += 25) {
    await run.sh(`kubectl run shop --image=example/shop:1; sleep 10
      ssh worker-1 'systemctl stop kubelet; pkill shop; sleep 15
        systemctl start kubelet; sleep ${delayMs / 1000}; systemctl restart kubelet; sleep 30'`)
    expect(await run.sh('kubectl get pod shop --no-headers')).toMatch(/1\/1 +Running/)
    expect(await run.sh('ssh worker-1 pgrep -cx shop')).toBe('1')
    messages.push(await run.sh('kubectl get pod shop -o jsonpath={..lastState.terminated.message}'))
    await run.sh('kubectl delete pod shop')
  }
  expect(messages).toContain('failed to create containerd task: failed to create shim task: context canceled')
})
