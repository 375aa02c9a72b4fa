// The table of actions: what can be done to each thing on screen. The bar, the context menu, Chaos and the palette read it.
import { subjectOf } from '#src/explain/subject.ts'
import type { ActionText } from '#src/i18n/explain/actions.ts'
import type { ReadonlyMirror } from '#src/state/cluster/cluster-store.ts'
import { editYaml } from '#src/state/input/editor.ts'
import type { Target } from '#workers/contract/target.ts'
import type { ObjectView } from '#workers/contract/views.ts'
import type { ActionRows, DirectAction } from '../direct-action.ts'
import { kubectl, resourceOf, wordsOf } from './command-line.ts'
import { componentActions } from './components.ts'
import { machineActions, nodeActions, rebootAction } from './nodes.ts'
import { placementActions } from './placement.ts'
import { podActions } from './pods.ts'
import {
  clientActions,
  costActions,
  membershipActions,
  selectorActions,
  serviceActions,
  trafficActions,
} from './services.ts'
import { workloadActions } from './workloads.ts'

/** What the page knows beyond the cluster's objects. */
export type ActionContext = {
  readonly requestedReplicas?: number | undefined
  /** A pod's running containers, with their host PIDs. */
  readonly pids?: ReadonlyMap<string, number>
  /** The Services that reach it, each followed by the Ingresses and Gateways that lead there. */
  readonly trafficTargets?: readonly string[] | undefined
  /** Whether each of a machine's systemd units is running. */
  readonly units?: ReadonlyMap<string, boolean>
  /** The labels that the prompt suggests. */
  readonly labels?: string
  /** Leaves out the actions whose names point at a fault, such as a taint to remove. */
  readonly hidesClues?: boolean
  /** Adds the moves that would crowd a menu. */
  readonly isOnBoard?: boolean
}

export function actionsOf(
  target: Target,
  cluster: ReadonlyMirror,
  text: ActionText,
  context: ActionContext = {},
): DirectAction[] {
  const object = objectOf(target, cluster)
  const applicable = (rows: ActionRows): DirectAction[] => rows.flatMap((one) => one || [])
  const ofMachine = machineRows(target, cluster, text, context)
  if (!object) return applicable(ofMachine)
  const own = applicable([
    ...workloadActions(object, cluster, text, context.requestedReplicas),
    ...podActions(object, cluster, text, context.pids),
    ...serviceActions(object, cluster, text),
    ...(context.hidesClues ? [] : membershipActions(object, cluster, text)),
    ...nodeActions(object, cluster, text, context.hidesClues),
    ...ofMachine,
    ...(context.isOnBoard ? [...selectorActions(object, cluster), rebootAction(object, text)] : []),
    ...trafficActions(object, cluster, text, context.trafficTargets),
    ...costActions(object, cluster, text),
  ])
  return [...own, ...applicable(objectActions(object, text, !own.some(({ isMain }) => isMain), context.labels))]
}

function machineRows(target: Target, cluster: ReadonlyMirror, text: ActionText, { units }: ActionContext): ActionRows {
  const subject = subjectOf(target, cluster)
  if (!subject || subject.type === 'object') return []
  if (subject.machine.role === 'visitors' && subject.machine.on) return clientActions(cluster, text)
  return subject.type === 'component' && target.type === 'component'
    ? componentActions(subject.component, subject.machine, cluster, text)
    : machineActions(subject.machine, cluster, text, units)
}

/** A machine stands for its Node. */
export function objectOf(target: Target, { objects, nodes }: ReadonlyMirror): ObjectView | undefined {
  return objects.get(
    target.type === 'object' ? target.uid : target.type === 'machine' ? (nodes.get(target.name) ?? '') : '',
  )
}

function objectActions(object: ObjectView, text: ActionText, isMain: boolean, suggested?: string): ActionRows {
  const resource = resourceOf(object)
  return [
    (object.pod || object.node) && {
      name: 'label',
      label: text.label,
      prompt: {
        label: text.labels,
        initial: suggested ?? (object.node ? 'disk=ssd' : 'tier=web'),
        lineOf: (labels) => kubectl(object, 'label', resource, ...wordsOf(labels), '--overwrite'),
      },
    },
    ...placementActions(object, text),
    { name: 'describe', label: text.describe, isMain, line: kubectl(object, 'describe', resource), printsResult: true },
    { name: 'edit', label: text.editYaml, isMain, open: () => editYaml(object.uid) },
    object.goneAtMs === undefined && {
      name: 'delete',
      label: text.delete,
      isMain: object.pod !== undefined,
      isDanger: true,
      // A grace period or a finalizer would otherwise delay the result.
      line: kubectl(object, 'delete', resource, '--wait=false'),
    },
  ]
}
