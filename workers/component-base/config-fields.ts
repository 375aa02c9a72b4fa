// The fields of a component's configuration file: each is implemented, or is reported as having no effect unless it has its default.

import { parseDuration } from '../lib/flags/pflag.ts'
import type { Host } from '../simulation/host.ts'
import { reportNoEffect } from '../simulation/unsupported.ts'
import { skippedGates } from './feature-gates.ts'

export type Fields = Readonly<Record<string, unknown>>
type Support = 'implemented' | 'withoutEffect'
type Field = { readonly support: Support; readonly type: string; readonly otherwise: unknown }

const jsonTypeOf = (type: string): string =>
  type.startsWith('[]') ? 'array' : /^(int|float)/.test(type) ? 'number' : type === 'duration' ? 'string' : type

const isZero = (value: unknown): boolean =>
  value && typeof value === 'object' ? Object.values(value).every(isZero) : !value || value === '0' || value === '0s'

export class ConfigFields {
  readonly #kind: string
  readonly #fields = new Map<string, Field>()
  readonly #likeDefault: readonly string[]

  /**
   * A table lists `name:type=default`, or `section.name:type=default`. The type is Go's, and `string` if it is left out. The
   * elements of lists and objects are not checked. `likeDefault` has `name=JSON` for other values that mean what the default does.
   */
  constructor(kind: string, tables: Readonly<Record<Support, string>>, likeDefault: readonly string[] = []) {
    this.#kind = kind
    this.#likeDefault = likeDefault
    for (const [support, table] of Object.entries(tables))
      for (const entry of table.split(/\s+/)) {
        const [, name = '', type = 'string', text] = /^([\w.]+)(?::([^=]+))?(?:=(.*))?$/.exec(entry) ?? []
        const json = jsonTypeOf(type)
        const otherwise: unknown = text && (json === 'string' ? text : json === 'array' ? [text] : JSON.parse(text))
        this.#fields.set(name, { support: support as Support, type, otherwise })
      }
  }

  /** A value of the wrong type, in the words of Go's decoder. */
  typeError(file: Fields): string | undefined {
    for (const [name, value] of this.#entries(file)) {
      const type = this.#isSection(name) ? 'object' : this.#fields.get(name)?.type
      if (type === undefined || value === null) continue
      const found = typeof value === 'boolean' ? 'bool' : Array.isArray(value) ? 'array' : typeof value
      const goType = { duration: 'string', object: 'struct' }[type] ?? type
      if (found !== jsonTypeOf(type) || (type.startsWith('int') && !Number.isInteger(value)))
        return `json: cannot unmarshal ${found} into Go struct field ${this.#kind}.${name} of type ${goType}`
      if (type === 'duration' && parseDuration(value as string) === undefined)
        return `time: ${/^[\d.]+$/.test(value as string) ? 'missing unit in' : 'invalid'} duration ${JSON.stringify(value)}`
    }
    return undefined
  }

  /** Logs unknown fields, and reports the fields and feature gates that have no effect. For a valid file. */
  report(host: Host, file: Fields, warn: (message: string) => void): void {
    for (const [name, value] of this.#entries(file)) {
      const field = this.#fields.get(name)
      if (name === 'apiVersion' || name === 'kind' || this.#isSection(name)) continue
      if (!field) warn(`strict decoding error: unknown field "${name}"`)
      else if (field.support === 'withoutEffect' && !this.#isDefault(name, field, value))
        reportNoEffect(host, `Field ${name}`, warn)
    }
    for (const gate of skippedGates(Object.entries(file['featureGates'] ?? {}))) reportNoEffect(host, gate, warn)
  }

  /** For tables without sections. */
  withDefaults(file: Fields): Fields {
    const entries = [...this.#fields].map(([name, field]) => {
      const isUnset = field.type === 'duration' && this.#isDefault(name, field, file[name])
      return [name, isUnset ? field.otherwise : (file[name] ?? field.otherwise)] as const
    })
    return Object.fromEntries(entries.filter(([, value]) => value !== undefined))
  }

  #isSection(name: string): boolean {
    return [...this.#fields.keys()].some((field) => field.startsWith(`${name}.`))
  }

  #entries(file: Fields): (readonly [string, unknown])[] {
    return Object.entries(file).flatMap(([name, value]) =>
      this.#isSection(name) && value && typeof value === 'object' && !Array.isArray(value)
        ? Object.entries(value as Fields).map(([key, inner]) => [`${name}.${key}`, inner] as const)
        : [[name, value] as const],
    )
  }

  /** Go cannot distinguish most zero values from missing ones, and kubeadm writes them out. */
  #isDefault(name: string, { type, otherwise = false }: Field, value: unknown): boolean {
    const json = JSON.stringify(value)
    if (type === 'duration') return [0, parseDuration(String(otherwise))].includes(parseDuration(String(value ?? '0s')))
    return (
      [JSON.stringify(otherwise), 'null', '0', '""', '{}', '[]'].includes(json) ||
      (type === 'object' && isZero(value)) ||
      this.#likeDefault.includes(`${name}=${json}`)
    )
  }
}
