import { beforeAll, expect, it } from 'vitest'
import { settle } from '#cli/settle.ts'
import { actionText } from '#src/i18n/explain/actions.ts'
import { foldFrame } from '#src/state/cluster/follow-cluster.ts'
import { createMirror } from '#src/state/cluster/mirror.ts'
import { topologyOf } from '#workers/cluster/topology.ts'
import type { Target } from '#workers/contract/target.ts'
import { Playground } from '#workers/playground/playground.ts'
import { remedyOf } from '../bar/remedy-of.ts'
import { lineOf } from '../direct-action.ts'
import { actionsOf } from './actions-of.ts'

const mirror = createMirror()
const playground = new Playground({
  settle,
  nowMs: () => 0,
  pause: settle,
  fail: (error) => {
    throw error
  },
})
const hostileName = "a; touch injected $(touch injected) 'b"
let output = ''
let exitCode: number | undefined

async function run(line: string, seconds = 3): Promise<string> {
  output = ''
  exitCode = undefined
  await playground.submit({ type: 'exec', line, terminal: 90 })
  await playground.runUntil(mirror.headMs + seconds * 1000)
  expect(exitCode, `${line}\n${output}`).toBe(0)
  return output
}

function find(kind: string, prefix = 'web') {
  return [...mirror.objects.values()].find((one) => one.kind === kind && one.name.startsWith(prefix))
}

function object(kind: string, prefix?: string): Target {
  return { type: 'object', uid: find(kind, prefix)?.uid ?? '' }
}

function commandOf(target: Target, label: string): string {
  const actions = actionsOf(target, mirror, actionText.en)
  expect(actions.filter(({ isMain }) => isMain).length).toBeLessThanOrEqual(4)
  const action = actions.find((one) => one.label.startsWith(label))
  if (!action) throw new Error(`no ${label} among ${actions.map((one) => one.label).join(', ')}`)
  return lineOf(action)
}

const act = (target: Target, label: string, seconds?: number): Promise<string> => run(commandOf(target, label), seconds)

beforeAll(async () => {
  await playground.start({ version: 1, seed: 1, topology: topologyOf(2), inputs: [], untilMs: 0 }, (frame) => {
    foldFrame(mirror, frame)
    for (const { text, event } of frame.terminal) {
      if (!event) output += text
      if (event?.type === 'exit') exitCode = event.code
    }
  })
  await run(
    `kubectl create deployment web --image=nginx; kubectl expose deployment web --port=80
kubectl create role "${hostileName.replace('$', '\\$')}" --verb=get --resource=pods
minikube addons enable ingress; sleep 60; kubectl create ingress web --class=nginx --rule='web.example/*=web:80'
kubectl config set-context --current --namespace=kube-public`,
    150,
  )
}, 240_000)

it('reaches a Service and an Ingress from another current namespace', async () => {
  const service = object('Service')
  expect(await act(service, 'Send a request')).toContain('Welcome to nginx')
  expect(await run(`timeout 1 ${commandOf(service, 'Open in Browser')} || true`)).toMatch(/Forwarding from [\d.]+:\d+/)
  await act(service, 'Expose as NodePort')
  expect(await act(service, 'Send a request')).toContain('Welcome to nginx')
  expect(await act(object('Ingress'), 'Send a request')).toContain('Welcome to nginx')
})

it('makes the host of an Ingress resolve before it opens the page', async () => {
  const action = actionsOf(object('Ingress'), mirror, actionText.en).find(({ name }) => name === 'browse')
  if (!action || !('opensUrl' in action)) throw new Error('no page to open')
  expect(await run(action.line)).toContain('web.example')
  expect(await run(action.line)).toBe('')
  expect(await run(`curl -sS ${action.opensUrl}`)).toContain('Welcome to nginx')
})

it('reaches a pod of a headless Service at its target port', async () => {
  await run('kubectl expose deployment web -n default --name=headless --cluster-ip=None --port=81 --target-port=80')
  expect(await act(object('Service', 'headless'), 'Send a request')).toContain('Welcome to nginx')
})

it('offers to stop traffic in a cluster without external clients', async () => {
  expect([...mirror.machines.values()].map(({ role }) => role)).not.toContain('visitors')
  const press = async (label: string) => {
    const action = actionsOf(object('Service'), mirror, actionText.en).find((one) => one.label === label)
    if (!action || !('fault' in action)) throw new Error(`no ${label}`)
    await playground.submit({ type: 'chaos', fault: action.fault })
    await playground.runUntil(mirror.headMs + 2000)
  }
  await press('Send traffic')
  expect(mirror.entry?.target).toBe('service/default/web')
  await press('Stop traffic')
  expect(mirror.entry).toBeNull()
})

it('reads, crashes, labels and deletes a pod', async () => {
  const pod = object('Pod')
  expect(await act(pod, 'Logs')).toContain('nginx')
  for (const restarts of [1, 2, 3]) {
    await act(pod, 'Crash', 45)
    expect(find('Pod')?.pod?.restarts).toBe(restarts)
  }
  await act(pod, 'Previous logs')
  await act(pod, 'Label')
  expect(find('Pod')?.labels['tier']).toBe('web')
  expect(await act(pod, 'Delete', 1)).toContain('deleted')
})

it('changes a workload', async () => {
  for (const label of ['Scale up', 'Set image', 'Restart', 'Roll back', 'Autoscale', 'Set environment'])
    await act(object('Deployment'), label)
  expect(find('Deployment')?.replicas?.desired).toBe(2)
  expect(await act(object('Deployment'), 'Describe')).toMatch(/GREETING: +Hello/)
})

it('taints and drains a node, and reverses both', async () => {
  const machine: Target = { type: 'machine', name: 'worker-2' }
  await act(machine, 'Taint')
  expect(await act(machine, 'Drain', 60)).toContain('drained')
  for (const label of ['Uncordon', 'Remove taint']) await act(machine, label)
  expect(find('Node', 'worker-2')?.node).toMatchObject({ unschedulable: false, taints: [] })
})

it('offers to force a drain only where a pod has no controller', async () => {
  const machine: Target = { type: 'machine', name: 'worker-2' }
  for (const name of ['control-plane', 'worker-2'])
    expect(() => commandOf({ type: 'machine', name }, 'Force drain')).toThrow('no Force drain')
  await run(`kubectl run bare --image=nginx --overrides='{"spec":{"nodeName":"worker-2"}}'`, 10)
  expect(await act(machine, 'Force drain', 40)).toContain('pod/bare evicted')
})

it.each(['control-plane/kube-scheduler', 'worker-1/kubelet', 'worker-1/kube-proxy'])(
  'stops and starts %s',
  async (id) => {
    expect(await act({ type: 'component', id }, 'Logs')).not.toBe('')
    for (const label of ['Stop', 'Start']) {
      await act({ type: 'component', id }, label, 30)
      expect(mirror.components.get(id)?.alive).toBe(label === 'Start')
    }
  },
)

it('duplicates a pod without a controller, and labels the copy into and out of a Service', async () => {
  expect(() => commandOf(object('Pod'), 'Duplicate')).toThrow('no Duplicate')
  await run('kubectl run solo --image=nginx -n default', 30)
  await act(object('Pod', 'solo'), 'Duplicate', 15)
  const copy = find('Pod', 'solo-')
  expect(copy).toMatchObject({ labels: { run: 'solo' }, pod: { phase: 'Running' } })
  await act(object('Pod', 'solo-'), 'Label for Service web')
  expect(find('Service')?.service?.endpoints).toContain(copy?.uid)
  await act(object('Pod', 'solo-'), 'Remove label app=web')
  expect(find('Service')?.service?.endpoints).not.toContain(copy?.uid)
})

it.each([
  ['Pod', 'out-of-memory', 'manifest', undefined],
  ['Pod', 'image-pull', 'manifest', 'Edit YAML'],
  ['Deployment', 'out-of-memory', 'manifest', 'Edit YAML'],
  ['Ingress', 'no-ingress-controller', 'cluster', 'Set up Traefik'],
  ['Ingress', 'no-ingress-controller', 'manifest', 'Edit YAML'],
] as const)('the remedy for %s with %s (%s) is %s', (kind, cause, basis, label) => {
  const rest = { id: '', title: { en: '', ko: '' }, effects: [], evidence: '', command: '', standIn: 'true' }
  const problem = { ...rest, cause, basis, object: find(kind) ?? expect.unreachable() }
  expect(remedyOf(problem, mirror, actionText.en)?.action.label).toBe(label)
})

it('adds one disruption budget to a Deployment', async () => {
  await act(object('Deployment'), 'Add a disruption budget')
  expect(await run('kubectl get pdb web -n default -o jsonpath={.status.disruptionsAllowed}')).toBe('1')
  expect(() => commandOf(object('Deployment'), 'Add a disruption budget')).toThrow('no Add')
})

it('quotes a name with shell syntax', async () => {
  expect(await act(object('Role', hostileName), 'Describe')).toContain(hostileName)
  await act(object('Role', hostileName), 'Delete')
  expect(find('Role', hostileName)).toBeUndefined()
  expect(await run('ls')).not.toContain('injected')
})
