// Boot and pod startup in new processes, in turns with an earlier version and with the peer simulator.
import { execFileSync } from 'node:child_process'
import { type Measure, percentile } from '../measure.ts'
import { bundlePeer, bundleWheelhouse } from './bundles.ts'
import type { ColdRun } from './run.ts'

export type Comparisons = {
  /** A checkout of another version, or ''. */
  readonly baseline: string
  /** The directory of the peer's package, '' to install it, or undefined to leave the peer out. */
  readonly peer: string | undefined
  /** Overrides the number of runs of each version. */
  readonly rounds: number | undefined
  /** The paths of a small and a large manifest for `features`, or none. */
  readonly manifests: readonly string[]
}

type Size = (typeof sizes)[number]
type Bundles = Partial<Record<'own' | 'baseline' | 'peer', string>>

const baselineGoal = 1.03
/** The peer needs minutes for one run with 1,000 pods. */
const sizes = [
  { workers: 3, pods: 30, rounds: 9, peerRounds: 9, peerGoal: 2 },
  { workers: 100, pods: 1000, rounds: 3, peerRounds: 1, peerGoal: 12 },
] as const
const runLimitMs = 30 * 60_000

const nameOf = ({ pods, workers }: Size): string => `cold: ${pods} pods on ${workers} nodes`

export async function* measureCold(
  only: string | undefined,
  { baseline, peer, rounds }: Comparisons,
): AsyncGenerator<Measure> {
  const wanted = sizes.filter((size) => only === undefined || nameOf(size).startsWith(only))
  if (wanted.length === 0) return
  const bundles: Bundles = { own: await bundleWheelhouse('own', '.') }
  if (baseline !== '') bundles.baseline = await bundleWheelhouse('baseline', baseline)
  if (peer !== undefined) bundles.peer = await bundlePeer(peer)
  for (const size of wanted) yield* measureSize(size, bundles, rounds)
}

function* measureSize(size: Size, bundles: Bundles, rounds: number = size.rounds): Generator<Measure> {
  const runs: Record<keyof Bundles, ColdRun[]> = { own: [], baseline: [], peer: [] }
  for (let round = 0; round < rounds; round++)
    for (const side of ['own', 'baseline', 'peer'] as const) {
      const file = bundles[side]
      if (file !== undefined && (side !== 'peer' || round < size.peerRounds)) runs[side].push(runOnce(file, size))
    }
  for (const key of ['bootMs', 'podsMs'] as const) {
    const name = `${nameOf(size)}: ${key === 'bootMs' ? 'boot' : 'start'}`
    const own = medianSeconds(runs.own, key)
    yield { name: `${name}, CPU`, value: own, unit: 's', goal: null }
    if (runs.baseline.length > 0) {
      const value = own / medianSeconds(runs.baseline, key)
      yield { name: `${name} / baseline`, value, unit: '×', goal: baselineGoal }
    }
    if (runs.peer.length > 0 && key === 'podsMs') {
      const value = medianSeconds(runs.peer, key) / own
      yield { name: `${name}, peer / own`, value, unit: '×', goal: size.peerGoal, isAtLeast: true }
    }
  }
}

function runOnce(file: string, { workers, pods }: Size): ColdRun {
  const args = ['--max-old-space-size=8192', file, String(workers), String(pods)]
  return JSON.parse(execFileSync(process.execPath, args, { encoding: 'utf8', timeout: runLimitMs }))
}

function medianSeconds(runs: readonly ColdRun[], key: keyof ColdRun): number {
  const values = runs.map((run) => run[key]).sort((a, b) => a - b)
  return percentile(values, 0.5) / 1000
}
