// Limits how an autoscaler follows recommendations: stabilization windows, rates and bounds. Like normalizeDesiredReplicas and
// related functions in pkg/controller/podautoscaler/horizontal.go. Recent recommendations and scale events are stored only here.
import type { HorizontalPodAutoscalerBehavior, HPAScalingRules } from '#workers/apis/autoscaling/v2-types.ts'
import type { Hold } from '#workers/protocols/autoscaler-report.ts'

type Recommendation = { readonly atMs: number; readonly replicas: number }
type ScaleEvent = { readonly atMs: number; readonly change: number }
export type Bounds = { readonly current: number; readonly min: number; readonly max: number }
type Verdict = { readonly reason: string; readonly message: string }
export type Allowed = {
  readonly replicas: number
  /** The recommendation after stabilization. */
  readonly stabilized: Verdict
  readonly isLimited: boolean
  readonly limit: Verdict
}

const downWindowSeconds = 300
const usualUp: HPAScalingRules = {
  stabilizationWindowSeconds: 0,
  selectPolicy: 'Max',
  policies: [
    { type: 'Percent', value: 100, periodSeconds: 15 },
    { type: 'Pods', value: 4, periodSeconds: 15 },
  ],
}
const usualDown: HPAScalingRules = {
  selectPolicy: 'Max',
  policies: [{ type: 'Percent', value: 100, periodSeconds: 15 }],
}

const ready: Verdict = { reason: 'ReadyForNewScale', message: 'recommended size matches current size' }
const heldDown: Verdict = {
  reason: 'ScaleDownStabilized',
  message: 'recent recommendations were higher than current one, applying the highest recent recommendation',
}
const heldUp: Verdict = {
  reason: 'ScaleUpStabilized',
  message: 'recent recommendations were lower than current one, applying the lowest recent recommendation',
}
const within: Verdict = {
  reason: 'DesiredWithinRange',
  message: 'the desired count is within the acceptable range',
}
const tooFast: Verdict = {
  reason: 'ScaleUpLimit',
  message: 'the desired replica count is increasing faster than the maximum scale rate',
}
const tooMany: Verdict = {
  reason: 'TooManyReplicas',
  message: 'the desired replica count is more than the maximum replica count',
}
const tooFastDown: Verdict = {
  reason: 'ScaleDownLimit',
  message: 'the desired replica count is decreasing faster than the maximum scale rate',
}
const tooFew: Verdict = {
  reason: 'TooFewReplicas',
  message: 'the desired replica count is less than the minimum replica count',
}

export class ScalingHistory {
  #recommendations: readonly Recommendation[] = []
  #ups: readonly ScaleEvent[] = []
  #downs: readonly ScaleEvent[] = []
  readonly #downWindowSeconds: number

  constructor(defaultWindowSeconds = downWindowSeconds) {
    this.#downWindowSeconds = defaultWindowSeconds
  }

  /** Records the initial replica count as a recommendation. */
  begin(replicas: number, nowMs: number): void {
    if (this.#recommendations.length === 0) this.#recommendations = [{ atMs: nowMs, replicas }]
  }

  /** Records a scale event, which only behavior rules use. */
  note(behavior: HorizontalPodAutoscalerBehavior | undefined, from: number, to: number, nowMs: number): void {
    if (behavior === undefined) return
    const event = { atMs: nowMs, change: Math.abs(to - from) }
    if (to > from) this.#ups = recent([...this.#ups, event], longestPeriod(behavior.scaleUp ?? usualUp), nowMs)
    else this.#downs = recent([...this.#downs, event], longestPeriod(behavior.scaleDown ?? usualDown), nowMs)
  }

  allowed(
    behavior: HorizontalPodAutoscalerBehavior | undefined,
    recommended: number,
    bounds: Bounds,
    nowMs: number,
  ): Allowed {
    return behavior === undefined
      ? this.#byHabit(recommended, bounds, nowMs)
      : this.#byRules(behavior, recommended, bounds, nowMs)
  }

  /** Why `allowed` differs from the recommendation, and when the last recommendation that prevents a scale-down expires. */
  holdOf(
    { scaleDown }: HorizontalPodAutoscalerBehavior = {},
    recommended: number,
    { replicas, limit }: Allowed,
    { min, max }: Bounds,
  ): { readonly hold: Hold; readonly untilMs?: number } | undefined {
    if (replicas === recommended) return undefined
    if (replicas < recommended) return { hold: replicas >= max ? 'max' : limit === tooFast ? 'rate' : 'window' }
    if (replicas <= min) return { hold: 'min' }
    const last = this.#recommendations.findLast((one) => one.replicas >= replicas)
    if (!last || limit === tooFastDown || scaleDown?.selectPolicy === 'Disabled') return { hold: 'rate' }
    const windowSeconds = scaleDown?.stabilizationWindowSeconds ?? this.#downWindowSeconds
    return { hold: 'window', untilMs: last.atMs + windowSeconds * 1000 }
  }

  /** Without `behavior`: scale-down is delayed, and scale-up is limited to double or four. */
  #byHabit(recommended: number, { current, min, max }: Bounds, nowMs: number): Allowed {
    const sinceMs = nowMs - this.#downWindowSeconds * 1000
    const lately = this.#recommendations.filter(({ atMs }) => atMs >= sinceMs)
    const stable = Math.max(recommended, ...lately.map(({ replicas }) => replicas))
    this.#recommendations = [...lately, { atMs: nowMs, replicas: recommended }]
    const stabilized = stable === recommended ? ready : heldDown
    const fastest = Math.max(2 * current, 4)
    const most = Math.min(max, fastest)
    if (stable < min) return { replicas: min, stabilized, isLimited: true, limit: tooFew }
    if (stable > most) return { replicas: most, stabilized, isLimited: true, limit: max > fastest ? tooFast : tooMany }
    return { replicas: stable, stabilized, isLimited: false, limit: within }
  }

  #byRules(
    { scaleUp = usualUp, scaleDown = usualDown }: HorizontalPodAutoscalerBehavior,
    recommended: number,
    bounds: Bounds,
    nowMs: number,
  ): Allowed {
    const { current } = bounds
    const upMs = (scaleUp.stabilizationWindowSeconds ?? 0) * 1000
    const downMs = (scaleDown.stabilizationWindowSeconds ?? this.#downWindowSeconds) * 1000
    const since = (ms: number) => this.#recommendations.filter(({ atMs }) => atMs > nowMs - ms)
    const lowest = Math.min(recommended, ...since(upMs).map(({ replicas }) => replicas))
    const highest = Math.max(recommended, ...since(downMs).map(({ replicas }) => replicas))
    const stable = Math.min(Math.max(current, lowest), highest)
    this.#recommendations = [...since(Math.max(upMs, downMs)), { atMs: nowMs, replicas: recommended }]
    const held = recommended >= current ? heldUp : heldDown
    const stabilized = stable === recommended ? ready : held
    const { replicas, limit } = this.#limited(scaleUp, scaleDown, stable, bounds, nowMs)
    return { replicas, stabilized, isLimited: replicas !== stable, limit }
  }

  /** Like convertDesiredReplicasWithBehaviorRate. */
  #limited(
    scaleUp: HPAScalingRules,
    scaleDown: HPAScalingRules,
    wanted: number,
    { current, min, max }: Bounds,
    nowMs: number,
  ): { readonly replicas: number; readonly limit: Verdict } {
    if (wanted > current) {
      const fastest = Math.max(current, this.#limitOf({ ...usualUp, ...scaleUp }, current, 1, nowMs))
      const most = Math.min(max, fastest)
      if (wanted > most) return { replicas: most, limit: max > fastest ? tooFast : tooMany }
    } else if (wanted < current) {
      const fastest = Math.min(current, this.#limitOf({ ...usualDown, ...scaleDown }, current, -1, nowMs))
      const fewest = Math.max(min, fastest)
      if (wanted < fewest) return { replicas: fewest, limit: min < fastest ? tooFastDown : tooFew }
    }
    return { replicas: wanted, limit: within }
  }

  /** The replica limit from the policies, relative to the start of their periods. */
  #limitOf({ selectPolicy, policies }: HPAScalingRules, current: number, direction: 1 | -1, nowMs: number): number {
    if (selectPolicy === 'Disabled') return current
    const limits = (policies ?? []).map(({ type, value, periodSeconds }) => {
      const changes = (events: readonly ScaleEvent[]) =>
        recent(events, periodSeconds, nowMs).reduce((sum, { change }) => sum + change, 0)
      const start = current - changes(this.#ups) + changes(this.#downs)
      if (type === 'Pods') return start + direction * value
      const share = start * (1 + (direction * value) / 100)
      return direction > 0 ? Math.ceil(share) : Math.trunc(share)
    })
    const widest = direction > 0 ? Math.max(...limits) : Math.min(...limits)
    const narrowest = direction > 0 ? Math.min(...limits) : Math.max(...limits)
    return selectPolicy === 'Min' ? narrowest : widest
  }
}

function recent(events: readonly ScaleEvent[], seconds: number, nowMs: number): readonly ScaleEvent[] {
  return events.filter(({ atMs }) => atMs > nowMs - seconds * 1000)
}

function longestPeriod({ policies }: HPAScalingRules): number {
  return Math.max(0, ...(policies ?? []).map(({ periodSeconds }) => periodSeconds))
}
