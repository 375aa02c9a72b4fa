import { topologyKind, topologyOf } from '../recording/topologies.ts'
import type { Lesson, LessonCluster } from '../workers/contract/lesson.ts'
import type { Recording } from '../workers/contract/recording.ts'
import type { Topology } from '../workers/contract/topology.ts'

export function lessonTopology({ preset, workers, isKillercoda }: LessonCluster): Topology {
  const topology = topologyOf(workers, topologyKind(preset))
  if (!isKillercoda) return topology
  const machines = topology.machines.map((machine) => ({ ...machine, name: killercodaName(machine.name) }))
  return { ...topology, machines }
}

/** The new cluster that a lesson starts with. */
export function lessonRecording({ seed, cluster }: Lesson): Recording {
  return { version: 2, seed, topology: lessonTopology(cluster), inputs: [], untilMs: 0 }
}

function killercodaName(name: string): string {
  if (name === 'control-plane') return 'controlplane'
  return name.replace(/^worker-(\d+)$/, (_, number: string) => `node${number.padStart(2, '0')}`)
}
