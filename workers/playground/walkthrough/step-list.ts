// One walkthrough while it is being recorded. Steps are only ever appended, in time order, so their numbers are stable.
import type { KubeObject } from '../../apimachinery/object.ts'
import type { Fact } from '../../contract/causes.ts'
import type { WalkthroughKind, WalkthroughStep, WalkthroughStepKey } from '../../contract/walkthrough.ts'
import type { TraceRecord } from '../../simulation/trace.ts'

/** Sees each later record, and for a write the object it replaced. Returns true when it has nothing more to wait for. */
export type Follower = (record: TraceRecord, previous: KubeObject | undefined) => boolean

type Focus = {
  /** Component IDs, in the order in which information flows. */
  readonly path?: readonly string[]
  readonly objects?: readonly (string | undefined)[]
  readonly machines?: readonly string[]
}

export class StepList {
  /** The input record that started it. */
  readonly id: number
  readonly kind: WalkthroughKind
  readonly subject: string
  readonly steps: WalkthroughStep[] = []
  /** Each follower, and whether the list stays open for it. */
  readonly #followers = new Map<Follower, boolean>()

  constructor(id: number, kind: WalkthroughKind, subject: string) {
    this.id = id
    this.kind = kind
    this.subject = subject
  }

  get isDone(): boolean {
    return this.#followers.size === 0
  }

  has(key: WalkthroughStepKey): boolean {
    return this.steps.some((step) => step.key === key)
  }

  add(key: WalkthroughStepKey, at: Pick<TraceRecord, 'id' | 'atMs'>, values: Fact['values'], focus: Focus): void {
    const { path = [], objects = [], machines = [] } = focus
    this.steps.push({
      key,
      values,
      record: at.id,
      atMs: Math.max(at.atMs, this.steps.at(-1)?.atMs ?? 0),
      path,
      spotlight: [
        ...path.map((id) => `component:${id}`),
        ...objects.flatMap((uid) => (uid ? `object:${uid}` : [])),
        ...machines.map((name) => `machine:${name}`),
      ],
    })
  }

  /** Keeps the list open until `follower` is done. */
  waitFor(follower: Follower): void {
    this.#followers.set(follower, true)
  }

  /** For steps that may never happen. */
  watchFor(follower: Follower): void {
    this.#followers.set(follower, false)
  }

  close(): void {
    this.#followers.clear()
  }

  see(record: TraceRecord, previous: KubeObject | undefined): void {
    // A follower added during this loop sees the current record too.
    for (const follower of this.#followers.keys()) {
      if (!follower(record, previous)) continue
      this.#followers.delete(follower)
      if (![...this.#followers.values()].includes(true)) this.close()
    }
  }
}
