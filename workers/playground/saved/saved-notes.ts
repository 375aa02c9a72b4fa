// The notes that only a past command or a database's first start could report. No program reports them again after a restore.
import { at, listAt, stringAt } from '../../apimachinery/json-value.ts'
import type { MachineState } from '../../cluster/checkpoint/machine-state.ts'
import type { Cluster } from '../../cluster/cluster.ts'
import { reportedCauses } from '../../cluster/explain/report-machines.ts'
import { type CauseReport, type CommandCause, causeTopic, type ReportedCause } from '../../simulation/reported-cause.ts'

/** The text field that each note has besides its type. */
const fields: Readonly<Record<CommandCause['type'], 'subject'> & Partial<Record<ReportedCause['type'], string>>> = {
  'assumed-chart-version': 'subject',
  'ignored-init-error': 'error',
  'partial-name-lookup': 'subject',
  'removed-helm-flag': 'subject',
  'retired-software': 'subject',
  'search-domain-lookup': 'subject',
  'skipped-init-statement': 'statement',
  'unchecked-login': 'type',
  'unchecked-privileges': 'user',
  'unchecked-schema': 'subject',
}

export function withNotes(cluster: Cluster, machine: MachineState): MachineState {
  const notes = reportedCauses(cluster, machine.name)
    .filter((report) => !report.hasExited && isNote(report))
    .map(({ pod, container, cause }) => ({ pod, container, cause }))
  return notes.length > 0 ? { ...machine, notes } : machine
}

/** Call this once the machines are being reported. It skips a note that this release cannot word. */
export function restoreNotes({ simulation }: Cluster, machines: readonly MachineState[]): void {
  for (const machine of machines)
    for (const note of listAt(machine, 'notes').filter(isNote).reverse())
      simulation.trace.state(`${machine.name}/checkpoint/${causeTopic}`, note)
}

function isNote(value: unknown): value is CauseReport {
  const field = at(fields, stringAt(value, 'cause', 'type'))
  const texts = [field, at(value, 'pod'), at(value, 'container'), at(value, 'cause', String(field))]
  return texts.every((text) => typeof text === 'string')
}
