// kubeadm's phases, and the few writes among their many that make a machine a node.
import { stringAt } from '#workers/apimachinery/json-value.ts'
import type { Node } from '#workers/apis/core/types.ts'
import type { OperationReport } from '#workers/component-base/operation-report.ts'
import { condition, isReady } from '../object-facts.ts'
import { patience, type Result } from '../results/result.ts'
import type { Change } from '../trace-context.ts'
import { awaitTool, type MachineTask, type Moment } from './machine-task.ts'

type Report = OperationReport & { type: 'kubeadm' }

const phaseSteps = [
  [/^(init|join) preflight/, 'kubeadm-preflight'],
  [/^init certs/, 'kubeadm-certs'],
  [/^init (etcd|control-plane)|^join manifests/, 'kubeadm-manifests'],
  [/^init kubelet-start/, 'kubeadm-kubelet'],
  [/^init addon/, 'kubeadm-addons'],
  [/^join tls-bootstrap/, 'kubeadm-bootstrap'],
  [/^reset (remove-etcd-member|cleanup-node)/, 'kubeadm-reset'],
  [/^upgrade (control-plane|node)/, 'kubeadm-upgrade'],
] as const

export function narrateKubeadm(task: MachineTask, at: Moment, report: Report): void {
  const { story, node, context } = task
  const { command, phase, version = '' } = report
  const focus = { machines: [node] }
  if (phase.endsWith('finished')) {
    const verb = /^token (create|delete)/.exec(command)?.[1]
    if (verb) {
      const keys = context.instancesOf('kube-apiserver').map((id) => `component:${id}`)
      story.once('kubeadm-token', at, { node, verb }, { ...focus, keys })
    }
    story.outcome = () => ({ ...resultOf(task, report), focus })
    return
  }
  const key = phaseSteps.find(([pattern]) => pattern.test(`${command} ${phase}`))?.[1]
  if (!key) return
  task.kubeadm = command
  if (!story.steps.some((step) => step.key === key && step.values.command === command))
    story.add(key, at, { node, command, version }, focus)
  awaitTool(task, 'kubeadm')
}

function resultOf({ node, context }: MachineTask, { command, phase, version = '' }: Report): Result {
  const object = context.find<Node>('Node', node)
  if (phase === 'phase-finished') return { key: 'kubeadm-done', values: { node, command: `${command} phase` } }
  if (command === 'reset') {
    const hasApi = context.instancesOf('kube-apiserver').length > 0
    return { key: 'node-reset', values: { node, isListed: hasApi && object !== undefined } }
  }
  if (command === 'upgrade')
    return { key: 'node-upgraded', values: { node, version, kubelet: object?.status?.nodeInfo?.kubeletVersion ?? '' } }
  if (command !== 'init' && command !== 'join') return { key: 'kubeadm-done', values: { node, command } }
  if (!object) return { key: 'kubeadm-done', values: { node, command }, patienceMs: patience.short }
  const lacksNetwork = stringAt(condition(object, 'Ready'), 'message').includes('NetworkPluginNotReady')
  return {
    key: 'node-joined',
    values: { node, command, isReady: isReady(object), lacksNetwork },
    ...(!isReady(object) && { patienceMs: patience.short }),
  }
}

export function narrateKubeadmWrite({ story, node, context, kubeadm }: MachineTask, change: Change): void {
  const { write, before, after } = change
  const { kind, name } = write.ref
  if (kind === 'Node' && name === node && !before) story.once('register', write, { node }, context.focusOn(change))
  if (kubeadm === 'join' && kind === 'CertificateSigningRequest' && stringAt(after, 'status', 'certificate'))
    story.once('node-certificate', write, { node }, { ...context.focusOn(change), objects: [], machines: [node] })
}
