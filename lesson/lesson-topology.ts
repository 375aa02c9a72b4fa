import { topologyKind, topologyOf } from '../recording/topologies.ts'
import type { Lesson, LessonCluster } from '../workers/contract/lesson.ts'
import type { Recording } from '../workers/contract/recording.ts'
import type { Topology, TopologyMachine } from '../workers/contract/topology.ts'

export function lessonTopology({ preset, workers, isKillercoda }: LessonCluster): Topology {
  const topology = topologyOf(workers, topologyKind(preset))
  if (!isKillercoda) return topology
  const machines = topology.machines.map(asOnKillercoda)
  return { ...topology, machines }
}

/** The new cluster that a lesson starts with. */
export function lessonRecording({ seed, cluster }: Lesson): Recording {
  return { version: 2, seed, topology: lessonTopology(cluster), inputs: [], untilMs: 0 }
}

/** Scenarios spell out both the names and the addresses. */
function asOnKillercoda(machine: TopologyMachine): TopologyMachine {
  if (machine.role === 'control-plane') return { ...machine, name: 'controlplane', address: '172.30.1.2' }
  if (machine.role !== 'worker') return machine
  const number = Number(machine.name.replace('worker-', ''))
  return { ...machine, name: `node${String(number).padStart(2, '0')}`, address: `172.30.${number + 1}.2` }
}
