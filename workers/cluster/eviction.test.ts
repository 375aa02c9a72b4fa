import { beforeAll, expect, it } from 'vitest'
import { TestRun } from '../playground/saved/testing/test-run.ts'

let run: TestRun
beforeAll(async () => {
  run = await TestRun.start(3)
}, 120_000)

const podJson = (name: string, container: object, spec: object = {}) =>
  JSON.stringify({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name },
    spec: { containers: [{ name: 'main', image: 'nginx', ...container }], ...spec },
  })
const create = (name: string, nodeName: string, container: object = {}, spec: object = {}) =>
  run.sh(`echo '${podJson(name, container, { nodeName, ...spec })}' | kubectl create -f -; sleep 60`)
const status = (name: string) =>
  run.sh(`kubectl get pod ${name} -o jsonpath='{.status.phase} {.status.reason} {.status.message}'`)
const taints = (node: string) => run.sh(`kubectl get node ${node} -o jsonpath='{.spec.taints[*].key}'`)
const configure = (node: string, yaml: string) =>
  run.sh(`ssh ${node} 'echo "${yaml}" >> /var/lib/kubelet/config.yaml; systemctl restart kubelet'; sleep 40`)
const writer = { image: 'busybox', command: ['sh', '-c', 'seq 9000 > /tmp/rows; sleep 3600'] }

it('evicts a pod that exceeds the size limit of an emptyDir or its ephemeral storage limit', async () => {
  await create(
    'volume',
    'worker-1',
    { ...writer, volumeMounts: [{ name: 'v', mountPath: '/tmp' }] },
    { volumes: [{ name: 'v', emptyDir: { sizeLimit: '16Ki' } }] },
  )
  await create('layer', 'worker-1', { ...writer, resources: { limits: { 'ephemeral-storage': '32Ki' } } })
  await create('within', 'worker-1', { ...writer, resources: { limits: { 'ephemeral-storage': '1Mi' } } })
  expect(await status('volume')).toBe('Failed Evicted Usage of EmptyDir volume "v" exceeds the limit "16Ki".')
  expect(await status('layer')).toBe(
    'Failed Evicted Pod ephemeral local storage usage exceeds the total limit of containers 32Ki.',
  )
  expect(await status('within')).toBe('Running')
})

it('evicts the pod furthest above its request under memory pressure, and taints the node for five minutes', async () => {
  await configure('worker-1', 'evictionHard: {memory.available: 80%}')
  await create('hog', 'worker-1', {
    image: 'polinux/stress',
    command: ['stress', '--vm', '1', '--vm-bytes', '2G', '--vm-hang', '0'],
  })
  expect(await status('hog')).toMatch(
    /^Failed Evicted The node was low on resource: memory\. .* request is 0, has larger consumption of memory\.$/,
  )
  expect(await run.sh('kubectl get pod hog -o jsonpath={.status.conditions[*].reason}')).toContain(
    'TerminationByKubelet',
  )
  expect(await status('within')).toBe('Running')
  expect(await taints('worker-1')).toBe('node.kubernetes.io/memory-pressure')
  await run.sh('sleep 300')
  expect(await taints('worker-1')).toBe('')
})

it('evicts and rejects all but critical pods under disk pressure', async () => {
  await create('before', 'worker-2')
  await configure('worker-2', 'evictionHard: {nodefs.available: 99%}')
  await create('after', 'worker-2')
  expect(await status('before')).toMatch(/^Failed Evicted The node was low on resource: ephemeral-storage\./)
  expect(await status('after')).toBe('Failed Evicted Pod was rejected: The node had condition: [DiskPressure].')
  expect(await run.sh('ssh worker-2 crictl ps')).toContain('kube-proxy')
  expect(await taints('worker-2')).toBe('node.kubernetes.io/disk-pressure')
})

it('rejects a static pod that is too large, and preempts for one that fits, whatever its file is called', async () => {
  const cpus = Number(await run.sh('kubectl get node worker-3 -o jsonpath={.status.allocatable.cpu}'))
  const wants = (share: number) => ({ resources: { requests: { cpu: `${cpus * share}` } } })
  const install = (share: number) =>
    run.sh(
      `echo '${podJson('static', wants(share))}' > pod; scp pod worker-3:/etc/kubernetes/manifests/pod.old; sleep 60`,
    )
  await create('ordinary', 'worker-3', wants(0.5))
  await install(2)
  expect(await status('static-worker-3')).toMatch(/NotFound/)
  expect(await run.sh('ssh worker-3 journalctl -u kubelet')).toContain("Node didn't have enough resource: cpu")
  expect(await status('ordinary')).toBe('Running')
  await install(0.75)
  expect(await status('static-worker-3')).toBe('Running')
  expect(await status('ordinary')).toBe('Failed Preempting Preempted in order to admit critical pod')
})
