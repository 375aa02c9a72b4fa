// Finds the request that best stands for the user's latest command. One kubectl command sends several: discovery, a read
// to see whether the object exists, the write, and then reads or a watch to wait for the result.

import type { KubeApiRequest } from '#workers/protocols/kube-api.ts'
import type { RequestStep, StepReport } from '#workers/protocols/request-step.ts'
import type { TraceRecord } from '#workers/simulation/trace.ts'
import { parseRequestPath } from '../../request-path.ts'
import type { ViewContext } from '../view-context.ts'

export type ReportedRequest = {
  readonly id: number
  /** The component that received it. */
  readonly server: string
  readonly request: KubeApiRequest
  readonly atMs: number
  readonly lastStepMs: number
  readonly steps: readonly RequestStep[]
}

const topic = '/request'
/** Of a script with more requests, only the newest are considered. */
const maxRequests = 200

export function isStepReport(record: TraceRecord): record is TraceRecord & { type: 'state'; state: StepReport } {
  return record.type === 'state' && record.source.endsWith(topic)
}

export function chooseRequest(context: ViewContext): ReportedRequest | undefined {
  let best: ReportedRequest | undefined
  for (const one of requestsOfLatestCommand(context)) {
    if (!best || rank(one) > rank(best)) best = one
    if (rank(best) === topRank) break
  }
  return best
}

/** Newest first. */
function* requestsOfLatestCommand({ projector, atMs }: ViewContext): Generator<ReportedRequest> {
  const open = new Map<number, { readonly lastStepMs: number; readonly steps: RequestStep[] }>()
  let command: { readonly root: number; readonly atMs: number } | undefined
  let count = 0
  for (const record of projector.history.backwards(atMs)) {
    if (command && record.atMs < command.atMs) return
    if (!isStepReport(record)) continue
    const { id, step } = record.state
    const known = open.get(id) ?? { lastStepMs: record.atMs, steps: [] }
    open.set(id, known)
    known.steps.unshift(step)
    if (step.type !== 'received') continue
    const root = projector.rootOf(id)
    // No command led to it, as with a lesson's set-up and checks.
    if (root === 0) continue
    command ??= { root, atMs: projector.landmarks.inputs(record.atMs).at(-1)?.atMs ?? 0 }
    if (root !== command.root || ++count > maxRequests) return
    yield { id, server: record.source.slice(0, -topic.length), request: step.request, atMs: record.atMs, ...known }
  }
}

const topRank = 3

function rank({ request, steps }: ReportedRequest): number {
  const isDenied = steps.some((step) => step.type === 'responded' && (step.status === 401 || step.status === 403))
  const { isResource, verb, resource, subresource } = parseRequestPath(request)
  // It stores nothing, and a request that the command sends from inside the pod says more.
  if (subresource === 'exec' && !isDenied) return 2
  if (request.method !== 'GET' || (isDenied && isResource)) return topRank
  if (!isResource) return 0
  // `kubectl describe` ends by listing events, and commands that wait end with a watch.
  return verb === 'watch' || resource === 'events' ? 1 : 2
}
