// Nothing that follows from the assumed cost of a request is blamed on a manifest.
import { code } from './causes/wording.ts'
import type { Finding } from './finding.ts'
import type { Survey } from './survey.ts'

/** How long the finding can outlast the overload. A probe's failures stay in the pod's events. */
const lagsMs: Partial<Record<Finding['cause'], number>> = {
  'server-error': 20_000,
  'readiness-probe': 600_000,
  'liveness-probe': 600_000,
  'repeated-warning': 600_000,
}
const overloadedProbe = /statuscode: 503|deadline exceeded|time(d )?out/i

export function withLoadBasis({ context }: Survey, finding: Finding): Finding {
  const { cause, object, evidence } = finding
  const overload = context.viewState.overloads[`${object.namespace}/${object.name}`]
  if (!overload || context.atMs - overload.atMs >= (lagsMs[cause] ?? 0)) return finding
  if (cause !== 'server-error' && !overloadedProbe.test(evidence)) return finding
  const [name, { cpuMs }] = [code(object.name), overload]
  const advice = {
    en: `The load overloads ${name} if a request costs ${cpuMs} ms of CPU, which is only assumed. Set its real cost, or add replicas or CPU.`,
    ko: `요청 하나에 CPU ${cpuMs}ms가 든다고 가정하면 ${name} 워크로드는 과부하 상태입니다. 실제 비용을 설정하거나 레플리카나 CPU를 늘리세요.`,
  }
  return { ...finding, basis: 'simulation', advice }
}
