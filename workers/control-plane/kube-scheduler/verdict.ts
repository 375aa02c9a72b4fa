// What a scheduling cycle found out, as the trace shows it: every node with its rejection or its scores.
import type { Host } from '../../simulation/host.ts'
import type { Rejection } from './framework.ts'
import type { NodeCache } from './node-cache.ts'
import type { PodInfo } from './pod-info.ts'
import type { Outcome } from './schedule-one.ts'

/** The page's view of a verdict; `nodes` is worked out when somebody looks. */
export type Verdict = {
  readonly chosen: string
  readonly message: string
  readonly evaluated: number
  readonly feasible: number
  readonly victims: readonly string[]
  readonly filters: readonly string[]
  readonly nodes: readonly NodeVerdict[]
}
type NodeVerdict = {
  readonly name: string
  /** '' when it passed all filters. */
  readonly rejectedBy: string
  readonly reasons: readonly string[]
  readonly total: number
  readonly scores: readonly {
    readonly plugin: string
    readonly raw: number
    readonly normalized: number
    readonly weight: number
  }[]
}

/** More nodes than these are not told one by one: of those that passed, the best. */
const mostPassed = 30
const mostRejected = 40

/** Tells the trace what was decided of a pod; returns the record's id. */
export function recordVerdict(host: Host, { pod, namespace, uid }: PodInfo, verdict: Verdict): number {
  const about = { group: '', kind: 'Pod', namespace, name: pod.metadata.name, uid }
  return host.trace.decision('schedule', about, verdict)
}

/** Keeps bare numbers, packed: many verdicts are kept and few are ever looked at. */
export function verdictOf(outcome: Outcome, cache: NodeCache): Verdict {
  const { node, message, feasible, diagnosis, preemption } = outcome
  const told = toldIndexes(outcome)
  const names = namesOf(outcome, told)
  const plugins = outcome.scores.map(({ plugin, weight }) => ({ plugin, weight }))
  const numbers = packed(outcome, told)
  const rejected = firstRejections(outcome)
  const unseen = diagnosis.preFilter ?? diagnosis.absent
  const others = unseen ? unseenNames(outcome, cache, mostRejected - rejected.length) : []
  return {
    chosen: node,
    message,
    evaluated: feasible.length + diagnosis.rejections.size,
    feasible: feasible.length,
    victims: (preemption?.victims ?? []).map(({ key }) => key),
    filters: diagnosis.asked,
    get nodes() {
      const width = plugins.length * 2 + 1
      const passed = names.map((name, row) => {
        const at = row * width
        const scores = plugins.map(({ plugin, weight }, i) => ({
          plugin,
          raw: numbers[at + 1 + i * 2] ?? 0,
          normalized: numbers[at + 2 + i * 2] ?? 0,
          weight,
        }))
        return { name, rejectedBy: '', reasons: [], total: numbers[at] ?? 0, scores }
      })
      const failed = rejected.map(([name, { plugin, reasons }]) => refusal(name, plugin, reasons))
      const absent = others.map((name) => refusal(name, unseen?.plugin ?? '', unseen?.reasons ?? []))
      return [...passed, ...failed, ...absent]
    },
  }
}

/** A row for each node told of: its total, then raw and normalized score of each plugin. */
function packed({ scores, totals }: Outcome, told: readonly number[]): Int32Array {
  const numbers = new Int32Array(told.length * (scores.length * 2 + 1))
  let at = 0
  for (const i of told) {
    numbers[at++] = totals[i] ?? 0
    for (const { raw, normalized } of scores) {
      numbers[at++] = raw[i] ?? 0
      numbers[at++] = normalized[i] ?? 0
    }
  }
  return numbers
}

function refusal(name: string, rejectedBy: string, reasons: readonly string[]): NodeVerdict {
  return { name, rejectedBy, reasons, total: 0, scores: [] }
}

/** Indexes of the feasible nodes to tell of, the best first; the chosen one is always among them. */
function toldIndexes({ feasible, totals, node }: Outcome): number[] {
  if (feasible.length <= mostPassed) return [...feasible.keys()]
  const told: number[] = []
  for (let i = 0; i < totals.length; i++) {
    let place = told.length
    while (place > 0 && (totals[told[place - 1] as number] as number) < (totals[i] as number)) place--
    if (place === mostPassed) continue
    told.splice(place, 0, i)
    if (told.length > mostPassed) told.pop()
  }
  const chosen = feasible.findIndex(({ name }) => name === node)
  if (!told.includes(chosen)) told[told.length - 1] = chosen
  return told
}

/** Apart from the verdict, which would otherwise keep the list of all feasible nodes alive. */
function namesOf({ feasible }: Outcome, told: readonly number[]): string[] {
  return told.map((i) => feasible[i]?.name ?? '')
}

function firstRejections({ diagnosis }: Outcome): (readonly [string, Rejection])[] {
  const first: (readonly [string, Rejection])[] = []
  for (const entry of diagnosis.rejections) if (first.push(entry) === mostRejected) break
  return first
}

function unseenNames({ feasible, diagnosis }: Outcome, cache: NodeCache, most: number): string[] {
  const seen = new Set(feasible.map(({ name }) => name))
  const names: string[] = []
  for (const { name } of cache.list) {
    if (names.length >= most) break
    if (!seen.has(name) && !diagnosis.rejections.has(name)) names.push(name)
  }
  return names
}
