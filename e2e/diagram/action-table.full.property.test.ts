// Every row of the action table runs and has its effect. A seed chooses the order, the workload's kind and the prompts' values.

import { readdirSync, readFileSync } from 'node:fs'
import fc from 'fast-check'
import { expect, it } from 'vitest'
import type { DirectAction } from '../../src/actions/direct-action.ts'
import { actionsOf, objectOf } from '../../src/actions/table/actions-of.ts'
import { bindAction, replacementActions } from '../../src/actions/table/placement.ts'
import { type Position, planMove } from '../../src/bridge/undo/plan-move.ts'
import { actionText } from '../../src/i18n/explain/actions.ts'
import { foldFrame } from '../../src/state/cluster/follow-cluster.ts'
import { createMirror } from '../../src/state/cluster/mirror.ts'
import { topologyOf } from '../../workers/cluster/topology.ts'
import type { Target } from '../../workers/contract/target.ts'
import { standBy } from '../../workers/playground/saved/standby.ts'
import { TestRun } from '../../workers/playground/saved/testing/test-run.ts'
import { caseCount } from '../../workers/simulation/testing/soak.ts'

type Step = {
  /** `Kind/start of the name`, `machine/NAME` or `component/ID`. */
  readonly on: string
  /** The action's name, or its first word. */
  readonly action: string
  /** What is entered at its prompt. */
  readonly value?: string
  /** A command that prints `shows` only after the action. Without one, the action only reads, and prints that itself. */
  readonly probe?: string | ((session: Session) => unknown)
  readonly shows: string
}
/** Steps that build on each other, and leave the machines as they found them. */
type Scenario = { readonly setUp?: string; readonly load?: string; readonly steps: readonly Step[] }
type Values = { readonly kind: string; readonly word: string; readonly text: string; readonly number: number }

const get = (what: string, path: string): string => `kubectl get ${what} -o jsonpath='<{${path}}>'`
const step = (on: string, action: string, shows: string, probe?: Step['probe'], value?: string): Step => ({
  on,
  action,
  shows,
  ...(probe && { probe }),
  ...(value && { value }),
})
const toggle = (on: string, action: string, probe: Step['probe'], ...states: string[]): Scenario => ({
  steps: states.map((state) => step(on, action, state, probe)),
})
const runPod = (name: string, spec: object): string =>
  `kubectl run ${name} --image=nginx --annotations=note=kept --overrides='${JSON.stringify({ spec })}'`

function createWorkload(kind: string, name: string): string {
  const labels = { app: name }
  const template = { metadata: { labels }, spec: { containers: [{ name: 'main', image: 'nginx:1.28' }] } }
  const spec = { selector: { matchLabels: labels }, template }
  return `echo '${JSON.stringify({ apiVersion: 'apps/v1', kind, metadata: { name }, spec })}' | kubectl create -f -`
}

function scenariosOf({ kind, word, text, number }: Values): Scenario[] {
  const [app, web, service, node] = [`${kind}/app`, 'Deployment/web', 'Service/web', 'machine/worker-2']
  const container = (field: string): string => get(app, `.spec.template.spec.containers[0].${field}`)
  const cordoned = get('node/worker-2', '.spec.unschedulable')
  const taint = get('node/worker-2', `.spec.taints[?(@.key=="${word}")].effect`)
  const endpoints = `kubectl get endpointslices -o yaml | grep -q 'name: guest' && echo member || echo outside`
  const traffic = ({ mirror }: Session): boolean =>
    [...mirror.components.values()].some(({ name, state }) => name === 'visitors' && state['service'])
  const machine = ({ mirror }: Session): string => JSON.stringify(mirror.machines.get('worker-2'))
  const isAlive =
    (id: string) =>
    ({ mirror }: Session) =>
      mirror.components.get(id)?.alive
  const bootId = get('node/worker-2', '.status.nodeInfo.bootID')
  const mover = get('pods -l app=mover', '.items[*].spec.nodeName')
  return [
    {
      setUp: createWorkload(kind, 'app'),
      steps: [
        step(app, 'image', '<nginx:1.29>', container('image'), 'nginx:1.29'),
        step(app, 'undo', '<nginx:1.28>', container('image')),
        step(app, 'env', `<${number} ${text}>`, container('env[*].value'), `A=${number} B=${text}`),
        step(app, 'env', '<B>', container('env[*].name'), 'A-'),
        step(app, 'restart', 'restartedAt', get(app, '.spec.template.metadata')),
        step(app, 'describe', 'nginx:1.28'),
        step(app, 'delete', 'NotFound', `kubectl get ${app}`),
      ],
    },
    {
      setUp: `${createWorkload('Deployment', 'web')}; ${runPod('guest', {})}`,
      steps: [
        step(web, 'more', '<2>', get(web, '.status.readyReplicas')),
        step(web, 'fewer', '<1>', get(web, '.status.replicas')),
        step(web, 'expose', `<${number}>`, get(service, '.spec.ports[0].port'), `${number}`),
        step(web, 'autoscale', `<${number}>`, get('hpa/web', '.spec.maxReplicas'), `${number}`),
        step(web, 'budget', '<1>', get('pdb/web', '.status.expectedPods')),
        step('Pod/guest', 'join web', 'member', endpoints),
        step('Pod/guest', 'unlabel', 'outside', endpoints),
        step(service, 'select run=guest', '<guest>', get(service, '.spec.selector.run')),
      ],
    },
    {
      setUp: `${runPod('solo', {})}; kubectl expose pod solo --port=80`,
      steps: [
        step('Service/solo', 'request', 'Welcome to nginx'),
        step('Service/solo', 'browse', 'Forwarding from'),
        step('Service/solo', 'expose', '<NodePort>', get('service/solo', '.spec.type')),
        ...toggle('Service/solo', 'traffic', traffic, 'true', 'false').steps,
        step('Pod/solo', 'logs', 'GET /'),
        step('Pod/solo', 'shell', '# '),
        step('Pod/solo', 'crash', '<1>', get('pod/solo', '.status.containerStatuses[0].restartCount')),
        step('Pod/solo', 'previous-logs', 'GET /'),
        step('Pod/solo', 'label', 'pod/solo', `kubectl get pods -o name -l a=${word},b=2`, `a=${word} b=2`),
        step('Pod/solo', 'duplicate', '<kept kept>', get('pods -l run=solo', '.items[*].metadata.annotations.note')),
      ],
    },
    {
      setUp: 'kubectl run busy --image=myorg/busy:1 --port=8080 --expose',
      load: 'service/default/busy',
      steps: [
        step('Pod/busy', 'cost', '"default/busy":7', ({ api }) => JSON.stringify(api.trafficFlows.at(-1)?.fault), '7'),
        step('Service/busy', 'traffic', 'false', traffic),
      ],
    },
    {
      setUp: `kubectl create cronjob report --image=busybox --schedule='0 0 29 2 *' -- date`,
      steps: [
        step('CronJob/report', 'run', '<1>', get('job/report-manual-1', '.status.succeeded')),
        ...toggle('CronJob/report', 'suspend', get('cronjob/report', '.spec.suspend'), '<true>', '<false>').steps,
      ],
    },
    {
      setUp: runPod('unbound', { schedulerName: 'none' }),
      steps: [
        step('Pod/unbound', 'bind', '<worker-2>', get('pod/unbound', '.spec.nodeName')),
        step(node, 'force-drain', 'NotFound', 'kubectl get pod unbound'),
        step(node, 'cordon', '<>', cordoned),
      ],
    },
    {
      setUp: `kubectl cordon worker-2; ${createWorkload('Deployment', 'mover')}; kubectl rollout status deploy/mover; kubectl uncordon worker-2`,
      steps: [
        step('Pod/mover', 'replace', '<worker-2>', mover),
        step('machine/worker-1', 'cordon', '<>', get('node/worker-1', '.spec.unschedulable')),
        step(node, 'drain', '<worker-1>', mover),
        step(node, 'cordon', '<>', cordoned),
        step('Pod/mover', 'pin', '<worker-2>', mover),
      ],
    },
    {
      steps: [
        step(node, 'taint', '<NoSchedule>', taint, `${word}=${number}:NoSchedule`),
        step(node, 'untaint', '<>', taint),
        step(node, 'shell', '@worker-2'),
        step('component/laptop/kubectl', 'no-config', 'localhost:8080'),
        step('component/worker-1/kubelet', 'logs', 'kubelet['),
        step('component/worker-1/kubelet', 'crash', 'NRestarts=1', 'ssh worker-1 systemctl show kubelet -p NRestarts'),
      ],
    },
    {
      setUp: `boot=$(${bootId})`,
      steps: [step(node, 'reboot', 'rebooted', `[ "$(${bootId})" = "$boot" ] || echo rebooted`)],
    },
    toggle(node, 'cordon', cordoned, '<true>', '<>'),
    toggle(node, 'power', machine, '"on":false', '"on":true'),
    toggle(node, 'network', machine, '"partition":"both"', '"partition":"none"'),
    toggle(node, 'unit containerd', isAlive('worker-2/containerd'), 'false', 'true'),
    ...['control-plane/kube-scheduler', 'worker-2/kubelet', 'worker-1/kube-proxy'].map((id) =>
      toggle(`component/${id}`, 'stop', isAlive(id), 'false', 'true'),
    ),
  ]
}

class Session extends TestRun {
  readonly mirror = createMirror()
  override onFrame: TestRun['onFrame'] = (frame) => foldFrame(this.mirror, frame)

  async wait(seconds: number): Promise<void> {
    await this.api.runUntil(this.frame.headMs + seconds * 1000)
  }

  targetOf(on: string): Target {
    const [kind, name = ''] = on.split(/\/(.*)/)
    if (kind === 'machine') return { type: 'machine', name }
    if (kind === 'component') return { type: 'component', id: name }
    const object = [...this.mirror.objects.values()].find(
      (one) => one.kind === kind && one.name.startsWith(name) && one.goneAtMs === undefined,
    )
    return { type: 'object', uid: object?.uid ?? '' }
  }

  /** Includes what dropping a pod on worker-2 offers. */
  actionOf({ on, action }: Step): DirectAction {
    const target = this.targetOf(on)
    const object = objectOf(target, this.mirror)
    const drop = object?.pod && ([object, 'worker-2', this.mirror, actionText.en] as const)
    const found = [
      ...actionsOf(target, this.mirror, actionText.en, { isOnBoard: true }),
      ...(drop ? [bindAction(...drop), ...replacementActions(...drop)] : []),
    ].find((one) => `${one?.name} `.startsWith(`${action} `))
    if (!found) throw new Error(`${on} has no action ${action}`)
    return found
  }

  /** The objects before each action that has an effect, by the index of its input. */
  readonly before = new Map<number, { readonly label: string; readonly objects: readonly unknown[] }>()

  /** Submits the action as the page does, and returns its output. */
  async perform(action: DirectAction, value = ''): Promise<string> {
    if ('open' in action) throw new Error(`${action.name} is not an input`)
    if ('fault' in action) return this.api.submit({ type: 'chaos', fault: action.fault }).then(() => '')
    const fault = 'prompt' in action && action.prompt.numeric?.faultOf?.(Number(value))
    if (fault) return this.api.submit({ type: 'chaos', fault }).then(() => '')
    const line = 'prompt' in action ? action.prompt.lineOf(value) : action.line
    const isInteractive = 'opensTab' in action
    let code: unknown
    this.output = ''
    const { result } = await this.api.submit({ type: 'exec', line, terminal: isInteractive ? 1 : 90 })
    void result.then((ended) => (code = ended))
    await this.api.runUntil(this.frame.headMs + (isInteractive ? 3000 : 120_000), () => code !== undefined)
    expect(code, `${line}\n${this.output}`).toBe(isInteractive ? undefined : Number(action.name === 'no-config'))
    if (isInteractive) await this.api.submit({ type: 'close-terminal', terminal: 1 })
    return this.output
  }
}

/** A read changes neither Undo nor a pending Redo, even as the first command of its shell. */
async function checkRead(session: Session, label: string, read: () => Promise<void>): Promise<void> {
  const before = await session.api.recording(undefined, 'none')
  const inputCount = before.inputs.length
  const pending = { type: 'exec', line: 'touch undone', atMs: before.untilMs } as const
  const recording = { ...before, inputs: [...before.inputs, pending], changes: [...(before.changes ?? []), inputCount] }
  await session.api.submit({ type: 'close-terminal', terminal: 90 })
  await read()
  await session.wait(1)
  const run = await session.api.recording(undefined, 'none')
  expect(run.changes, `Undo after ${label}`).toEqual(before.changes)
  expect(planMove('redo', { run, undone: { recording, inputCount } })?.change, `Redo after ${label}`).toBe(pending)
}

async function checkStep(session: Session, one: Step): Promise<void> {
  const { probe, shows, value } = one
  const label = `${one.action} on ${one.on}`
  const perform = (): Promise<string> => session.perform(session.actionOf(one), value)
  if (!probe) return checkRead(session, label, async () => expect(await perform(), label).toContain(shows))
  const look = async (): Promise<string> =>
    typeof probe === 'string' ? await session.sh(probe) : String(probe(session))
  expect(await look(), `before ${label}`).not.toContain(shows)
  session.before.set(session.api.inputs.length, { label, objects: session.api.liveObjects })
  await perform()
  for (let tries = 0; tries < 30; tries++) {
    await session.wait(3)
    if ((await look()).includes(shows)) break
  }
  expect(await look(), label).toContain(shows)
}

/** Undoes everything and redoes it. One standby replays each of the runs on the way. */
async function checkUndo(session: Session): Promise<void> {
  const whole = await session.api.recording(undefined, 'none')
  const undone: Position[] = [{ run: whole, undone: undefined }]
  for (let at = planMove('undo', { run: whole, undone: undefined }); at; at = planMove('undo', at)) undone.unshift(at)
  const stops = undone.map(({ run }) => run.inputs.length)
  expect([...session.before].flatMap(([index, { label }]) => (stops.includes(index) ? [] : label))).toEqual([])
  const copy = new TestRun()
  let opened: Promise<void> | undefined
  for (const [at, position] of undone.entries()) {
    const { run } = position
    expect(planMove('redo', position)?.run).toEqual(undone[at + 1]?.run)
    standBy(copy.api, run, run === whole)
    opened ??= copy.start(run)
    const before = session.before.get(run.inputs.length)
    if (!before) continue
    const patience = { interval: 10, timeout: 120_000, message: `Undo of ${before.label}` }
    await expect.poll(async () => (await copy.api.fingerprint()).nowMs, patience).toBe(run.untilMs)
    await expect.poll(() => JSON.stringify(copy.api.liveObjects), patience).toBe(JSON.stringify(before.objects))
  }
  await opened
  expect(copy.replayed).toBe('same')
}

const sample = scenariosOf({ kind: '', word: '', text: '', number: 0 })

it('has a step for every row of the table', () => {
  const rows = readdirSync('src/actions/table')
    .filter((file) => !file.endsWith('.test.ts'))
    .flatMap((file) => [
      ...readFileSync(`src/actions/table/${file}`, 'utf8').matchAll(/\b(?:name: |scale\()['`]([a-z-]+)/g),
    ])
    .map(([, name]) => name)
  const covered = sample.flatMap(({ steps }) => steps.map(({ action }) => action.split(' ')[0]))
  // These only open a part of the page.
  expect(new Set([...covered, 'edit', 'placement', 'edit-traffic', 'why-failed'])).toEqual(new Set(rows))
})

it('runs every action, with its effect, and undoes and redoes it', async () => {
  const values = fc.record({
    kind: fc.constantFrom('Deployment', 'StatefulSet', 'DaemonSet'),
    word: fc.stringMatching(/^[a-z]{1,8}$/),
    text: fc.constantFrom("it's $(HOST); `id`", 'two words', '0o14', '안녕'),
    number: fc.integer({ min: 2, max: 9000 }),
  })
  const order = fc.shuffledSubarray([...sample.keys()], { minLength: sample.length })
  const property = fc.asyncProperty(fc.nat(1000), values, order, async (seed, chosen, indexes) => {
    const session = new Session()
    await session.start({
      version: 2,
      seed,
      topology: topologyOf(2, 'single', undefined, 'page'),
      inputs: [],
      untilMs: 0,
    })
    for (const { setUp = '', load, steps } of indexes.flatMap((index) => scenariosOf(chosen)[index] ?? [])) {
      await session.sh(`${setUp}\nsleep 30`)
      if (load) await session.api.chaos({ type: 'traffic', target: load, perSecond: 2, shape: 'steady' })
      if (load) await session.wait(5)
      for (const one of steps) await checkStep(session, one)
      if (setUp) await session.sh('kubectl delete deployments,cronjobs,pods --all')
    }
    await checkUndo(session)
  })
  await fc.assert(property, { seed: 1, numRuns: caseCount({ normal: 2, soak: 30 }), endOnFailure: true })
}, 900_000)
