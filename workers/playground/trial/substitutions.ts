// The values that a trial changes: wherever a user writes a field as one value, the API server stores another. A patch would start
// a rollout, and the next apply would reset it.
import { jsonEqual } from '../../apimachinery/json-equal.ts'
import { at } from '../../apimachinery/json-value.ts'
import { withAt } from '../../apimachinery/with-at.ts'
import type { FieldAddress, Substitution } from '../../contract/recording.ts'
import type { Agenda } from '../../simulation/agenda.ts'
import type { Named, Substitutions } from '../../simulation/choices.ts'

/** The outermost field that a substitution has changed, as the user wrote it and as it was stored. */
type Change = { readonly path: FieldAddress['path']; readonly written: unknown; readonly stored: unknown }

export class FieldSubstitutions implements Substitutions {
  readonly #agenda: Agenda
  readonly #rules: Substitution[] = []
  readonly #changes = new Map<Substitution, Change>()

  constructor(agenda: Agenda) {
    this.#agenda = agenda
  }

  /** Whether the latest rule has changed anything. */
  get isUsed(): boolean {
    return this.#changes.has(this.#rules.at(-1) as Substitution)
  }

  add(rule: Substitution): void {
    this.#rules.push(rule)
  }

  admit<T extends Named>(sent: T, old: T | undefined, complete: (object: T) => T): T {
    return this.#rulesFor(sent).reduce((object, rule) => {
      const { path, from, to } = rule
      const isWritten = jsonEqual(at(object, ...path), from) && !(old && jsonEqual(at(old, ...path), from))
      if (!isWritten) return object
      const changed = complete(withAt(object, path, to) as T)
      const depth = path.findIndex((_, index) => at(object, ...path.slice(0, index + 1)) === undefined)
      const outer = depth < 0 ? path : path.slice(0, depth + 1)
      this.#changes.set(rule, { path: outer, written: at(object, ...outer), stored: at(changed, ...outer) })
      return changed
    }, sent)
  }

  original<T extends Named>(stored: T): T {
    return this.#rulesFor(stored).reduceRight((object, rule) => {
      const change = this.#changes.get(rule)
      return change && jsonEqual(at(object, ...change.path), change.stored)
        ? (withAt(object, change.path, change.written) as T)
        : object
    }, stored)
  }

  #rulesFor({ kind, metadata }: Named): readonly Substitution[] {
    return this.#rules.filter(
      (rule) =>
        rule.kind === kind &&
        rule.name === metadata.name &&
        rule.namespace === (metadata.namespace ?? '') &&
        this.#agenda.nowMs <= (rule.untilMs ?? Number.POSITIVE_INFINITY),
    )
  }
}
