// What is left after a container or a component has restarted.
import { beforeAll, expect, it } from 'vitest'
import { TestRun } from './testing/test-run.ts'

let run: TestRun
beforeAll(async () => {
  run = await TestRun.start(1)
}, 60_000)

it('serves logs at every moment of a crash loop, and the last crash as the previous one during the back-off', async () => {
  const command = ['sh', '-c', 'echo >> /data/runs; wc -l < /data/runs; exit 1']
  const container = { name: 'loop', image: 'busybox', command, volumeMounts: [{ name: 'data', mountPath: '/data' }] }
  const spec = { containers: [container], volumes: [{ name: 'data', emptyDir: {} }] }
  const errors = await run.sh(`kubectl run loop --image=busybox --overrides='${JSON.stringify({ spec })}' >/dev/null
    until kubectl logs loop &>/dev/null; do sleep 0.1; done
    for i in $(seq 400); do kubectl logs loop >/dev/null; sleep 0.04; done`)
  expect(errors).toBe('')
  await run.sh(`sleep 200
    kubectl wait pod/loop --for=jsonpath={.status.containerStatuses[0].state.waiting.reason}=CrashLoopBackOff --timeout=5m`)
  const runs = Number(await run.sh('kubectl get pod loop -o jsonpath={..restartCount}')) + 1
  expect(await run.sh('kubectl logs loop; kubectl logs loop --previous')).toBe(`${runs}\n${runs}`)
  await run.sh('kubectl delete pod loop')
})

it.each([
  ['aof', ['--appendonly', 'yes'], '', 0, 'kept'],
  ['save', [], 'save', 0, 'kept'],
  ['config', [], 'config set save "1 1"', 0, 'kept'],
  ['save-point', ['--save', '1', '1'], '', 0, 'kept'],
  ['shutdown', [], '', 10, 'kept'],
  ['crash', [], '', 0, ''],
  ['disabled', ['--save', ''], '', 10, ''],
])('redis with a volume, after a restart: %s', async (name, args, command, graceSeconds, value) => {
  const container = { name, image: 'redis:8', args, volumeMounts: [{ name: 'data', mountPath: '/data' }] }
  const spec = { containers: [container], volumes: [{ name: 'data', emptyDir: {} }] }
  await run.sh(`kubectl run ${name} --image=redis --overrides='${JSON.stringify({ spec })}'
    kubectl wait --for=condition=Ready pod/${name}; kubectl exec ${name} -- redis-cli set k kept
    kubectl exec ${name} -- redis-cli ${command || 'ping'}; sleep 2
    ssh worker-1 'crictl stop -t ${graceSeconds} $(crictl ps -q --name "^${name}$")'; sleep 5`)
  expect(await run.sh(`kubectl get pod ${name} -o jsonpath={..restartCount}`)).toBe('1')
  expect(await run.sh(`kubectl exec ${name} -- redis-cli get k`)).toBe(value)
})

it('a restarted kubelet serves the logs of a finished pod', async () => {
  await run.sh('kubectl create job once --image=busybox -- echo done; sleep 20; ssh worker-1 systemctl restart kubelet')
  expect(await run.sh('sleep 5; kubectl logs job/once')).toBe('done')
})
