// Reports how a user's request passes through the server, for the apiserver view. The reports are state records, which
// are not hashed. Requests of components are far more numerous and are not reported.
import type { KubeObject } from '../../../apimachinery/object.ts'
import type { KubeApiRequest } from '../../../protocols/kube-api.ts'
import type { Host } from '../../../simulation/host.ts'

type Identity = { readonly name: string; readonly groups: readonly string[] }

export type RequestStep =
  | { readonly type: 'received'; readonly request: KubeApiRequest }
  | { readonly type: 'authenticated'; readonly caller: Identity }
  /** `user` differs from the caller under impersonation. */
  | { readonly type: 'authorizing'; readonly user: Identity }
  | { readonly type: 'authorized' | 'mutating' | 'validating' | 'admitted' }
  | { readonly type: 'mutated'; readonly plugin: string; readonly before: KubeObject; readonly after: KubeObject }
  | { readonly type: 'denied'; readonly plugin: string }
  | { readonly type: 'responded'; readonly status: number; readonly body: unknown }

/** `id` is the trace record of the request's message. */
export type StepReport = { readonly id: number; readonly step: RequestStep }

export type ReportStep = (step: RequestStep) => void

/** Undefined unless the request comes from a user's client. */
export function stepReporter(host: Host, request: KubeApiRequest): ReportStep | undefined {
  if (!/^(kubectl|helm|curl)\//i.test(request.headers['user-agent'] ?? '')) return undefined
  const id = host.cause
  const report: ReportStep = (step) => host.trace.state({ id, step } satisfies StepReport, 'request')
  report({ type: 'received', request })
  return report
}
