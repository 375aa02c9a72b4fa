// A copy of the user's run. It is acted on through recorded inputs only, so that the user can open it and watch.
import { maxReplayCost } from '#common/recording/history-gap.ts'
import { parseImageReference } from '../../apimachinery/image-reference.ts'
import type { Pod } from '../../apis/core/types.ts'
import type { Problem } from '../../contract/problems.ts'
import type { Recording } from '../../contract/recording.ts'
import { registeredImagePath } from '../../protocols/registry.ts'
import type { Simulation } from '../../simulation/simulation.ts'
import type { Surroundings } from '../playback/timekeeper.ts'
import { Playground } from '../playground.ts'
import type { Input } from '../recorder.ts'
import { beginReplay } from '../saved/reopen-run.ts'

export type TrialPlatform = Pick<Surroundings, 'settle' | 'nowMs' | 'pause'> & { readonly isCanceled?: () => boolean }

/** `exitCode` is set when it ends. */
export type Command = { exitCode?: number; stderr: string }

export class Trial {
  readonly playground: Playground
  readonly isCanceled: () => boolean
  simulation!: Simulation
  /** When the simulation last slowed down programs that were over its CPU limit. */
  overloadedAtMs = Number.NEGATIVE_INFINITY
  /** By pod UID: the names of its containers that run stand-ins. */
  readonly #standIns = new Map<string, Set<string>>()
  /** The latest of each terminal. */
  readonly #commands = new Map<number, Command>()
  #earlierProblems: ReadonlySet<string> = new Set()
  #terminal = 0

  constructor({ isCanceled = () => false, ...platform }: TrialPlatform) {
    this.isCanceled = isCanceled
    this.playground = new Playground({
      ...platform,
      // A paused playground fails only inside a call, which then rejects too.
      fail: () => undefined,
      onCluster: ({ simulation }) => {
        this.simulation = simulation
        simulation.programs.onOverload = () => {
          this.overloadedAtMs = this.nowMs
        }
        simulation.trace.subscribe((record) => {
          if (record.type !== 'runtime' || !(record.detail as { isStandIn?: boolean } | undefined)?.isStandIn) return
          const { pod, container } = record
          this.#standIns.set(pod.uid, (this.#standIns.get(pod.uid) ?? new Set<string>()).add(container))
        })
      },
    })
    this.playground.onOutput = ({ terminal = 0, stream, text }) => {
      const command = this.#commands.get(terminal)
      if (command && stream === 'stderr') command.stderr += text
    }
  }

  get nowMs(): number {
    return this.simulation.agenda.nowMs
  }

  /** Opens the copy where `run` ends. */
  async openEnd(run: Recording): Promise<void> {
    // This release made the recording, so a short replay need not be compared with its checkpoint.
    const { checkpoint, ...replayed } = run
    const isLong = checkpoint !== undefined && checkpoint.replayCost > maxReplayCost
    await this.playground.start(isLong ? run : replayed)
    this.simulation.network.marksRequests = false
    this.#terminal = idleTerminal(this.playground.inputs)
  }

  /** Opens the copy where the history of `run` begins. It makes the run's choices, and performs none of its inputs. */
  async openStart(run: Recording): Promise<void> {
    this.playground.openRun = async (_, driver) => ({ run: (await beginReplay(run, driver)).run, replayed: 'unknown' })
    await this.playground.start(run)
  }

  /** Types a command into a terminal, without waiting for it. */
  type(line: string): Promise<Command> {
    return this.submit({ type: 'exec', line, ...(this.#terminal > 0 && { terminal: this.#terminal }) })
  }

  /** An Apply counts its rejected documents as its exit code. Any other input ends with 0. */
  async submit(input: Input): Promise<Command> {
    const command: Command = { stderr: '' }
    if (input.type === 'exec') this.#commands.set(input.terminal ?? 0, command)
    const index = this.playground.inputs.length
    const { result } = await this.playground.submit(input)
    void result.then((outcome) => {
      command.exitCode = this.playground.inputs[index]?.result ?? 0
      if (Array.isArray(outcome))
        command.stderr = outcome.find((one) => ['invalid', 'failed'].includes(one.outcome))?.message ?? ''
    })
    return command
  }

  /** From now on, the present problems are not new. */
  async acceptProblems(): Promise<void> {
    this.#earlierProblems = new Set((await this.playground.problems()).map(({ id }) => id))
  }

  async newProblems(): Promise<readonly Problem[]> {
    return (await this.playground.problems()).filter(({ id }) => !this.#earlierProblems.has(id))
  }

  /** Without those that have a description. */
  standInImagesOf(pods: readonly Pod[]): readonly string[] {
    const images = pods.flatMap(({ metadata, spec }) =>
      spec.containers
        .filter(({ name }) => this.#standIns.get(metadata.uid ?? '')?.has(name))
        .flatMap(({ image }) => image ?? []),
    )
    return [...new Set(images)].filter((image) => !this.#isDescribed(image)).sort()
  }

  #isDescribed(image: string): boolean {
    const { repository = '', tag = '' } = parseImageReference(image) ?? {}
    const disk = this.simulation.machine('registry')?.disk
    return [tag, ''].some((one) => disk?.has(registeredImagePath(repository, one)))
  }
}

/** The first tab in which no command, such as `ssh` or a watch, is running. */
function idleTerminal(inputs: Recording['inputs']): number {
  const busy = new Set(
    inputs.flatMap((input) => (input.type === 'exec' && input.result === undefined ? [input.terminal ?? 0] : [])),
  )
  let terminal = 0
  while (busy.has(terminal)) terminal++
  return terminal
}
