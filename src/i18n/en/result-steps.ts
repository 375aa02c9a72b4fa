import type { Obstacle, ResultKey } from '#workers/contract/walkthrough.ts'
import { pick, type Step, step, type Values } from '../step.ts'
import { actor, count, object } from './step-phrases.ts'

function obstacle({ pod, detail, why }: Values): string {
  const sentences: Record<Obstacle, string> = {
    gated: `${pod} waits for its scheduling gates to be removed.`,
    unscheduled: `${pod} is Pending: its scheduler, ${detail}, has not handled it.`,
    unschedulable: `${pod} stays Pending until a node fits it.`,
    'node-down': `${pod} is on ${detail}, whose kubelet does not report.`,
    image: `${pod} cannot start without the image ${detail}.`,
    config: `${pod} cannot start: ${detail}.`,
    crashing: `The container of ${pod} keeps stopping, and waits to be restarted.`,
    'out-of-memory': `${pod} has run out of memory, and waits to be restarted.`,
    exited: `The container ${detail} of ${pod} has exited.`,
    init: `${pod} waits for its init container ${detail}.`,
    probe: `${pod} runs, but is not Ready until its probe passes.`,
    starting: `${pod} is not Ready yet.`,
    refused: 'The API server refuses any more, and the controller keeps trying.',
    claim: `${pod} stays Pending until a claim ${detail} is bound to a volume.`,
    'storage-class': `${pod} stays Pending: its claim has no volume, and there is no StorageClass ${detail}.`,
    predecessor: `Its controller waits until ${pod} is gone.`,
    missing: 'Its controller has not created the others.',
    'no-controller': 'Nothing acts on the change, because no controller manager runs.',
  }
  return pick(why, sentences)
}

const readyPods = (v: Values): string => `${v['ready']} of ${v['desired']} pods Ready`
const uses = (n: unknown): string => `${count(n, 'pod')} use${n === 1 ? 's' : ''}`

const purposes = {
  ServiceAccount: 'It is an identity for pods, and gets its permissions from role bindings.',
  LimitRange: 'Admission applies it to new pods and claims in its namespace. Existing ones stay as they are.',
  PriorityClass: 'Admission takes a new pod’s priority from its class. Existing pods keep theirs.',
  CustomResourceDefinition: 'It defines a kind for the API server to store. Acting on such objects takes a controller.',
  ValidatingAdmissionPolicy: 'It applies to later requests, where a binding refers to it.',
  ValidatingAdmissionPolicyBinding: 'It applies its policy to later requests. Existing objects stay as they are.',
}

const afterRemoval = {
  Pod: '',
  Node: '',
  Service: ' A Service owns no pods, so none is deleted.',
  Ingress: ' Its routes no longer apply. The Services behind it are not affected.',
  NetworkPolicy: ' It selected no pod, so no connection is affected.',
  HorizontalPodAutoscaler: ' Its target keeps the replicas that it has.',
  RoleBinding: ' It grants nothing any more.',
  ClusterRoleBinding: ' It grants nothing any more.',
  Role: ' A binding that refers to it now grants nothing.',
  ClusterRole: ' A binding that refers to it now grants nothing.',
  ServiceAccount: ' Its tokens are no longer valid, and admission refuses new pods that name it.',
  PodDisruptionBudget: ' It no longer limits evictions.',
  ResourceQuota: ' Admission no longer holds the namespace to its limits.',
  LimitRange: ' New pods no longer get its defaults and limits. Existing pods keep theirs.',
  PriorityClass: ' Admission refuses new pods that name it. Existing pods keep their priority.',
  StorageClass: ' No new volume is provisioned for it. Existing volumes stay.',
  CronJob: ' Its schedule starts no more Jobs.',
  CustomResourceDefinition: ' The API server has deleted all objects of that kind, and no longer serves it.',
  ValidatingAdmissionPolicy: ' Admission no longer checks requests with it.',
  ValidatingAdmissionPolicyBinding: ' Admission no longer checks requests with it.',
  ValidatingWebhookConfiguration: ' The API server no longer calls its webhooks.',
  MutatingWebhookConfiguration: ' The API server no longer calls its webhooks.',
}

export const resultSteps: Readonly<Record<ResultKey, Step>> = {
  'pod-running': step('The pod runs', (v) =>
    v['isReleased']
      ? `${v['name']} still runs on ${v['node']}, but no controller owns it now.`
      : `${v['name']} runs on ${v['node']} and is Ready${v['restarts'] === 0 ? (v['isChanged'] ? '. It has not been restarted' : '') : `, after ${count(v['restarts'], 'restart')}`}.`,
  ),
  'pod-unaffected': step(
    'Nothing else changes',
    (v) => `Only metadata has changed, so ${v['name']} keeps running. No Service or controller gains or loses the pod.`,
  ),
  'pod-waiting': step('The pod is not ready', obstacle),
  'workload-ready': step('The desired state is reached', (v) => {
    if (v['desired'] !== 0) return `${object(v)} has ${readyPods(v)}.`
    return `${object(v)} ${v['kind'] === 'DaemonSet' ? 'has no eligible node' : 'asks for 0 replicas'}, so it keeps no pod running.`
  }),
  'workload-waiting': step('The workload waits', (v) => `${object(v)} has ${readyPods(v)}. ${obstacle(v)}`),
  'rollout-waiting': step(
    'The rollout waits',
    (v) => `The rollout waits, with ${count(v['ready'], 'pod')} Ready. ${obstacle(v)}`,
  ),
  'partly-updated': step(
    'The update is not complete',
    (v) =>
      `${object(v)} has ${v['updated']} of ${count(v['total'], 'pod')} up to date. ${pick(v['limit'], { OnDelete: 'With OnDelete, a pod is updated only when you delete it.', partition: 'Pods below its partition keep the old template.' }, 'Its rollout is not complete.')}`,
  ),
  paused: step(
    'The rollout is paused',
    (v) => `${object(v)} is paused, so its controller rolls out no template change until you resume it.`,
  ),
  'pods-unchanged': step('No pod is replaced', (v) =>
    v['isEdited']
      ? `No pod is replaced: a ${v['kind']} uses its template only for pods that it creates later.`
      : v['hasCause']
        ? `No pod is replaced. The annotation becomes the CHANGE-CAUSE of the current revision in the rollout history of ${v['name']}.`
        : `No pod is replaced, because the pod template of ${object(v)} has not changed.`,
  ),
  'job-running': step(
    'The Job is running',
    (v) => `Job ${v['name']} is not complete yet, and has ${count(v['active'], 'running pod')}.`,
  ),
  'job-retrying': step(
    'The Job keeps trying',
    (v) =>
      `Job ${v['name']} has not succeeded. Its controller retries failed pods with growing delays, up to its backoff limit.`,
  ),
  'job-complete': step(
    'The Job is complete',
    (v) =>
      `The Job controller has marked Job ${v['name']} Complete: ${count(v['succeeded'], 'pod')} succeeded${Number(v['completions']) > 1 ? `, for its ${v['completions']} completions` : ''}.`,
  ),
  'job-failed': step(
    'The Job has failed',
    (v) =>
      `The Job controller has marked Job ${v['name']} Failed, and starts no more pods: ${pick(v['reason'], { BackoffLimitExceeded: `it reached its backoffLimit of ${v['limit']}`, DeadlineExceeded: 'its deadline has passed' }, String(v['reason']))}.`,
  ),
  suspended: step(
    'It is suspended',
    (v) => `${object(v)} is suspended, so its controller starts no ${v['kind'] === 'Job' ? 'pods' : 'new Jobs'}.`,
  ),
  'cron-waiting': step(
    'The CronJob waits',
    (v) => `The controller of CronJob ${v['name']} waits for the schedule “${v['schedule']}” to create a Job.`,
  ),

  cordoned: step('No pod moves', (v) => `A cordon evicts nothing: whatever already runs on ${v['node']} stays there.`),
  drained: step(
    'The node stays cordoned',
    (v) =>
      `${v['node']} stays cordoned after ${count(v['evicted'], 'eviction')} across all namespaces. Apart from DaemonSet and static pods, it has ${count(v['pods'], 'pod')} left.`,
  ),
  'drain-blocked': step(
    'The drain is blocked',
    (v) =>
      `The drain is not complete: ${v['name']} stays on ${v['node']}, because disruption budget ${v['budget']} refused its eviction.`,
  ),
  tainted: step('The taint stays', (v) =>
    v['effect'] === 'NoExecute'
      ? `The taint keeps pods without a toleration off ${v['node']}. Apart from DaemonSet and static pods, it has ${count(v['pods'], 'pod')} left.`
      : `${v['effect']} moves no running pod. The scheduler ${v['effect'] === 'NoSchedule' ? 'keeps' : 'tries to keep'} new pods off ${v['node']} unless they tolerate it.`,
  ),
  'no-pod-moves': step('No pod moves', (v) =>
    v['taint']
      ? `No running pod moves. Whatever its labels, ${v['node']} takes only new pods that tolerate its taint ${v['taint']}.`
      : `No running pod moves to or from ${v['node']}: the scheduler places a pod only once.${v['isLabeled'] ? ' Node labels count for the selectors and affinity of later pods.' : ''}`,
  ),
  'node-in-service': step(
    'The node is in service',
    (v) => `${v['node']} is Ready. Pods that run on other nodes do not move to it.`,
  ),
  'node-unready': step('The node is not Ready', (v) => `The kubelet on ${v['node']} runs, but its node is not Ready.`),
  'node-down': step(
    'The node stays down',
    (v) =>
      `${v['node']} does not report. Apart from DaemonSet and static pods, the API lists ${count(v['pods'], 'active pod')} there.`,
  ),
  'no-control-plane': step(
    'The control plane is down',
    () =>
      'No API server is reachable. Containers on the other nodes keep running, but no pod is scheduled or replaced.',
  ),

  'service-ready': step('The Service has endpoints', (v) => {
    if (!v['address'])
      return `Service ${v['service']} is headless: it has no address, and its DNS name stands for its ${count(v['count'], 'ready endpoint')}.`
    const entry = `${v['address']}${v['nodePort'] ? ` and node port ${v['nodePort']}` : ''}`
    return `Service ${v['service']} maps ${entry} to ${count(v['count'], 'ready endpoint')}${String(v['address']).endsWith(`:${v['targetPort']}`) || !v['targetPort'] ? '' : `, on the target port ${v['targetPort']}`}.${v['isPending'] ? ' No load balancer has given it an address.' : ''}`
  }),
  'service-empty': step('The Service has no endpoints', (v) => {
    const empty = `Service ${v['service']} has no ready endpoint`
    if (!v['selector']) return `${empty}: without a selector, no controller lists pods for it.`
    if (v['matching'] === 0) return `${empty}: no pod in its namespace matches ${v['selector']}.`
    return `${empty}. Its selector matches ${count(v['matching'], 'pod')}, with ${v['ready']} Ready.`
  }),
  'service-alias': step(
    'The Service is an alias',
    (v) => `Service ${v['service']} is only a DNS alias for ${v['target']}, so it has no endpoints and no rules.`,
  ),
  ingress: step('The Ingress is stored', (v) => {
    const routes = v['missing']
      ? `Ingress ${v['name']} routes to ${v['missing']}, which no Service in its namespace provides.`
      : `Ingress ${v['name']} has rules${v['backends'] ? ` that route to Service ${v['backends']}` : ''}.`
    if (v['address']) return `${routes} An ingress controller has published it at ${v['address']}.`
    return `${routes} No ingress controller has given it an address${v['classes'] === 0 ? ', and the cluster has no IngressClass' : ' yet'}.`
  }),
  'network-policy': step('The policy selects pods', (v) => {
    if (v['count'] === 0) return `NetworkPolicy ${v['name']} selects no pod at present, so it restricts nothing.`
    if ('peers' in v) {
      const peers = `${v['direction'] === 'Ingress' ? 'from' : 'to'} ${v['peers'] || 'anywhere'}${v['ports'] ? ` on ${v['ports']}` : ''}`
      return `NetworkPolicy ${v['name']} selects ${count(v['count'], 'pod')}, and allows connections ${peers}.${v['peers'] || v['ports'] ? ' It allows no others.' : ''}`
    }
    const traffic = pick(
      v['direction'],
      { Ingress: 'incoming connections', Egress: 'outgoing connections' },
      'connections in both directions',
    )
    return `NetworkPolicy ${v['name']} selects ${count(v['count'], 'pod')}. A network plugin that enforces it drops ${traffic} that no ${v['rules'] === 0 ? 'other policy' : 'rule'} allows.`
  }),

  'config-used': step('Pods are unchanged', (v) => {
    if (v['isFrozen']) return `${object(v)} is immutable: the API server refuses any later change to its data.`
    if (v['count'] !== 0) return `${uses(v['count'])} ${object(v)}. No container is restarted for it.`
    if (v['type'] === 'kubernetes.io/dockerconfigjson')
      return `${object(v)} holds registry credentials. The kubelet uses them for pods that list it in imagePullSecrets.`
    return `No pod has ${object(v)} in its volumes or variables, so no container changes.`
  }),
  'config-changed': step('No pod is restarted', (v) =>
    v['copied'] === 0
      ? `${uses(v['mounted'])} ${object(v)} as files. A program sees a change only if it reads them again.`
      : `${uses(v['copied'])} ${object(v)} in variables or a subPath mount. Those keep their values until the container restarts.`,
  ),
  'claim-bound': step(
    'The claim has a volume',
    (v) => `The claim ${v['claim']} is Bound, with a capacity of ${v['size']}.`,
  ),
  'claim-pending': step(
    'The claim waits',
    (v) =>
      `The claim ${v['claim']} is ${v['phase']}: ${pick(v['why'], { 'no-pod': `its class ${v['className']} waits for the first pod that uses it`, 'no-class': `no volume matches it, and there is no StorageClass ${v['className']}` }, v['provisioner'] ? `the provisioner ${v['provisioner']} has not created a volume for it` : 'no volume has been found or provisioned for it')}.`,
  ),
  volume: step(
    'The volume’s state',
    (v) =>
      `The volume ${v['name']} is ${v['phase']}, with the reclaim policy ${v['policy']}.${v['phase'] === 'Available' ? ' It waits for a claim that it fits.' : ''}`,
  ),

  role: step('The role lists permissions', (v) =>
    v['count'] === 0
      ? `${object(v)} only lists permissions${v['resources'] ? `: ${v['verbs']} on ${v['resources']}` : ''}. No binding gives it to anyone yet.`
      : `The API server applies ${object(v)} to later requests, through ${count(v['count'], 'binding')}.`,
  ),
  binding: step('The binding grants a role', (v) =>
    v['exists']
      ? `The API server now grants ${v['role']} to ${v['who'] || 'nobody'}, ${v['namespace'] ? `in the namespace ${v['namespace']}` : 'in the whole cluster'}.`
      : `The binding grants nothing yet, because there is no ${v['role']}.`,
  ),
  budget: step(
    'The budget is computed',
    (v) =>
      `The disruption controller counts ${count(v['healthy'], 'healthy pod')}, and budget ${v['name']} needs ${v['needed']}. It allows ${count(v['allowed'], 'eviction')}.`,
  ),
  quota: step(
    'The quota applies',
    (v) =>
      `Admission refuses later requests that would exceed quota ${v['name']}. Nothing is deleted.${v['usage'] ? ` In use: ${v['usage']}` : ''}`,
  ),
  autoscaler: step(
    'The autoscaler is active',
    (v) =>
      `The autoscaler reads the metrics of ${object(v)}, and keeps it between ${v['min']} and ${v['max']} replicas.`,
  ),
  'autoscaler-waiting': step(
    'The autoscaler waits',
    (v) =>
      `The autoscaler cannot follow the load of ${object(v)} yet: ${v['hasNoMetrics'] ? 'the cluster has no metrics-server' : v['message'] || 'it has read no metrics'}.`,
  ),
  signing: step('The request’s state', (v) =>
    pick(
      v['state'],
      {
        '': `The signing request ${v['name']} waits for someone to approve it.`,
        Issued: `The request ${v['name']} is approved, so its signer has issued the certificate.`,
      },
      `The signing request ${v['name']} is ${v['state']}, and has no certificate.`,
    ),
  ),
  'storage-class': step('The class applies to claims', (v) => {
    if (v['isDefault'])
      return v['defaults'] === 1
        ? `${object(v)} is the default: admission gives it to new claims that name no class.`
        : `${object(v)} is one of ${v['defaults']} default classes. Admission gives the newest to claims that name no class.`
    if (v['wasDefault'])
      return `${object(v)} is no longer the default.${v['defaults'] === 0 ? ' New claims that name no class get none.' : ''}`
    return v['provisioner'] === 'kubernetes.io/no-provisioner'
      ? `${object(v)} provisions nothing: its claims bind to volumes that you create.`
      : `When a claim of ${object(v)} needs a new volume, the provisioner ${v['provisioner']} is asked for it.`
  }),
  'webhook-configuration': step(
    'The webhook is registered',
    (v) =>
      `The API server now calls ${v['webhooks']} before it admits a matching request.${v['failsClosed'] ? ' If the call fails, it refuses the request.' : ''}`,
  ),
  'workloads-ready': step(
    'The desired state is reached',
    (v) => `${v['count']} workloads (${v['names']}) have all their pods Ready, ${v['ready']} in total.`,
  ),
  stored: step('It is stored', (v) => {
    if (v['level'] && v['mode'] !== 'enforce')
      return `Admission ${v['mode'] === 'warn' ? 'warns about' : 'audits'} new pods in ${v['name']} that violate the ${v['level']} Pod Security level. This label refuses none.`
    if (v['kind'] === 'ServiceAccount' && v['pullSecrets'])
      return `Admission adds the pull secret ${v['pullSecrets']} to new pods of ${object(v)} that list none.`
    if (v['level'])
      return `Admission holds new pods in ${v['name']} to the ${v['level']} Pod Security level. Running pods stay.`
    if (v['kind'] === 'Namespace' && v['isNew'])
      return `Namespace ${v['name']} is a new scope for names, permissions and quotas. It starts no pod.`
    if (v['hasNoToken']) return `Admission mounts no API token in new pods of ${object(v)}, unless a pod asks for one.`
    if (v['isCustom'])
      return `etcd holds ${object(v)}. A custom resource has an effect only through a controller that watches it.`
    return `etcd holds ${object(v)}. ${pick(v['kind'], purposes, 'No pod has changed because of it.')}`
  }),
  'still-terminating': step('The deletion waits', (v) => {
    const start = `${v['kind']} ${v['name']} stays Terminating`
    if (v['pod']) return `${start}: its finalizer protects it while pod ${v['pod']} uses it.`
    if (v['claim']) return `${start}: its finalizer protects it while it is bound to the claim ${v['claim']}.`
    if (v['failedNode']) return `${start}: the kubelet on ${v['failedNode']} cannot confirm that it has stopped.`
    return v['finalizers'] ? `${start} until the finalizer ${v['finalizers']} is removed.` : `${start}.`
  }),
  gone: step('It is gone', (v) => {
    const gone = `${v['kind']} ${v['name']} is gone${v['others'] ? ` (as well as ${v['others']}${v['hasMore'] ? ' and more' : ''})` : ''}`
    if (v['pods'] !== 0)
      return `${gone}, and ${count(v['pods'], 'pod')} ${v['pods'] === 1 ? 'was' : 'were'} deleted as a result.${v['claims'] ? ` It leaves ${count(v['claims'], 'claim')} behind.` : ''}`
    if (v['isOrphaning']) return `${gone}. Its dependents stay, without an owner.`
    if (v['users'] !== 0) return `${gone}, but ${uses(v['users'])} it. Running containers keep what they have read.`
    if (v['selected'])
      return `${gone}. It selected ${count(v['selected'], 'pod')}, ${v['isolated'] ? `and other policies still apply to ${v['isolated']}` : 'whose connections no NetworkPolicy restricts now'}.`
    return `${gone}.${pick(v['kind'], afterRemoval, ' No pod was deleted with it.')}`
  }),
  recreated: step(
    'It is created again',
    (v) => `${v['kind']} ${v['name']} has been created again, as a new object of the same name.`,
  ),
  'no-change': step('Nothing changes', (v) => {
    if (v['hasFailed']) return `${actor(v)} has failed, and has changed no object. Its output says why.`
    if (v['actor'] === 'helm')
      return 'Helm has changed no object apart from its release records, so no controller has anything to do.'
    return 'kubectl succeeds, but finds nothing to change. It has changed no object, so no controller has anything to do.'
  }),
  unanswered: step('No response yet', () => 'kubectl has sent a request, and the API server did not respond promptly.'),
  superseded: step(
    'A later action takes over',
    (v) => `A later action changes ${v['name']} before this one has finished.`,
  ),
}
