import type { Part, Topic } from '#workers/contract/lesson.ts'
import type { WalkthroughStepKey } from '#workers/contract/walkthrough.ts'
import { pick, type Step, step, type Values } from '../step.ts'
import { actSteps } from './act-steps.ts'
import { renamePart, withoutParts } from './closed-parts.ts'
import { plainError } from './errors.ts'
import { hopSteps } from './hop-steps.ts'
import { resultSteps } from './result-steps.ts'
import { actor, andMore, controller, count } from './step-phrases.ts'

const toleration = (v: Values): string => (v['tolerated'] ? ` The pod tolerates ${v['tolerated']}.` : '')

const sentences: Readonly<Record<WalkthroughStepKey, Step>> = {
  ...actSteps,
  ...resultSteps,
  send: step('kubectl sends the request', (v) => {
    if (v['fields'] === 'restartedAt' && v['value'])
      return `${actor(v)} asks the API server to change the restart time in the pod template of ${v['kind']} ${v['name']}.`
    const change = v['value'] ? `set the ${v['fields']} field of` : `change “${v['fields']}” in`
    return `${actor(v)} asks the API server to ${v['method'] === 'POST' ? 'create' : change} ${v['kind']} ${v['name']}${v['value'] ? ` to ${v['value']}` : ''}.`
  }),
  admit: step(
    'The API server checks it',
    () => 'The API server checks who you are and what you may do, then runs admission and validation.',
  ),
  store: step(
    'etcd stores it',
    (v) => `etcd stores ${v['kind']} ${v['name']}. So far, only the desired state has changed.`,
  ),
  'create-replica-set': step(
    'A controller creates a ReplicaSet',
    (v) => `The ${controller(v)} notices and creates a ReplicaSet for ${count(v['to'], 'replica')}.`,
  ),
  'create-job': step(
    'A controller creates a Job',
    (v) => `The schedule “${v['schedule']}” is due, so the CronJob controller creates Job ${v['name']}.`,
  ),
  'create-pod': step('A controller creates the pod', (v) =>
    v['pinnedTo']
      ? `The DaemonSet controller keeps one pod on each node ${v['selector'] ? `with ${v['selector']}` : 'that its tolerations and affinity allow'}, and creates ${v['name']} for ${v['pinnedTo']}.`
      : `The ${controller(v)} finds ${v['ownerKind'] === 'Job' ? 'the Job incomplete' : 'too few pods'} and creates ${v['name']}${andMore(v) ? `, the first of ${v['count']}` : ''}. It is Pending.`,
  ),
  schedule: step('The scheduler filters and scores', (v) =>
    v['isPinned']
      ? `The DaemonSet has tied the pod to ${v['node']}, so the scheduler only checks that it fits there.`
      : v['feasible'] === 1
        ? `The scheduler filters the nodes: only ${v['node']} fits, so no scoring is needed.${toleration(v)}`
        : `The scheduler filters the nodes (${v['feasible']} of ${v['evaluated']} fit), scores them, and picks ${v['node']}.${toleration(v)}`,
  ),
  unschedulable: step(
    'No node fits',
    (v) =>
      `The scheduler finds no node for the pod: ${v['message']}${v['taints'] ? ` Not tolerated: ${v['taints']}` : ''}`,
  ),
  bind: step(
    'The scheduler binds the pod',
    (v) => `The scheduler binds the pod to ${v['node']} through the API server. It never contacts the node.`,
  ),
  kubelet: step(
    'The kubelet takes over',
    (v) => `The kubelet on ${v['node']} learns of the pod through its watch and begins to set it up.`,
  ),
  pull: step(
    'containerd pulls the image',
    (v) => `containerd on ${v['node']} pulls the image ${v['image']} from the registry.`,
  ),
  'image-present': step(
    'The image is already there',
    (v) => `${v['node']} already has the image ${v['image']}, so containerd downloads nothing.`,
  ),
  init: step('An init container runs', (v) =>
    v['isSidecar']
      ? `The kubelet starts the sidecar ${v['container']} first. It keeps running beside the main containers.`
      : `The kubelet starts the init container ${v['container']}. The main containers wait until it has succeeded.`,
  ),
  start: step(
    'The container starts',
    (v) =>
      `The kubelet on ${v['node']} has containerd start the container ${v['container']}${andMore(v) ? ` (one of ${v['count']})` : ''}${v['mounted'] ? `, with ${v['mounted']} mounted` : ''}.`,
  ),
  ready: step(
    'The pod is Ready',
    (v) => `The kubelet reports ${v['name']} as Ready. It can now receive traffic at ${v['ip']}.`,
  ),
  finished: step(
    'The pod has finished',
    (v) => `Pod ${v['name']} has ended in the phase ${v['phase']}, and is not restarted.`,
  ),
  warning: step(
    'A warning is reported',
    (v) =>
      `${v['source'] ? `The ${v['source']} warns about` : 'Warning for'} ${v['name']}: ${plainError(v['message'])}`,
  ),

  'new-replica-set': step(
    'A new ReplicaSet is created',
    (v) =>
      `The pod template changed, so the Deployment controller creates a new ReplicaSet, ${v['name']}, with ${count(v['to'], 'replica')}.`,
  ),
  'scale-up': step(
    'The current ReplicaSet scales up',
    (v) => `The Deployment controller scales ReplicaSet ${v['name']} up from ${v['from']} to ${v['to']}.`,
  ),
  'new-pod-ready': step('A new pod is Ready', (v) => `Pod ${v['name']} has the current template and is Ready.`),
  'scale-down': step(
    'The old ReplicaSet scales down',
    (v) =>
      `${v['strategy'] === 'Recreate' ? 'With Recreate, old pods stop first:' : v['isUnavailable'] ? 'Unavailable pods go first, so' : 'Enough pods are available, so'} the Deployment controller scales the outgoing ReplicaSet down from ${v['from']} to ${v['to']}.`,
  ),
  repeat: step('The same steps repeat', () => 'This continues until every replica has the current template.'),
  'rollout-complete': step(
    'The rollout is complete',
    (v) => `The rollout is complete: every replica of ${v['name']} is up to date and available.`,
  ),

  'send-delete': step(
    'kubectl asks to delete the pod',
    (v) => `${actor(v)} asks the API server to ${v['method'] === 'POST' ? 'evict' : 'delete'} pod ${v['name']}.`,
  ),
  terminating: step('The pod is Terminating', (v) =>
    v['seconds'] === 0
      ? 'With a grace period of 0 seconds, the API server does not wait for any container to stop.'
      : `The pod is not removed yet. It is Terminating, with a grace period of ${v['seconds']} seconds.`,
  ),
  'endpoint-removed': step(
    'The Service stops using a pod',
    (v) =>
      `Pod ${v['name']} is no longer a ready endpoint of Service ${v['service']}${v['isUnselected'] ? ', whose selector does not match it' : ''}.`,
  ),
  stop: step('The old container stops', (v) =>
    v['seconds'] === 0
      ? `The kubelet on ${v['node']} has containerd kill the container ${v['container']} of ${v['name']} at once.`
      : `The kubelet on ${v['node']} has containerd send ${v['name']} the stop signal, by default SIGTERM. The container ${v['container']} has ${count(v['seconds'], 'second')} to exit.`,
  ),
  removed: step('The deleted pod is removed', (v) => `The API server removes pod ${v['name']} from etcd.`),
  'not-replaced': step(
    'The pod is not replaced',
    (v) => `Pod ${v['name']} is removed. No controller owns it, so nothing replaces it.`,
  ),
  replace: step(
    'A controller creates a replacement',
    (v) => `The ${controller(v)} finds a pod missing and creates a new one, ${v['name']}.`,
  ),

  ...hopSteps,
  'dns-query': step(
    'The client looks up the name',
    (v) => `“${v['client']}” asks its name server for the address of ${v['name']}.`,
  ),
  'dns-response': step('CoreDNS responds', (v) => `CoreDNS returns ${v['address']}.`),
  'dns-failed': step(
    'The name is not found',
    (v) => `The lookup of ${v['name']} ends with ${v['code']}. Check the Service’s name and namespace.`,
  ),
  'connect-direct': step(
    'The client connects',
    (v) => `“${v['client']}” connects directly to pod ${v['service']} at ${v['address']}.`,
  ),
  'connect-local': step(
    'The client connects',
    (v) => `The connection stays inside pod ${v['service']}: its containers share one IP address and localhost.`,
  ),
  connect: step(
    'The client connects',
    (v) => `“${v['client']}” connects to ${v['address']}. The address stands for the Service, not for one pod.`,
  ),
  'connect-outside': step(
    'The client connects',
    (v) => `A client connects to ${v['address']}, where Service ${v['service']} is exposed outside the cluster.`,
  ),
  endpoints: step(
    'The Service has endpoints',
    (v) => `Service ${v['service']} has ${count(v['count'], 'ready endpoint')}. kube-proxy’s rules choose among them.`,
  ),
  deliver: step(
    'The container receives it',
    (v) => `The container ${v['container']} in pod ${v['name']} listens on ${v['address']} and accepts the connection.`,
  ),
  connected: step('The connection works', (v) => `The packet reaches ${v['name']}, and the reply finds its way back.`),
  respond: step('The pod responds', (v) => {
    const response = `${v['name']} responds with HTTP ${v['status']}.`
    if (v['isClientPending']) return `${response} The client already runs; its status in the API lags behind.`
    if (v['isSameNode']) return `${response} The client is on the same node, so the request never left it.`
    return `${response} The request never passed through the API server.`
  }),
  'no-endpoints': step(
    'The Service has no endpoints',
    (v) =>
      `Service ${v['service']} has no Ready pods, so the connection is rejected. Check its selector and the pods’ status.`,
  ),
  'request-failed': step('The request fails', (v) => `The request is not delivered: ${v['reason']}.`),

  'node-off': step('The node loses power', (v) => `${v['node']} is powered off. All of its containers stop at once.`),
  'node-partitioned': step(
    'The node is cut off',
    (v) => `The network of ${v['node']} is cut. Its containers keep running.`,
  ),
  'node-kubelet-down': step(
    'The kubelet stops',
    (v) => `The kubelet on ${v['node']} has stopped, so nothing manages the containers there.`,
  ),
  'heartbeats-stop': step(
    'Heartbeats stop',
    (v) => `Heartbeats from ${v['node']} stop. The API still shows the last report: Ready.`,
  ),
  'not-ready': step(
    'The node becomes NotReady',
    (v) => `${v['seconds']} seconds after the failure, the node controller sets ${v['node']} to NotReady.`,
  ),
  taint: step(
    'The node is tainted',
    (v) =>
      `${v['node']} gets a NoExecute taint. ${v['pods'] === 0 ? 'It has no pods to evict.' : 'Its pods stay until their tolerations expire.'}`,
  ),
  evict: step(
    'A pod is evicted',
    (v) => `The toleration expires: ${v['name']} is evicted. It stays Terminating while the node is unreachable.`,
  ),
  stranded: step('The pod is not replaced', (v) =>
    v['ownerKind'] === ''
      ? `No controller owns ${v['name']}, so nothing replaces it.`
      : `A StatefulSet replaces ${v['name']} only once the old pod is known to be gone.`,
  ),
  'node-restored': step('The node is restored', (v) => {
    const causes = { partitioned: `The network of ${v['node']} is restored`, off: `${v['node']} is powered on` }
    return `${pick(v['actual'], causes, `The kubelet on ${v['node']} starts`)}, so its heartbeats can resume.`
  }),
}

/** Sentences for a lesson that has not taught a topic yet. */
export type SimplerSentences = Partial<Record<Topic | Part, Partial<Record<WalkthroughStepKey, Step['text']>>>>

const without = {
  ...withoutParts,
  taints: {
    taint: (v) => `${v['node']} may come back, so the cluster waits before it gives up on the pods there.`,
    evict: (v) => `The wait is over: the cluster gives up on ${v['name']}, and marks it Terminating.`,
    unschedulable: () => 'The pod stays Pending, because no node can take it.',
  },
  replicasets: {
    'roll-back': () => 'The Deployment returns to an earlier version.',
    shrink: (v) => `A controller notices, and asks for ${count(v['to'], 'pod')}.`,
    'delete-pod': (v) => `A controller deletes ${v['name']}${andMore(v)}.`,
    collect: (v) =>
      `The cluster deletes ${v['kind'] === 'Pod' ? v['name'] : 'what belonged to it'} too, because its owner was deleted.`,
    release: (v) => `The labels of ${v['name']} no longer match, so its controller releases it.`,
    adopt: (v) => `The labels of ${v['name']} match, so a controller adopts it.`,
    'create-replica-set': (v) => `A controller notices, and asks for ${count(v['to'], 'pod')}.`,
    'create-pod': (v) => `A controller finds too few pods and creates ${v['name']}.`,
    replace: (v) => `A controller finds a pod missing and creates a new one, ${v['name']}.`,
    'new-replica-set': () => 'The Deployment changed, so it begins to replace its pods.',
    'scale-up': (v) => `The Deployment goes from ${v['from']} to ${count(v['to'], 'up-to-date pod')}.`,
    'scale-down': (v) => `The Deployment goes from ${v['from']} to ${count(v['to'], 'old pod')}.`,
  },
} satisfies SimplerSentences

export const steps = {
  sentences,
  without,
  renamePart,
  kinds: {
    pod: 'Follow one pod',
    rollout: 'Rolling update',
    deletion: 'Deleted pod',
    request: 'Request to a Service',
    'pod-request': 'Request to a pod',
    lookup: 'Name lookup',
    'node-failure': 'Node failure',
    change: 'Your action',
    event: 'In the cluster',
  },
  caption: 'Caption',
  next: 'Next',
  back: 'Back',
  resume: 'Resume',
  skip: 'Skip',
  skipHint: 'Skip these steps, and show the cluster as it is now',
  behind: 'Replay',
  behindHint: 'The picture is behind the cluster. Your next command acts in the present.',
  hold: 'Hold',
  holdHint: 'Stay on this step',
  autoPlay: 'Autoplay',
  autoPlayHint: 'Advance through the steps automatically',
  showAll: (position: string) => `Step ${position}: show all steps`,
  earlier: 'Recent step lists',
  waiting: 'More steps will appear as they happen.',
  stalled: 'Time has passed, but the next step has not happened. Check for warnings or a stopped component.',
  expired: 'This step is older than the recorded history, so the diagram cannot show it.',
  starting: 'The cluster is paused. Press Next to follow the request step by step.',
  why: 'Why?',
  glossary: 'Open the glossary',
  empty: 'Apply a manifest or choose a walkthrough. Each step that the cluster takes is listed here.',
  failed: 'The command failed.',
  powerOn: (node: string) => `Power on ${node}`,
  retry: 'Run it in the terminal to see why',
  tryHeading: 'Start a walkthrough',
  needsDeployment: 'The other walkthroughs need a running Deployment. Start with “Follow one pod”.',
  outage: {
    machine: 'Actual state',
    api: 'The API says',
    actual: { off: 'Powered off', partitioned: 'Running, but unreachable', 'kubelet-down': 'Running, kubelet stopped' },
    actualPods: (n: number) => `${count(n, 'pod')} running`,
    reportedPods: (n: number) => `${count(n, 'pod')} Running`,
    'not-ready': (time: string) => `NotReady within ${time}`,
    eviction: (time: string) => `Eviction in ${time}`,
    skip: 'Skip the wait',
    summary: (node: string, actual: string, reported: string) => `${node}: ${actual}. The API says ${reported}.`,
  },
}
