// The secrets of a run: those of its inputs, and every value that a Secret has had. See common/recording/secrets.ts.
import { maskOf, type SecretMask, secretsIn } from '#common/recording/secrets.ts'
import { decodeBase64 } from '../../apimachinery/base64.ts'
import type { KubeObject } from '../../apimachinery/object.ts'
import type { Pod, Secret } from '../../apis/core/types.ts'
import type { RecordedInput, SecretList } from '../../contract/recording.ts'

type Objects = ReadonlyMap<string, { readonly object: KubeObject }>

const maxValues = 5000
const maxValueLength = 8192
/** Nobody types these values. */
const bulkySecrets = /^(helm\.sh\/|kubernetes\.io\/tls$)/

export class RunSecrets {
  inputs: () => readonly RecordedInput[] = () => []
  /** A pod keeps a value after its Secret has changed. */
  readonly #values = new Set<string>()
  #seenCount = 0
  #latest: { readonly key: string; readonly listKey: string; readonly mask: SecretMask } | undefined

  see({ type = '', data }: Secret): void {
    if (bulkySecrets.test(type)) return
    this.#seenCount++
    for (const value of Object.values(data ?? {}))
      if (typeof value === 'string' && value.length <= maxValueLength) this.#values.add(decodeBase64(value) ?? '')
    for (const oldest of this.#values) if (this.#values.size > maxValues) this.#values.delete(oldest)
  }

  get isEmpty(): boolean {
    return this.#values.size === 0 && secretsIn(this.inputs()).length === 0
  }

  list(objects: Objects): SecretList {
    const values = [...this.#values, ...secretsIn(this.inputs())]
    const names = new Set<string>()
    if (values.length > 0)
      for (const { object } of objects.values()) for (const name of namesOf(object)) names.add(name)
    return { values, names: [...names].filter((name) => values.some((value) => value.includes(name))) }
  }

  /** Called for every frame, so the mask is kept until there is another secret or object. */
  mask(objects: Objects): SecretMask {
    const key = `${this.#seenCount} ${secretsIn(this.inputs()).length} ${objects.size}`
    if (this.#latest?.key === key) return this.#latest.mask
    const list = this.list(objects)
    // Most new objects change nothing about the list.
    const listKey = `${this.#seenCount} ${list.values.length} ${list.names.join()}`
    this.#latest = { key, listKey, mask: this.#latest?.listKey === listKey ? this.#latest.mask : maskOf(list) }
    return this.#latest.mask
  }
}

function namesOf(object: KubeObject): string[] {
  const images = object.kind === 'Pod' ? ((object as Pod).spec?.containers ?? []).map(({ image = '' }) => image) : []
  return [object.metadata.name, ...images.flatMap((image) => image.split(/[/:@]/))].flatMap(wordRuns)
}

/** Each run of words in a name. A mask inside `shop-db` would tell whoever sees that name elsewhere that the password is `shop`. */
function wordRuns(name: string): string[] {
  const words = name.split(/(?=[-._])/)
  return words.flatMap((_, from) =>
    words.slice(from).map((__, length) =>
      words
        .slice(from, from + length + 1)
        .join('')
        .replace(/^[-._]/, ''),
    ),
  )
}
