import { expect, test } from 'vitest'
import { writeFence } from '#common/figure/fence.ts'
import { topologyOf } from '#common/recording/topologies.ts'
import type { RecordedInput, Recording } from '#workers/contract/recording.ts'
import { shopFile, shopTimes } from '../../state/welcome.ts'
import { runFence } from './run-fence.ts'

const exec = (line: string, result = 0): RecordedInput => ({ atMs: 200_000, type: 'exec', line, result })
const runOf = (inputs: readonly RecordedInput[], more: Partial<Recording> = {}): Recording => ({
  version: 2,
  seed: 1,
  topology: topologyOf(3, 'single', undefined, 'page'),
  inputs,
  untilMs: 300_000,
  ...more,
})

test('the first screen’s shop is the setup, and the author’s commands are played', () => {
  const fence = runFence(
    runOf(
      [
        {
          atMs: shopTimes.applyMs,
          type: 'apply',
          file: shopFile,
          text: '# shop: ours\nkind: Service\n',
          dryRun: false,
        },
        {
          atMs: shopTimes.trafficMs,
          type: 'chaos',
          fault: { type: 'traffic', target: 'service/default/shop', perSecond: 4 },
        },
        exec('kubectl get pods'),
        exec('kubectl get nothing', 1),
      ],
      { topology: topologyOf(2, 'stacked', undefined, 'page') },
    ),
  )
  expect(fence && writeFence(fence)).toBe(`# workers: 2
# topology: stacked
# traffic: service/shop
# setup:
kind: Service

# play:
kubectl get pods
kubectl get nothing || true
`)
})

test('a generated name becomes a lookup, and a fault a command with the time that it was given', () => {
  const run = runOf(
    [
      exec('kubectl delete pod web-5d9f-x7k2p'),
      { atMs: 240_000, type: 'chaos', fault: { type: 'unit', machine: 'worker-1', unit: 'kubelet', running: false } },
    ],
    { choices: [[1, 'name pods/default/web-5d9f-', 'x7k2p']] },
  )
  const labels = { app: 'web', 'pod-template-hash': '5d9f' }
  const fence = runFence(run, [{ kind: 'ReplicaSet', name: 'web-5d9f', namespace: 'default', labels }])
  expect(
    fence && writeFence(fence),
  ).toBe(`kubectl delete pod $(kubectl get pods -l app=web -o jsonpath='{.items[0].metadata.name}')
ssh worker-1 systemctl stop kubelet
sleep 60
`)
})

test.each<[string, Recording]>([
  [
    'a fault without a command',
    runOf([{ atMs: 1, type: 'chaos', fault: { type: 'power', machine: 'worker-1', on: true } }]),
  ],
  ['typed input', runOf([exec('ssh worker-1'), { atMs: 1, type: 'stdin', text: 'exit\n' }])],
  [
    'a generated name of no workload',
    runOf([exec('kubectl logs web-x7k2p')], { choices: [[1, 'name pods/default/web-', 'x7k2p']] }),
  ],
  ['a file of the editor', runOf([exec('kubectl delete -f small-shop.yaml')])],
  ['a running command', runOf([{ atMs: 1, type: 'exec', line: 'kubectl get pods -w' }])],
  ['another Kubernetes version', runOf([], { topology: topologyOf(3, 'single', '1.33', 'page') })],
])('a run with %s has no script', (_, recording) => {
  expect(runFence(recording)).toBeUndefined()
})

test('a load becomes a step, unless the author has changed a cost', () => {
  const fault = { type: 'traffic', target: 'service/default/web', perSecond: 60, shape: 'spike' } as const
  const load: RecordedInput = { atMs: 200_000, type: 'chaos', fault }
  expect(runFence(runOf([load]))?.blocks.map(({ text }) => text)).toEqual(['# load: spike 60 service/web\nsleep 100'])
  expect(runFence(runOf([load, { ...load, fault: { ...fault, costs: { 'default/web': 1 } } }]))).toBeUndefined()
})
