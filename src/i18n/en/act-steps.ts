import type { ActKey } from '#workers/contract/walkthrough.ts'
import { pick, type Step, step, type Values } from '../step.ts'
import { actor, andMore, controller, count, object } from './step-phrases.ts'

const listChange =
  (noun: string) =>
  (v: Values): string => {
    if (!v['removed']) return `${actor(v)} adds the ${noun} ${v['added']} to ${object(v)}.`
    if (!v['added']) return `${actor(v)} removes the ${noun} ${v['removed']} from ${object(v)}.`
    return `${actor(v)} replaces the ${noun} ${v['removed']} of ${object(v)} with ${v['added']}.`
  }

const withoutComponent = {
  'kube-scheduler': ' Without it, new pods stay Pending.',
  'kube-controller-manager': ' Without it, nothing replaces or scales pods.',
  'kube-apiserver': ' Containers keep running, but no object can be read or changed.',
  etcd: ' Without it, the API server cannot store anything.',
}
const withoutAgent = {
  containerd: ' The kubelet there cannot start or stop containers without it.',
  'kube-proxy': ' Its rules stay in the kernel, but nothing updates them.',
}

export const actSteps: Readonly<Record<ActKey, Step>> = {
  create: step(
    'An object is created',
    (v) =>
      `${actor(v)} creates ${object(v)} through the API server${v['isAttached'] ? ', to attach your terminal to its container' : ''}.`,
  ),
  update: step('An object is changed', (v) =>
    v['fields'] === 'restartedAt'
      ? `${actor(v)} changes the restart time in the pod template of ${object(v)}.`
      : v['value'] === ''
        ? `${actor(v)} changes “${v['fields'] || 'metadata'}” in ${object(v)}.`
        : `${actor(v)} sets the ${v['fields']} field of ${object(v)} to ${v['value']}.`,
  ),
  label: step('A label changes', listChange('label')),
  annotate: step(
    'An annotation changes',
    (v) => `${actor(v)} ${v['isSet'] ? 'sets' : 'removes'} the annotation ${v['annotation']} of ${object(v)}.`,
  ),
  'set-taint': step('A taint changes', listChange('taint')),
  delete: step(
    'An object is deleted',
    (v) => `${actor(v)} deletes ${object(v)}, and the API server removes it from etcd.`,
  ),
  deleting: step('An object is marked for deletion', (v) => {
    if (v['isCleanUp']) return `The session is over, so ${actor(v)} deletes its temporary ${object(v)}.`
    const until = pick(
      v['finalizers'],
      {
        '': v['kind'] === 'Namespace' ? ' until it is empty' : '',
        foregroundDeletion: ' until its dependents are gone',
        orphan: ' until its dependents are released',
      },
      `, held by the finalizer ${v['finalizers']}`,
    )
    return `${actor(v)} deletes ${object(v)}. It is Terminating${until}.`
  }),
  finalize: step('The last finalizer is removed', (v) =>
    v['actor'] === 'kube-controller-manager' && v['finalizers'] === 'kubernetes.io/pvc-protection'
      ? `No running pod uses the claim ${v['name']}, so the protection controller removes its finalizer, and the claim is deleted.`
      : `${v['actor'] === 'kube-controller-manager' && /^(orphan|foregroundDeletion)$/.test(String(v['finalizers'])) ? 'The garbage collector' : actor(v)} removes the last finalizer of ${object(v)}, so the API server completes its deletion.`,
  ),
  cordon: step(
    'The node is cordoned',
    (v) => `${actor(v)} cordons ${v['name']}: it is unschedulable, so the scheduler passes it over for new pods.`,
  ),
  uncordon: step(
    'The node is uncordoned',
    (v) => `${actor(v)} uncordons ${v['name']}, so the scheduler considers it again.`,
  ),

  request: step(
    'A request is sent',
    (v) =>
      `${actor(v)} asks the API server to ${v['verb']} ${v['name'] ? `${v['subresource'] ? `the ${v['subresource']} subresource of ` : ''}${object(v)}` : v['resource']}.`,
  ),
  forbidden: step(
    'Authorization denies it',
    (v) =>
      `The API server forbids it: no RBAC role lets ${v['user']} ${v['verb']} ${v['resource']}${v['namespace'] ? ` in ${v['namespace']}` : ''}.`,
  ),
  unauthenticated: step(
    'Authentication fails',
    () => 'The API server does not accept the credentials, and rejects the request.',
  ),
  rejected: step('The request is rejected', (v) => {
    const opening = pick(
      v['status'],
      {
        403: 'The API server’s admission control refuses it',
        404: 'The API server responds',
        422: 'The API server rejects it as invalid',
      },
      'The API server rejects the request',
    )
    return `${opening}: ${v['message']}`
  }),
  'dry-run': step(
    'Nothing is stored',
    () => 'The API server accepts the request. It is a dry run, so nothing is stored.',
  ),
  'client-error': step('The command fails', (v) => `${actor(v)} reports an error: ${v['message']}`),
  webhook: step(
    'An admission webhook answers',
    (v) =>
      `The API server calls an admission webhook about the ${v['kind']}. ${actor(v)} ${pick(v['verdict'], { denied: 'denies the request', patched: 'allows the request, with a patch' }, 'allows the request')}.`,
  ),
  'direct-bind': step(
    'A program binds the pod',
    (v) => `${actor(v)} acts as the scheduler: it binds ${v['name']} to ${v['node']} through the API server.`,
  ),
  'apply-all': step(
    'Several workloads are applied',
    (v) =>
      `${actor(v)} applies several workloads through the API server. Their controllers work independently of each other.`,
  ),
  unreachable: step(
    'The API server is unreachable',
    (v) => `${actor(v)} cannot reach the API server: ${v['address']} refuses the connection.`,
  ),
  'eviction-refused': step(
    'A budget refuses the eviction',
    (v) =>
      `The API server refuses to evict ${v['name']}: disruption budget ${v['budget']} needs ${count(v['needed'], 'healthy pod')} and has ${v['healthy']}.`,
  ),

  shrink: step(
    'The ReplicaSet scales down',
    (v) => `The Deployment controller scales ReplicaSet ${v['name']} down from ${v['from']} to ${v['to']}.`,
  ),
  'roll-back': step(
    'An earlier ReplicaSet is reused',
    (v) =>
      `The template equals that of revision ${v['revision']}, so the Deployment controller rolls back to ReplicaSet ${v['name']}.`,
  ),
  autoscale: step('The autoscaler decides', (v) => {
    const load =
      Number(v['to']) > Number(v['from']) ? 'a metric is above its target' : 'all metrics are below their targets'
    return `The autoscaler scales ${object(v)} from ${v['from']} to ${v['to']}, because ${v['isOutOfRange'] ? `${v['from']} is ${Number(v['to']) > Number(v['from']) ? 'below its minimum' : 'above its maximum'}` : load}.`
  }),
  collect: step(
    'The garbage collector deletes a dependent',
    (v) =>
      `The garbage collector deletes ${object(v)}, because the ${v['ownerKind']} that owned it ${v['isOwnerGone'] ? 'is gone' : 'is being deleted'}.`,
  ),
  purge: step(
    'The namespace is emptied',
    (v) => `The namespace controller deletes everything in ${v['namespace']}, such as ${object(v)}.`,
  ),
  adopt: step(
    'A controller adopts it',
    (v) => `The labels of ${object(v)} match the selector of ${v['ownerKind']} ${v['owner']}, which adopts it.`,
  ),
  release: step(
    'A controller releases it',
    (v) => `The labels of ${object(v)} no longer match the selector of its ${v['ownerKind']}, which releases it.`,
  ),
  orphan: step(
    'A dependent is orphaned',
    (v) => `The garbage collector removes the owner reference of ${object(v)}, so it outlives its ${v['ownerKind']}.`,
  ),
  'mirror-pod': step(
    'The kubelet mirrors a static pod',
    (v) => `The kubelet on ${v['node']} has a static pod in a file, and shows it in the API as ${v['name']}.`,
  ),
  'retry-pod': step(
    'The Job tries again',
    (v) => `A pod has failed, so the Job controller tries again with a new one, ${v['name']}.`,
  ),
  'delete-pod': step('A controller deletes a pod', (v) => {
    const why = pick(v['why'], {
      surplus: `: it needs ${v['wanted'] === 0 ? 'no pods' : `only ${count(v['wanted'], 'pod')}`}`,
      ineligible: ': its node does not match the node selector',
      outdated: ': the pod template has changed',
      'job-stopped': ': the Job is to stop',
    })
    return `The ${controller(v)} deletes ${v['name']}${andMore(v)}${why}.`
  }),
  evicted: step(
    'A pod is evicted',
    (v) =>
      `${actor(v)} evicts ${v['name']} from ${v['node']}. No disruption budget forbids it, so the API server deletes the pod.`,
  ),
  'taint-evict': step(
    'A taint evicts a pod',
    (v) =>
      `The taint eviction controller deletes ${v['name']}: no toleration lets it stay under the NoExecute taint of ${v['node']}.`,
  ),
  preempt: step(
    'The scheduler preempts a pod',
    (v) => `The scheduler preempts ${v['name']} on ${v['node']}, to make room for a pod of higher priority.`,
  ),
  'collect-pod': step(
    'A pod without a node is deleted',
    (v) => `The pod garbage collector deletes ${v['name']}, because its node is gone or out of service.`,
  ),
  'kubelet-evict': step(
    'The kubelet evicts a pod',
    (v) => `The kubelet on ${v['node']} evicts ${v['name']}. ${v['message']}`,
  ),

  'init-done': step(
    'Initialization is complete',
    (v) =>
      `The ${v['count'] === 1 ? `init container ${v['container']}` : `last of ${v['count']} init containers, ${v['container']},`} exits with code 0, so the kubelet can start the main containers of ${v['name']}.`,
  ),
  'pre-stop': step(
    'The preStop hook runs',
    (v) =>
      `The kubelet on ${v['node']} runs the preStop hook of the container ${v['container']} before it sends that container the stop signal.`,
  ),
  killed: step(
    'The container is killed',
    (v) =>
      `The container ${v['container']} has not exited within the grace period, so containerd kills it with SIGKILL.`,
  ),
  exited: step(
    'A container exits',
    (v) =>
      `The container ${v['container']} of ${v['name']} exits with code ${v['exitCode']}${v['exitCode'] === 0 ? '' : ', which is a failure'}.`,
  ),
  'oom-killed': step(
    'A container runs out of memory',
    (v) =>
      `The kernel kills the container ${v['container']} of ${v['name']}: it is out of memory${v['limit'] ? `, with a limit of ${v['limit']}` : ''}.`,
  ),
  restart: step(
    'The container is restarted',
    (v) =>
      `The kubelet on ${v['node']} starts the container ${v['container']} again, in the same pod${v['policy'] ? `, because its restartPolicy is ${v['policy']}` : ''}.`,
  ),
  redefined: step(
    'The kubelet replaces a container',
    (v) => `The image of the container ${v['container']} has changed, so the kubelet on ${v['node']} stops it.`,
  ),
  'back-off': step(
    'The kubelet backs off',
    (v) =>
      `The container ${v['container']} of ${v['name']} has stopped again, so the kubelet waits ${v['seconds']} seconds before it restarts it: CrashLoopBackOff.`,
  ),
  'probe-failed': step(
    'A probe fails',
    (v) =>
      `The ${v['probe']} probe of ${v['name']} fails${v['count'] === 1 ? '' : ` ${v['count']} times in a row`}, so the kubelet ${v['probe'] === 'readiness' ? 'marks it not ready, and does not restart it' : 'stops the container'}.`,
  ),
  'find-config': step(
    'The kubelet finds what the pod needs',
    (v) => `The kubelet on ${v['node']} can now read ${object(v)}, which ${v['pod']} needs, and sets up its container.`,
  ),
  'refresh-volume': step(
    'The kubelet updates the files',
    (v) =>
      `At its next sync, the kubelet on ${v['node']} rewrites the mounted files of ${v['name']}, without a restart.`,
  ),

  'find-endpoints': step('A controller finds the endpoints', (v) =>
    v['count'] === 0
      ? `The EndpointSlice controller finds no ready endpoint for the selector ${v['selector']}.`
      : `The EndpointSlice controller matches ${v['selector']}, and lists ${count(v['count'], 'pod')} as ready in the endpoints of Service ${v['service']}.`,
  ),
  'endpoint-added': step(
    'The Service gains a pod',
    (v) =>
      `The EndpointSlice controller adds ${v['name']} to the ready endpoints of Service ${v['service']}, whose selector matches it.`,
  ),
  'proxy-rules': step(
    'kube-proxy updates its rules',
    (v) =>
      `kube-proxy on ${v['node']} ${v['isGone'] ? 'removes' : 'updates'} its rules for Service ${v['service']}.${v['others'] === 0 ? '' : ` The same change goes to kube-proxy on ${count(v['others'], 'other node')}.`}`,
  ),
  'load-balancer': step(
    'The Service gets an external address',
    (v) => `The load balancer’s controller gives Service ${v['service']} the external address ${v['address']}.`,
  ),

  'create-claim': step(
    'A controller creates a claim',
    (v) =>
      `The ${v['isEphemeral'] ? 'ephemeral volume' : 'StatefulSet'} controller creates the claim ${v['claim']} from a template, so that the pod has storage of its own.`,
  ),
  'default-class': step(
    'The claim gets the default class',
    (v) =>
      `The claim ${v['claim']} names no StorageClass, so admission has given it the default one, ${v['className']}.`,
  ),
  provision: step(
    'A volume is provisioned',
    (v) => `${actor(v)} creates a volume of ${v['size']} for the claim ${v['claim']}.`,
  ),
  'bind-claim': step(
    'The claim is bound',
    (v) => `The volume controller binds the claim ${v['claim']} to the volume ${v['volume']}.`,
  ),
  'release-volume': step(
    'The volume is released',
    (v) =>
      `The claim ${v['claim']} is gone, so the volume controller marks its volume Released.${v['policy'] === 'Retain' ? ' The policy Retain keeps the data.' : ''}`,
  ),
  reclaim: step(
    'The volume is deleted',
    (v) => `${actor(v)} deletes the volume, because its reclaim policy is Delete.`,
  ),

  machine: step('A machine changes', (v) =>
    pick(
      v['actual'],
      {
        off: `${v['node']} is powered ${v['isFailed'] ? 'off' : 'on'}.`,
        partitioned: `The network of ${v['node']} is ${v['isFailed'] ? 'cut' : 'restored'}.`,
      },
      `The kubelet on ${v['node']} starts.`,
    ),
  ),
  'slow-link': step('A link changes', (v) =>
    v['extraMs'] || v['loss']
      ? `The link of ${v['node']} now adds ${v['extraMs']} ms and loses ${v['loss']}% of its packets.`
      : `The link of ${v['node']} is back to normal.`,
  ),
  'component-stopped': step(
    'A component stops',
    (v) =>
      `${v['program']} on ${v['node']} stops.${pick(v['program'], withoutAgent, v['instances'] === 0 ? pick(v['program'], withoutComponent) : '')}`,
  ),
  'component-started': step('A component starts', (v) => `${v['program']} starts on ${v['node']}.`),
  register: step('A node joins', (v) => `The kubelet on ${v['node']} registers its node with the API server.`),
  'node-ready': step('The node is Ready', (v) => `The kubelet on ${v['node']} reports its node as Ready.`),
}
