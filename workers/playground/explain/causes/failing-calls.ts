// A workload can be healthy while its calls fail, and then no change of its own says why.
import type { FailingCall } from '#workers/contract/causes.ts'
import type { TraceRecord } from '#workers/simulation/trace.ts'
import { queryApp } from '../../views/app/query-app.ts'
import type { ViewContext } from '../../views/view-context.ts'

/** The workloads and Services at which the recent failed calls of a written object's workload end. */
export function failingCalls(context: ViewContext, record: TraceRecord | undefined): FailingCall[] {
  if (record?.type !== 'write' || !record.ref.namespace) return []
  const { cards = [], calls = [] } = queryApp(context, '')?.model ?? {}
  const failedFrom = (id: string): string[] =>
    calls.flatMap(({ from, to, hasFailed }) => (from === id && hasFailed ? to : []))
  const { kind, namespace, name } = record.ref
  const own = cards.find(({ members }) => members.includes(`${kind}/${namespace}/${name}`))
  const reached = new Set(own ? failedFrom(own.id) : [])
  for (const id of reached) for (const next of failedFrom(id)) reached.add(next)
  return cards
    .filter(({ id }) => reached.has(id) && failedFrom(id).length === 0)
    .map(({ object, replicas }) => ({ ...object, hasNoReadyPod: replicas?.ready === 0 }))
}
