// What can be broken and repaired about a thing, as data: the chaos panel, the palette and the diagram all offer it. A fault
// that costs more than a moment is asked about first.

import { create } from 'zustand'
import type { Fault } from '../../workers/contract/fault.ts'
import type { Target } from '../../workers/contract/target.ts'
import type { ObjectView } from '../../workers/contract/views.ts'
import { chaosText } from '../i18n/bundled/chaos.ts'
import { textOf } from '../i18n/text.ts'
import { currentCluster } from '../state/cluster/cluster-store.ts'
import { openOverlay } from '../state/workspace.ts'
import { chaos } from './commands.ts'

export type FaultChoice = {
  readonly name: string
  readonly label: () => string
  readonly fault: Fault
  /** Said when it is done. */
  readonly done: () => string
  /** Asked before; undefined: done at once. */
  readonly confirm?: () => string
}

export type FaultState = {
  /** The fault that waits for a yes. */
  readonly asked: FaultChoice | undefined
  /** What became of the last one, for those who listen. */
  readonly said: (() => string) | undefined
}

const text = () => textOf(chaosText)

export const useFaults = create<FaultState>(() => ({ asked: undefined, said: undefined }))

/** Does it, or opens the dialog that asks. */
export function requestFault(choice: FaultChoice): void {
  if (choice.confirm === undefined) {
    void performFault(choice)
    return
  }
  useFaults.setState({ asked: choice })
  openOverlay('fault')
}

export async function performFault(choice: FaultChoice): Promise<void> {
  useFaults.setState({ asked: undefined })
  try {
    await chaos(choice.fault)
    useFaults.setState({ said: choice.done })
  } catch (error) {
    const message = error instanceof Error ? error.message : String(error)
    useFaults.setState({ said: () => text().failed(message) })
  }
}

/** All that can be done to a machine or a component; nothing for other things. */
export function faultChoices(target: Target): readonly FaultChoice[] {
  const cluster = currentCluster()
  switch (target.type) {
    case 'machine': {
      const machine = cluster.machines.get(target.name)
      if (machine === undefined || machine.role === 'laptop') return []
      const node = cluster.objects.get(cluster.nodes.get(target.name) ?? '')?.node
      return [
        power(machine.name, machine.role === 'control-plane', !machine.on),
        partition(machine.name, machine.partition === 'none' ? 'both' : 'none', machine.role === 'control-plane'),
        ...(node ? [cordon(machine.name, !node.unschedulable)] : []),
      ]
    }
    case 'component': {
      const component = cluster.components.get(target.id)
      const machine = cluster.machines.get(component?.machine ?? '')
      if (machine?.role === 'visitors') return trafficChoices()
      if (component === undefined || machine === undefined || !machine.on) return []
      return component.alive ? [crash(component.name, machine.name, machine.role === 'control-plane')] : []
    }
    case 'object': {
      const object = cluster.objects.get(target.uid)
      if (object && trafficTarget(object)) return trafficChoices(target.uid)
      return object?.node ? faultChoices({ type: 'machine', name: object.name }) : []
    }
    case 'message':
      return []
  }
}

const trafficPlurals = ['services', 'ingresses', 'gateways.gateway.networking.k8s.io']
export const defaultRequestsPerSecond = 10

/** `service/default/shop`, for the kinds that can receive traffic. */
export function trafficTarget({ kind, plural, namespace, name }: ObjectView): string | undefined {
  return trafficPlurals.includes(plural) ? `${kind.toLowerCase()}/${namespace}/${name}` : undefined
}

/** Starts or stops the traffic to one object, or to any of the user's. */
function trafficChoices(uid?: string): readonly FaultChoice[] {
  const { components, byPlural, objects } = currentCluster()
  const reported = [...components.values()].find(({ name }) => name === 'visitors')?.state['service']
  const active = typeof reported === 'string' ? reported.replace(/^(?=[^/]*\/[^/]*$)/, 'service/') : undefined
  const isUsers = ({ namespace, name }: ObjectView): boolean => !namespace.startsWith('kube-') && name !== 'kubernetes'
  const targets = (uid === undefined ? trafficPlurals.flatMap((plural) => byPlural.get(plural) ?? []) : [uid])
    .flatMap((each) => objects.get(each) ?? [])
    .flatMap((object) => ((uid !== undefined || isUsers(object)) && trafficTarget(object)) || [])
  return [
    ...targets.filter((target) => target !== active).map((target) => traffic(target, defaultRequestsPerSecond)),
    ...(active && (uid === undefined || targets.includes(active)) ? [traffic(active, 0)] : []),
  ]
}

function traffic(target: string, perSecond: number): FaultChoice {
  const name = target.replace(/^service\//, '').replace(/(^|\/)default\//, '$1')
  return {
    name: `traffic-${target}-${perSecond}`,
    label: () => (perSecond > 0 ? text().actionVisit(name) : text().actionNoVisits),
    fault: { type: 'traffic', target, perSecond },
    done: () => (perSecond > 0 ? text().done.visits(name) : text().done.noVisits),
  }
}

export function power(machine: string, isControlPlane: boolean, on: boolean): FaultChoice {
  return {
    name: `power-${machine}`,
    label: () => text().actionPower(machine, !on),
    fault: { type: 'power', machine, on },
    done: () => (on ? text().done.powerOn(machine) : text().done.powerOff(machine)),
    ...(!on && {
      confirm: () =>
        isControlPlane
          ? `${text().confirmPowerOff(machine)} ${text().confirmControlPlane}`
          : text().confirmPowerOff(machine),
    }),
  }
}

export type Partition = 'none' | 'both' | 'outgoing' | 'incoming'

export function partition(machine: string, wanted: Partition, isControlPlane: boolean): FaultChoice {
  return {
    name: `partition-${machine}`,
    label: () => text().actionPartition(machine, wanted === 'none'),
    fault: { type: 'partition', machine, direction: wanted === 'none' ? 'both' : wanted, cut: wanted !== 'none' },
    done: () => text().done.network(machine, text().networkNames[wanted]),
    ...(wanted === 'both' && isControlPlane && { confirm: () => text().confirmPartition(machine) }),
  }
}

export function slowLink(machine: string, extraMs: number, loss: number): FaultChoice {
  return {
    name: `slow-${machine}`,
    label: () => text().slowness,
    fault: { type: 'slow-link', machine, extraMs, loss },
    done: () =>
      text().done.network(machine, text().slownessNames[extraMs === 0 ? 'none' : loss === 0 ? 'slow' : 'lossy']),
  }
}

export function cordon(node: string, cordoned: boolean): FaultChoice {
  return {
    name: `cordon-${node}`,
    label: () => text().actionCordon(node, !cordoned),
    fault: { type: 'cordon', node, cordoned },
    done: () => (cordoned ? text().done.cordoned(node) : text().done.uncordoned(node)),
  }
}

export function crash(program: string, machine: string, isControlPlane: boolean): FaultChoice {
  return {
    name: `crash-${machine}-${program}`,
    label: () => text().actionCrash(program, machine),
    fault: { type: 'crash', machine, program },
    done: () => text().done.crash(program, machine),
    ...(isControlPlane && { confirm: () => text().confirmCrash(program, machine) }),
  }
}

export function unit(name: string, machine: string, running: boolean): FaultChoice {
  return {
    name: `unit-${machine}-${name}`,
    label: () => (running ? text().start(name) : text().stop(name)),
    fault: { type: 'unit', machine, unit: name, running },
    done: () => (running ? text().done.unitStarted(name, machine) : text().done.unitStopped(name, machine)),
  }
}
