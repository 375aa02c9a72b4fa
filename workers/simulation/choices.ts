// The arbitrary decisions of a run that a user's later input may depend on, such as a generated pod name. They are stored
// with the run and reused by a replay, so that it does not matter how another release would have decided.
import type { Agenda } from './agenda.ts'
import { Random } from './random.ts'

/** These names, and the subjects used with them, are part of the recording format. */
type Purpose =
  | 'name'
  | 'uid'
  | 'node'
  | 'scale-down'
  | 'cluster-ip'
  | 'node-port'
  | 'pod-cidr'
  | 'pod-ip'
  | 'container-id'
  | 'token'
  | 'resource-version'
  | 'package-version'

/** `key` is `purpose subject`; `atMs` is rounded down. */
export type Choice = readonly [atMs: number, key: string, value: string]

export type Named = {
  readonly kind?: string | undefined
  readonly metadata: { readonly name: string; readonly namespace?: string | undefined }
}

/** What a trial does differently from the run that it repeats. */
export type Substitutions = {
  /** Both objects have the storage version. `complete` fills in defaults. */
  admit<T extends Named>(sent: T, old: T | undefined, complete: (object: T) => T): T
  /** The object as the original run had it. Pods are named after that, because later commands spell out their names. */
  original<T extends Named>(stored: T): T
}

/** A run with more choices is too large to replay, and opens from its checkpoint. */
const maxChoices = 20_000

export class Choices {
  /** Set in a trial, where a recorded node or victim may only break a tie. */
  substitutions?: Substitutions
  readonly #agenda: Agenda
  readonly #seed: number
  readonly #made: Choice[] = []
  readonly #recorded = new Map<string, string[]>()
  /** The recorded values that are still to be reused, and below, the identifiers that have been. */
  #reserved = new Set<string>()
  readonly #reusedIds = new Set<string>()
  readonly #streams = new Map<Purpose, Random>()
  readonly #programRuns = new Map<string, number>()

  constructor(agenda: Agenda, seed: number) {
    this.#agenda = agenda
    this.#seed = seed
  }

  get made(): readonly Choice[] {
    return this.#made
  }

  /** True during the replay of a saved run. */
  get isReusing(): boolean {
    return this.#recorded.size > 0
  }

  /** The random stream of one purpose: draws for timing or for other purposes do not shift it. */
  random(purpose: Purpose): Random {
    const stream = this.#streams.get(purpose) ?? new Random(this.#seed, purpose)
    this.#streams.set(purpose, stream)
    return stream
  }

  /** A new stream for one run of a program, keyed by its name and not its PID: starting other programs does not shift it. */
  programRandom(program: string): Random {
    const run = (this.#programRuns.get(program) ?? 0) + 1
    this.#programRuns.set(program, run)
    return new Random(this.#seed, `${program}/${run}`)
  }

  /**
   * The next recorded value for this purpose and subject, or else `fresh`. The caller computes `fresh` either way, so a
   * replay makes the same random draws as the original run.
   */
  choose(purpose: Purpose, subject: string, fresh: string, isUsable?: (recorded: string) => boolean): string {
    const key = `${purpose} ${subject}`
    const recorded = this.isReusing ? this.#recorded.get(key)?.pop() : undefined
    const value = recorded !== undefined && (isUsable?.(recorded) ?? true) ? recorded : fresh
    if (this.#made.length < maxChoices) this.#made.push([Math.floor(this.#agenda.nowMs), key, value])
    return value
  }

  /**
   * Like `choose`, for an identifier that nothing else may have. The release that recorded the run may have drawn more often,
   * so a fresh value can be one that the recording gives to another subject. It is then drawn again.
   */
  chooseId(purpose: 'uid' | 'container-id', subject: string, draw: () => string): string {
    let fresh = draw()
    const isRecorded = this.isReusing && Boolean(this.#recorded.get(`${purpose} ${subject}`)?.length)
    if (!isRecorded) while (this.#reserved.has(fresh) || this.#reusedIds.has(fresh)) fresh = draw()
    const id = this.choose(purpose, subject, fresh)
    if (isRecorded) this.#reusedIds.add(id)
    return id
  }

  /** Sets the choices to reuse, in place of any that are left. */
  reuse(choices: readonly Choice[]): void {
    this.#recorded.clear()
    this.#reserved = new Set(choices.map(([, , value]) => value))
    for (const [, key, value] of choices.toReversed()) {
      const values = this.#recorded.get(key)
      if (values) values.push(value)
      else this.#recorded.set(key, [value])
    }
  }
}
