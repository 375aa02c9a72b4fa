// Reports how a user's request passes through the server, for the apiserver view. The reports are state records, which
// are not hashed. Requests of components are far more numerous and are not reported.
import type { KubeApiRequest } from '#workers/protocols/kube-api.ts'
import type { RequestStep, StepReport } from '#workers/protocols/request-step.ts'
import type { Host } from '#workers/simulation/host.ts'

export type ReportStep = (step: RequestStep) => void

/** Undefined unless the request comes from a user's client. */
export function stepReporter(host: Host, request: KubeApiRequest): ReportStep | undefined {
  if (!/^(kubectl|helm|curl)\//i.test(request.headers['user-agent'] ?? '')) return undefined
  const id = host.cause
  const report: ReportStep = (step) => host.trace.state({ id, step } satisfies StepReport, 'request')
  report({ type: 'received', request })
  return report
}
