// The trace records about the pods of one name. The history is scanned once, and afterward only what is new.
import type { ContainerReport } from '#workers/protocols/container-report.ts'
import type { TraceRecord } from '#workers/simulation/trace.ts'
import type { History } from '../../playback/history.ts'

type Index = { readonly name: string; records: readonly TraceRecord[]; untilMs: number }

const indexes = new WeakMap<History, Index>()

/** Writes, runtime records and the kubelet's reports up to `atMs`, oldest first. */
export function podRecords(history: History, name: string, atMs: number): readonly TraceRecord[] {
  const known = indexes.get(history)
  const index = known?.name === name ? known : { name, records: [], untilMs: -1 }
  indexes.set(history, index)
  const added: TraceRecord[] = []
  for (const record of history.between(index.untilMs, atMs)) if (podNameOf(record) === name) added.push(record)
  const { fromMs } = history
  const all = [...index.records, ...added].filter((record) => record.atMs >= fromMs)
  // More records can still be added to the present instant.
  index.untilMs = Math.max(index.untilMs, atMs - 1)
  index.records = all.filter((record) => record.atMs <= index.untilMs)
  return all.filter((record) => record.atMs <= atMs)
}

export function containerReportOf(record: TraceRecord): ContainerReport | undefined {
  return record.type === 'state' && record.source.endsWith('/kubelet/container')
    ? (record.state as ContainerReport)
    : undefined
}

function podNameOf(record: TraceRecord): string | undefined {
  if (record.type === 'write') return record.ref.kind === 'Pod' ? record.ref.name : undefined
  return record.type === 'runtime' ? record.pod.name : containerReportOf(record)?.pod.name
}
