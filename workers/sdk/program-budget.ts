// Ends an SDK call that busy programs would keep going for minutes. It counts simulated CPU time, so it ends at the same point everywhere.

/** What programs can use in one call while they are over their CPU limit. */
const overloadCpuMs = 120_000

export class ProgramBudget {
  /** Set once the budget is used up. */
  error: Error | undefined
  readonly #bySubject = new Map<string, number>()
  #totalMs = 0

  spend(subject: string, cpuMs: number): void {
    this.#bySubject.set(subject, (this.#bySubject.get(subject) ?? 0) + cpuMs)
    this.#totalMs += cpuMs
    if (this.error || this.#totalMs <= overloadCpuMs) return
    const [busiest] = [...this.#bySubject].reduce((a, b) => (b[1] > a[1] ? b : a))
    this.error = new Error(
      `JavaScript programs stalled the cluster: they used ${overloadCpuMs / 1000} s of CPU while over their limit. The busiest runs in ${busiest}. Fix it, run fewer replicas, or simulate less time at once.`,
    )
  }
}
