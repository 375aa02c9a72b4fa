// A fake cluster for diagram development and component tests: plausible frames without Kubernetes.
import type { ClusterApi } from '#workers/contract/cluster-api.ts'
import type { Frame } from '#workers/contract/frame.ts'
import type { Recording } from '#workers/contract/recording.ts'
import type {
  ComponentView,
  MachineView,
  MessageShape,
  MessageView,
  ObjectView,
  PodLook,
  PodView,
  TraceLine,
} from '#workers/contract/views.ts'
import { emptyFrame } from '../../state/testing/empty-frame.ts'
import type { ClusterLink } from '../connect.ts'

/** `?fake=empty` is idle, `?fake=busy` has a pod in every visual state, and `?fake=100` runs that many pods with moving messages. */
export function openFakeCluster(query: URLSearchParams): ClusterLink {
  const kind = query.get('fake') || 'busy'
  return { api: fakeApi(kind), terminate: () => clearInterval(timer), onCrash: () => undefined }
}

let timer: ReturnType<typeof setInterval> | undefined
const looks: readonly (readonly [PodLook, string])[] = [
  ['ready', 'Running'],
  ['running', 'Running'],
  ['ready', 'Running'],
  ['creating', 'ContainerCreating'],
  ['backoff', 'CrashLoopBackOff'],
  ['terminating', 'Terminating'],
  ['completed', 'Completed'],
  ['failed', 'Error'],
  ['unknown', 'Unknown'],
]

function fakeApi(kind: string): ClusterApi {
  let emit: (frame: Frame) => void = () => undefined
  let base = emptyFrame()
  let machines: readonly MachineView[] = []
  let messageId = 1
  let crowd: readonly ObjectView[] = []
  let ways: readonly FakeWay[] = []
  const update = (change: Partial<Frame>) => {
    const next = { ...emptyFrame(), ...pick(base), number: base.number + 1, ...change }
    base = { ...next, headMs: next.nowMs }
    emit(base)
  }
  const tick = () => {
    if (!base.playing) return
    const nowMs = base.nowMs + 16 * base.rate
    const messages = kind === 'empty' ? [] : chatter(ways, nowMs, () => messageId++, kind)
    update({ nowMs, messages, trace: messages.map(lineOf), objects: restless(crowd, base.number) })
  }
  return {
    start: async (recording: Recording, onFrame) => {
      emit = onFrame
      machines = recording.topology.machines.map((machine) => ({
        ...machine,
        on: true,
        partition: 'none',
        extraLatencyMs: 0,
      }))
      if (kind === 'busy')
        machines = machines.map((machine) => (machine.name === 'worker-3' ? { ...machine, on: false } : machine))
      base = { ...base, seed: recording.seed, nowMs: 42_000, rate: 1, playing: true, speed: 1, booted: true }
      const objects = objectsFor(kind, machines)
      ways = waysBetween(machines)
      crowd = Number(kind) > 1000 ? objects.filter(({ pod, namespace }) => pod && namespace !== 'kube-system') : []
      update({ number: 1, machines, components: machines.flatMap(componentsOf), ...withPodSlots(objects) })
      clearInterval(timer)
      timer = setInterval(tick, 16)
      return 'unknown'
    },
    play: async () => update({ playing: true, rate: 1 }),
    pause: async () => update({ playing: false, rate: 0 }),
    setSpeed: async (speed) => update({ speed, rate: speed === 'story' ? 0.02 : speed }),
    step: async () => {
      update({ nowMs: base.nowMs + 1, playing: false, rate: 0 })
      return true
    },
    stepBack: async () => false,
    seek: async () => base.nowMs,
    cancel: async () => undefined,
    timeline: async (fromMs, toMs) => ({ fromMs, toMs, landmarks: [], changes: [], requests: [] }),
    outcome: async () => ({ nowMs: base.nowMs, hash: '', objects: [], events: [], isCut: false }),
    apply: async () => [],
    changeMachine: async () => '',
    planImport: () => Promise.reject(new Error('the fake cluster cannot import')),
    describedWorkloads: async () => [],
    draftClusterDescription: () => Promise.reject(new Error('the fake cluster has no application')),
    planDescribedNodes: async () => ({ changes: [], command: '' }),
    drafts: async () => ({ documents: [], fields: [], places: {}, completions: [] }),
    writeManifest: async () => undefined,
    draftImageDescription: () => Promise.reject(new Error('the fake cluster has no images')),
    appliedText: async () => undefined,
    putFile: async () => undefined,
    syncFiles: async (open) => open.map(({ id, name }) => ({ id, name })),
    readFiles: async (files) => files,
    userFiles: async () => [],
    listFiles: async () => undefined,
    exportFiles: async () => [],
    chartRelease: async () => undefined,
    present: async () => ({ seed: 1 }),
    figureRun: async (recording) => ({ recording, values: { replaced: [], programs: [] } }),
    secrets: async () => ({ values: [], names: [] }),
    sharedContents: async () => ({ files: [], images: [], credentials: [] }),
    exec: () => Promise.reject(new Error('The fake cluster has no shell.')),
    closeTerminal: async () => undefined,
    interrupt: async () => undefined,
    input: async () => undefined,
    complete: async () => ({ from: 0, candidates: [] }),
    parseYaml: async () => [],
    needsMoreLines: async () => false,
    chaos: async () => undefined,
    columnsOf: async () => ['NAME', 'STATUS', 'AGE'].map((name) => ({ name, wideOnly: false, numeric: false })),
    problems: async () => [],
    details: async () => undefined,
    browse: async ({ path, method }) => ({ type: 'failure', url: path, method, cause: 'power' }),
    programStatus: async () => undefined,
    machineDetails: async () => ({ type: 'error', message: 'The fake cluster has no machines.' }),
    inspect: async () => undefined,
    why: async () => ({ origin: 'forgotten', steps: [], spans: [] }),
    placement: async () => undefined,
    verdicts: async () => undefined,
    describeRecord: async () => undefined,
    unreadableCheckpoints: async () => [],
    recording: async () => ({ version: 1, seed: base.seed, topology: { machines }, inputs: [], untilMs: base.nowMs }),
    story: async () => ({ lists: [], isStarting: false, outages: [] }),
    moveStory: async () => false,
    fingerprint: async () => ({ hash: '0', records: 0, nowMs: base.nowMs }),
    view: async () => ({ atMs: base.nowMs }),
    ping: async () => undefined,
  }
}

function componentsOf(machine: MachineView): readonly ComponentView[] {
  const states: Readonly<Record<string, Readonly<Record<string, unknown>>>> = {
    etcd: { revision: 1204, leader: 'control-plane', role: 'StateLeader', term: 2, keys: 318, dbBytes: 2_400_000 },
    'kube-apiserver': { requestsInFlight: 3, requests: 8211, watches: 46 },
    'kube-scheduler': { active: 1, backoff: 0, unschedulable: 1, inHand: 'default/web-7c9d8f6b5-k2x4p' },
    'kube-controller-manager': { leader: true, controllers: { deployment: { depth: 2, inHand: 'default/web' } } },
    kubelet: { pods: 4, inHand: '' },
    containerd: { containers: 6, pulling: 'nginx:1.27' },
    'kube-proxy': { services: 4, rules: 23 },
    kubectl: {},
    registry: {},
  }
  const names = {
    laptop: ['kubectl'],
    registry: ['registry'],
    cloud: ['cloud'],
    visitors: ['visitors'],
    'load-balancer': ['haproxy'],
    etcd: ['etcd'],
    worker: ['kubelet', 'containerd', 'kube-proxy'],
    'control-plane': Object.keys(states).filter((name) => name !== 'kubectl' && name !== 'registry'),
  }[machine.role]
  return names.map((name) => ({
    id: `${machine.name}/${name}`,
    machine: machine.name,
    name,
    alive: machine.on,
    restarts: 0,
    state: states[name] ?? {},
  }))
}

function objectsFor(kind: string, machines: readonly MachineView[]): readonly ObjectView[] {
  const nodes = machines.filter((machine) => machine.role === 'worker' || machine.role === 'control-plane')
  const workers = nodes.filter((machine) => machine.role === 'worker')
  const system = nodes.map((node, index) =>
    podOf(`kube-proxy-${index}`, 'kube-system', 'proxy', node.name, 'ready', 'Running', 0),
  )
  const many = Number(kind) || 0
  const owners = ['web', 'store', 'cache', 'worker', 'batch', 'api', 'queue', 'mail', 'auth', 'cron', 'log']
  const pods: ObjectView[] =
    kind === 'empty'
      ? []
      : Array.from({ length: many || 22 }, (_, index) => {
          const owner = owners[index % owners.length] ?? 'web'
          const [look, status] = many
            ? (looks[0] ?? ['ready', 'Running'])
            : (looks[index % looks.length] ?? ['ready', 'Running'])
          const node = workers[index % workers.length]?.name ?? ''
          const namespace = many ? (namespaces[index % 4] ?? 'default') : 'default'
          return podOf(`${owner}-7c9d8f6b5-${suffix(index)}`, namespace, owner, node, look, status, index)
        })
  if (kind === 'busy')
    for (let i = 0; i < 4; i++)
      pods.push(podOf(`big-5d8b7-${suffix(i)}`, 'default', 'big', '', 'pending', 'Pending', i))
  return [
    ...namespaces.map(namespaceOf),
    ...nodes.map(nodeOf),
    ...system,
    ...pods,
    ...services(kind === 'empty' ? [] : pods),
  ]
}

/** Assigns each pod the next slot in its pod area, and each owner the next color. */
function withPodSlots(objects: readonly ObjectView[]): Pick<Frame, 'objects' | 'podSlots' | 'colours'> {
  const taken = new Map<string, number>()
  const podSlots = objects.flatMap(({ uid, pod }) => {
    if (!pod) return []
    const place = taken.get(pod.node) ?? 0
    taken.set(pod.node, place + 1)
    return [{ uid, hold: pod.node, place }]
  })
  const roots = new Set(objects.flatMap(({ pod, namespace, root }) => (pod && namespace !== 'kube-system' ? root : [])))
  return { objects, podSlots, colours: [...roots].map((root, index) => ({ root, colour: index % 11 })) }
}

const blank = { labels: {}, resourceVersion: 1, record: 1, createdAtMs: 1000, owner: '', cells: [] }

function podOf(
  name: string,
  namespace: string,
  owner: string,
  node: string,
  look: PodLook,
  status: string,
  index: number,
): ObjectView {
  const pod: PodView = {
    containerStates: [],
    node,
    ip: `10.244.1.${index + 2}`,
    phase: 'Running',
    status,
    look,
    ready: look === 'ready' ? 1 : 0,
    containers: 1,
    restarts: look === 'backoff' ? 4 : 0,
    cpuMillis: 100,
    memoryBytes: 128 * 2 ** 20,
    reason: look === 'pending' ? '0/4 nodes are available: 3 Insufficient cpu.' : '',
  }
  return {
    ...blank,
    uid: `pod-${name}`,
    apiVersion: 'v1',
    kind: 'Pod',
    plural: 'pods',
    namespace,
    name,
    owner: `rs-${owner}`,
    root: `deployment-${owner}`,
    cells: [name, status, '12s'],
    pod,
    ...(look === 'terminating' && { goneAtMs: 65_000 }),
  }
}

const namespaces = ['default', 'shop', 'batch', 'monitoring']

function namespaceOf(name: string): ObjectView {
  const uid = `namespace-${name}`
  return { ...blank, uid, apiVersion: 'v1', kind: 'Namespace', plural: 'namespaces', namespace: '', name, root: uid }
}

function nodeOf(machine: MachineView, index: number): ObjectView {
  return {
    ...blank,
    uid: `node-${machine.name}`,
    apiVersion: 'v1',
    kind: 'Node',
    plural: 'nodes',
    namespace: '',
    name: machine.name,
    labels: { 'topology.kubernetes.io/zone': `zone-${'abc'[index % 3]}` },
    root: `node-${machine.name}`,
    cells: [machine.name, 'Ready', '5m'],
    node: {
      ready: machine.on ? 'True' : 'Unknown',
      unschedulable: machine.name === 'worker-2',
      taints: machine.role === 'control-plane' ? ['node-role.kubernetes.io/control-plane:NoSchedule'] : [],
      allocatableCpuMillis: machine.cpuMillis,
      allocatableMemoryBytes: machine.memoryBytes,
      allocatablePods: 110,
    },
  }
}

function services(pods: readonly ObjectView[]): readonly ObjectView[] {
  return ['kubernetes', 'kube-dns', 'web', 'store'].map((name, index) => ({
    ...blank,
    uid: `service-${name}`,
    apiVersion: 'v1',
    kind: 'Service',
    plural: 'services',
    namespace: index < 2 ? 'kube-system' : 'default',
    name,
    root: `service-${name}`,
    service: {
      type: 'ClusterIP',
      clusterIP: `10.96.0.${index + 1}`,
      ports: ['80/TCP'],
      firstPort: 80,
      nodePort: 0,
      externalIP: '',
      targets: ['80 → 8080'],
      unready: [],
      endpoints: pods.filter((pod) => pod.name.startsWith(name)).map((pod) => pod.uid),
      addresses: pods.filter((pod) => pod.name.startsWith(name)).length,
    },
  }))
}

function suffix(index: number): string {
  return (index * 7919 + 46_656).toString(36).slice(-5)
}

type FakeWay = readonly [from: string, to: string, shape: MessageShape]

function waysBetween(machines: readonly MachineView[]): readonly FakeWay[] {
  const workers = machines.filter((machine) => machine.role === 'worker' && machine.on)
  const hub = 'control-plane/kube-apiserver'
  return [
    [hub, 'control-plane/etcd', 'write'],
    ['control-plane/etcd', hub, 'answer'],
    [hub, 'control-plane/kube-scheduler', 'watch'],
    ['control-plane/kube-controller-manager', hub, 'write'],
    ['laptop/kubectl', hub, 'read'],
    ...workers.flatMap(({ name }): readonly FakeWay[] => [
      [`${name}/kubelet`, hub, 'write'],
      [hub, `${name}/kubelet`, 'watch'],
      [`${name}/kubelet`, `${name}/containerd`, 'cri'],
      [`${name}/containerd`, 'registry/registry', 'packet'],
      [`${name}/kube-proxy`, hub, 'refused'],
    ]),
  ]
}

/** In a large cluster, some pods change state in every frame. */
function restless(crowd: readonly ObjectView[], frame: number): readonly ObjectView[] {
  if (crowd.length === 0) return []
  return Array.from({ length: restlessPods }, (_, index) => {
    const object = crowd[(frame * 7919 + index * 104_729) % crowd.length] as ObjectView
    // Most pods are healthy; an unhealthy pod stays that way until its next turn.
    const [look, status] = looks[(frame + index) % 60 < looks.length ? (frame + index) % 60 : 0] ?? ['ready', 'Running']
    return { ...object, record: frame, pod: { ...(object.pod as PodView), look, status } }
  })
}
const restlessPods = 40

function chatter(ways: readonly FakeWay[], nowMs: number, nextId: () => number, kind: string): readonly MessageView[] {
  const count = Number(kind) ? 3 : nowMs % 3 < 1 ? 1 : 0
  return Array.from({ length: count }, (_, index) => {
    const id = nextId()
    const [from, to, shape] = ways[(id * 31 + index) % ways.length] ?? ['', '', 'read']
    return {
      id,
      exchange: id,
      shape,
      from,
      to,
      sentAtMs: nowMs - 4,
      arrivesAtMs: nowMs + 1,
      label: `POST pods ${id}`,
      about: '',
      root: id % 3,
    }
  })
}

function lineOf(message: MessageView): TraceLine {
  const { id, sentAtMs, root, from, label } = message
  return { id, atMs: sentAtMs, cause: 0, root, type: 'message', source: from, text: label, about: '' }
}

function pick({ number, nowMs, rate, playing, speed, seed, booted }: Frame) {
  return { number, nowMs, rate, playing, speed, seed, booted }
}
