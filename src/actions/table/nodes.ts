import type { ActionText } from '#src/i18n/explain/actions.ts'
import type { ReadonlyMirror } from '#src/state/cluster/cluster-store.ts'
import { installationOf } from '#src/state/cluster/installation.ts'
import { loginTo } from '#src/state/input/terminal-target.ts'
import type { MachineView, ObjectView } from '#workers/contract/views.ts'
import type { ActionRows, DirectAction, Effect } from '../direct-action.ts'
import { commandLine, kubectl, wordsOf } from './command-line.ts'

export function nodeActions(
  object: ObjectView,
  cluster: ReadonlyMirror,
  text: ActionText,
  hidesTaints = false,
): ActionRows {
  const { name, node } = object
  if (!node) return []
  const [verb, opposite] = node.unschedulable ? (['uncordon', 'cordon'] as const) : (['cordon', 'uncordon'] as const)
  const drain = ['drain', name, '--ignore-daemonsets', '--delete-emptydir-data']
  const hasBarePod = cluster.holds.get(node.machine ?? name)?.some((uid) => {
    const one = cluster.objects.get(uid)
    return one?.owner === '' && /^(Pending|Running)$/.test(one.pod?.phase ?? '')
  })
  return [
    {
      name: 'cordon',
      label: text[verb],
      oppositeLabel: text[opposite],
      isMain: true,
      line: kubectl(object, verb, name),
    },
    {
      name: 'drain',
      label: text.drain,
      isMain: true,
      line: kubectl(object, ...drain),
      ...(hasBarePod && { failureNote: text.barePodNote }),
    },
    hasBarePod && {
      name: 'force-drain',
      label: text.forceDrain,
      isDanger: true,
      line: kubectl(object, ...drain, '--force'),
    },
    {
      name: 'taint',
      label: text.taint,
      prompt: {
        label: text.taints,
        initial: 'dedicated=gpu:NoSchedule',
        lineOf: (taints) => kubectl(object, 'taint', 'node', name, ...wordsOf(taints), '--overwrite'),
      },
    },
    // The node lifecycle controller would put its own taints back.
    ...node.taints
      .filter((taint) => !hidesTaints && !taint.startsWith('node.kubernetes.io/'))
      .map((taint) => ({
        name: `untaint ${taint}`,
        label: text.untaint(taint.replace(/.*\//, '')),
        line: kubectl(object, 'taint', 'node', name, `${taint}-`),
      })),
  ]
}

/** `units` says whether each systemd unit is running. */
export function machineActions(
  machine: MachineView,
  cluster: ReadonlyMirror,
  text: ActionText,
  units: ReadonlyMap<string, boolean> = unitsOf(machine, cluster),
): ActionRows {
  const { name, on, role } = machine
  const login = loginTo(machine)
  const isConnected = machine.partition === 'none'
  return [
    role !== 'laptop' && powerAction(machine, text),
    on &&
      isConnected &&
      login !== undefined && { name: 'shell', label: text.shell, isMain: true, line: login, opensTab: true },
    role !== 'laptop' && {
      name: 'network',
      label: isConnected ? text.disconnect : text.reconnect,
      isMain: !isConnected,
      ...setPartition(name, isConnected ? 'both' : 'none'),
    },
    ...[...units].map(
      ([unit, isRunning]) =>
        on && {
          name: `unit ${unit}`,
          label: isRunning ? text.stopUnit(unit) : text.startUnit(unit),
          ...setUnit(machine, unit, !isRunning),
        },
    ),
  ]
}

export function rebootAction({ name, node }: ObjectView, text: ActionText): DirectAction | undefined {
  return (
    node && { name: 'reboot', label: text.reboot, line: commandLine('ssh', node.machine ?? name, 'sudo', 'reboot') }
  )
}

export function powerAction({ name, on }: MachineView, text: ActionText): DirectAction & Effect {
  return {
    name: 'power',
    label: on ? text.powerOff : text.powerOn,
    isMain: true,
    fault: { type: 'power', machine: name, on: !on },
  }
}

export function setPartition(machine: string, to: MachineView['partition']): Effect {
  return { fault: { type: 'partition', machine, direction: to === 'none' ? 'both' : to, cut: to !== 'none' } }
}

const latencies = { none: { extraMs: 0, loss: 0 }, slow: { extraMs: 200, loss: 0 }, lossy: { extraMs: 600, loss: 0.1 } }

export function setLatency(machine: string, to: keyof typeof latencies): Effect {
  return { fault: { type: 'slow-link', machine, ...latencies[to] } }
}

/** ssh cannot reach a disconnected machine, so there it is a fault. */
export function setUnit({ name, partition }: MachineView, unit: string, running: boolean): Effect {
  return partition === 'none'
    ? { line: commandLine('ssh', name, 'sudo', 'systemctl', running ? 'start' : 'stop', unit) }
    : { fault: { type: 'unit', machine: name, unit, running } }
}

function unitsOf({ name }: MachineView, cluster: ReadonlyMirror): Map<string, boolean> {
  return new Map(
    ['kubelet', 'containerd']
      .filter((unit) => installationOf(cluster, name, unit) === 'present')
      .flatMap((unit) => cluster.components.get(`${name}/${unit}`) ?? [])
      .map((unit) => [unit.name, unit.alive]),
  )
}
