// Builds the shared cluster in a playground of its own, and compares it with the sender's. The inputs that it performs are
// the recording, so the receiver's replay is the run that was compared.

import type { Pod } from '../../apis/core/types.ts'
import { findKindOf } from '../../apis/kinds.ts'
import type { RecordedChoice, Recording } from '../../contract/recording.ts'
import type { PresentData, StagedPresent, StageOptions } from '../../contract/sharing.ts'
import type { Simulation } from '../../simulation/simulation.ts'
import type { Surroundings } from '../playback/timekeeper.ts'
import { Playground } from '../playground.ts'
import { type Bundle, bundleOf } from './bundle.ts'
import { compareCalls, compareMachines, compareObjects, compareProblems, compareWorkloads } from './compare.ts'
import { placementOf, sharedPodName } from './placement.ts'
import { deletedConfig, planAddOns, planStages, type Stage } from './plan-stages.ts'
import { byId, idOf, labelOf, named, type Present } from './present.ts'

// These durations are in virtual time.
const pollMs = 2000
const stageLimitMs = { usual: 240_000, slow: 900_000 }
/** The clusters must agree for this long, because a pod may be ready for a moment before it crashes. */
const agreementMs = 12_000
/** A cause shows after the node's grace period at the earliest, and after the progress deadline at the latest. */
const patienceMs = { least: 90_000, most: 660_000 }

export async function stagePresent(
  platform: Pick<Surroundings, 'settle' | 'nowMs' | 'pause'>,
  data: PresentData,
  { released, selected }: StageOptions,
  onProgress: (fraction: number) => unknown = () => undefined,
): Promise<StagedPresent> {
  const present = data as Present
  for (const { apiVersion = '', kind = '' } of present.objects) await findKindOf(apiVersion, kind)?.open?.()
  const first = bundleOf(present, released)
  const trial = new Trial(platform)
  await trial.start(present, placementOf(present.objects, first.bundle, true))
  onProgress(0.2)
  for (const stage of planAddOns(present, first.bundle)) await trial.perform(stage)
  const baseline = await trial.present()
  // Only the new cluster shows which values come with an add-on.
  const hasInstalled = baseline.objects.some((one) => first.bundle.manifests[idOf(one)])
  const { bundle, reissued, values } = hasInstalled ? bundleOf(present, released, baseline.objects) : first
  trial.reuse(placementOf(present.objects, bundle, false))
  const stages = planStages(present, bundle, baseline)
  for (const [index, stage] of stages.entries()) {
    onProgress(0.3 + (0.4 * index) / stages.length)
    await trial.perform(stage)
  }
  await trial.awaitAgreement(present, (fraction) => onProgress(0.7 + 0.3 * fraction))
  const received = await trial.present()
  return {
    recording: await trial.finish(),
    differences: [
      ...compareWorkloads(present.objects, received.objects),
      ...compareCalls(present.objects, received.objects),
      ...compareProblems(present.problems, received.problems),
      ...compareObjects(present, bundle, baseline, received),
      ...present.omissions,
      ...compareMachines(present, received),
      ...named('deleted-config', deletedConfig(present, bundle).map(labelOf)),
      ...named('new-certificates', reissued),
    ],
    objectCount: Object.keys(bundle.manifests).length,
    values,
    selected: counterpartOf(selected, present, bundle, received),
  }
}

class Trial {
  readonly #playground: Playground
  readonly #choices: RecordedChoice[] = []
  #simulation!: Simulation

  constructor({ settle, nowMs, pause }: Pick<Surroundings, 'settle' | 'nowMs' | 'pause'>) {
    this.#playground = new Playground({
      settle,
      nowMs,
      pause,
      // A paused playground fails only inside a call, which then rejects too.
      fail: () => undefined,
      onCluster: ({ simulation }) => {
        this.#simulation = simulation
      },
    })
  }

  get #nowMs(): number {
    return this.#simulation.agenda.nowMs
  }

  async start({ seed, topology }: Present, choices: readonly RecordedChoice[]): Promise<void> {
    await this.#playground.start({ version: 2, seed, topology, inputs: [], untilMs: 0 })
    this.reuse(choices)
    await this.#advance()
  }

  reuse(choices: readonly RecordedChoice[]): void {
    const { choices: own } = this.#simulation
    const made = new Set(own.made.map(([, key, value]) => `${key} ${value}`))
    this.#choices.push(...choices)
    own.reuse(this.#choices.filter(([, key, value]) => !made.has(`${key} ${value}`)))
  }

  async present(): Promise<Present> {
    return (await this.#playground.present([])) as Present
  }

  async perform({ inputs, isReached = () => true, isSlow }: Stage): Promise<void> {
    const limitMs = this.#nowMs + stageLimitMs[isSlow ? 'slow' : 'usual']
    for (const input of inputs) {
      const { result } = await this.#playground.submit({ ...input, isStaged: true })
      if (input.type !== 'script') continue
      let hasEnded = false
      void result.then(() => (hasEnded = true))
      await this.#playground.runUntil(limitMs, () => hasEnded)
      await this.#advance()
    }
    while (this.#nowMs < limitMs && !isReached(this.#playground.liveObjects)) await this.#advance()
  }

  /** Gives up when this cluster has had more time than the sender's. */
  async awaitAgreement(sender: Present, onProgress: (fraction: number) => unknown): Promise<void> {
    const startMs = this.#nowMs
    const limitMs = Math.min(Math.max(sender.ageMs, patienceMs.least), patienceMs.most)
    for (let differedAtMs = startMs; this.#nowMs - differedAtMs < agreementMs; ) {
      await this.#advance()
      const agrees =
        compareWorkloads(sender.objects, this.#playground.liveObjects).length === 0 &&
        compareProblems(sender.problems, await this.#playground.problems()).length === 0
      if (agrees) continue
      differedAtMs = this.#nowMs
      if (differedAtMs - startMs >= limitMs) return
      onProgress((differedAtMs - startMs) / limitMs)
    }
  }

  /** A last input that does nothing marks where the receiver's history begins. */
  async finish(): Promise<Recording> {
    await this.#playground.submit({ type: 'save', name: '', text: '', isStaged: true })
    // The seed gives all other choices again.
    return { ...(await this.#playground.recording(undefined, 'none')), choices: this.#choices }
  }

  /** Whole seconds keep the recording short. */
  #advance(): Promise<void> {
    return this.#playground.runUntil(Math.floor(this.#nowMs / 1000) * 1000 + pollMs)
  }
}

function counterpartOf(
  uid: string | undefined,
  sender: Present,
  bundle: Bundle,
  receiver: Present,
): string | undefined {
  const object = sender.objects.find(({ metadata }) => metadata.uid === uid)
  if (!object) return undefined
  const name = object.kind === 'Pod' ? sharedPodName(object as Pod, byId(sender.objects), bundle) : object.metadata.name
  return byId(receiver.objects).get(idOf({ ...object, metadata: { ...object.metadata, name } }))?.metadata.uid
}
