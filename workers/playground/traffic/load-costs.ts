// Prices the requests of the user's loads, and remembers which workloads were charged a cost that is only assumed.
import { keyOf } from '../../apimachinery/object.ts'
import type { Pod } from '../../apis/core/types.ts'
import type { AssumedCost } from '../../contract/traffic.ts'
import type { EntryReport, Overload } from './entry-report.ts'
import type { FlowLog } from './flow-log.ts'
import { assumptionFor, costUnder } from './request-costs.ts'

type Charge = { readonly flow: FlowLog; readonly assumed: AssumedCost; readonly atMs: number }

/** A load reaches a workload for this long after its latest request, which outlasts the longest gap between two. */
const reachedMs = 30_000
/** The shortest timeout of an assumed call. */
const longWaitMs = 300
/** How long a failure can follow the wait that caused it. */
const failureLagMs = 5000

export class LoadCosts {
  /** The latest of each workload. It is replaced, never changed, because the trace keeps it. */
  overloads: Readonly<Record<string, Overload>> = {}
  readonly #pods: () => readonly Pod[]
  /** By `namespace/name` of a pod. */
  readonly #assumptions = new Map<string, AssumedCost | undefined>()
  /** By workload. */
  readonly #charges = new Map<string, Charge>()

  constructor(pods: () => readonly Pod[]) {
    this.#pods = pods
  }

  forget(pod: string): void {
    this.#assumptions.delete(pod)
  }

  /** `waitMs` is how long the request has to wait in the pod's queue. */
  charge(flow: FlowLog, pod: string, knownCpuMs: number | undefined, waitMs: number, atMs: number): number | undefined {
    if (!this.#assumptions.has(pod)) {
      const found = this.#pods().find((one) => keyOf(one) === pod)
      this.#assumptions.set(pod, found && assumptionFor(found))
    }
    const assumed = this.#assumptions.get(pod)
    const cpuMs = assumed && costUnder(flow.fault, assumed, knownCpuMs)
    if (!assumed || !cpuMs || knownCpuMs !== undefined) return cpuMs
    const { workload } = assumed
    this.#charges.set(workload, { flow, assumed, atMs })
    if (waitMs > longWaitMs && atMs - (this.overloads[workload]?.atMs ?? 0) > longWaitMs)
      this.overloads = { ...this.overloads, [workload]: { workload, cpuMs, atMs } }
    return cpuMs
  }

  assumedAt(nowMs: number): NonNullable<EntryReport['assumedCosts']> {
    for (const [workload, { flow, atMs }] of this.#charges)
      if (flow.fault.perSecond === 0 || nowMs - atMs > reachedMs) this.#charges.delete(workload)
    return [...this.#charges].map(([workload, { flow, assumed }]) => {
      return { workload, cpuMs: costUnder(flow.fault, assumed, undefined), fault: flow.fault }
    })
  }

  /** The assumption under which `flow` has just overloaded a workload. */
  overloadBy(flow: FlowLog, nowMs: number): AssumedCost | undefined {
    return Object.values(this.overloads).find(
      ({ workload, atMs }) => nowMs - atMs < failureLagMs && this.#charges.get(workload)?.flow === flow,
    )
  }
}
