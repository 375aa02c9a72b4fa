// A value leaves only if it is known to be harmless. Credentials cannot all be recognized, so patterns are the rule only for the
// scripts and configurations that have to go as they are.
import { replaceCredentials } from '#common/recording/replace-credentials.ts'
import { base64Word, decodeText, termPattern } from '#common/recording/secrets.ts'
import { stringAt } from '#workers/apimachinery/json-value.ts'
import type { KubeObject } from '#workers/apimachinery/object.ts'
import type { ReleasedValues, SharedValues, ValuePlace } from '#workers/contract/sharing.ts'
import type { Present } from '../present.ts'
import { HarmlessValues } from './harmless-values.ts'
import { mapFields, ownerOf, type Visitor } from './map-fields.ts'
import { mapFile } from './map-file.ts'
import { programFilesOf } from './programs.ts'
import { comments, placeholders, ValueReplacer } from './value-replacer.ts'

export type ValueContext = Pick<Present, 'objects' | 'secrets' | 'samples' | 'reportedWords'> & {
  readonly released: ReleasedValues
  /** The objects of a new cluster with the same add-ons. */
  readonly installed?: readonly KubeObject[]
  /** Objects that only the subject's files have. */
  readonly drafts?: readonly unknown[]
  /** Passwords that no field names, such as the answers to prompts. */
  readonly answers?: readonly string[]
}

/** Makes a copy of the subject with what the visitor returns. */
export type MapSubject<T> = (subject: T, visitor: Visitor) => T

/** It cannot be a word of a script's language, so it is replaced wherever it recurs. */
const distinctive = /^(?=.*\d)(?=.*[a-z])\S{8,}$/i

/**
 * Equal values get equal placeholders, and different ones different ones. A Secret's value and a distinctive one are also replaced
 * inside programs. Any other value that a program has stays everywhere, as the `shop` of `USE shop` does.
 */
export function replaceValues<T>(
  subject: T,
  map: MapSubject<T>,
  context: ValueContext,
): { subject: T; values: SharedValues } {
  const { harmless, idle, taken } = survey(subject, map, context)
  const released = new Set(context.released === 'all' ? [] : context.released)
  // A recognized credential is listed by what its base64 stands for.
  const isReleased = (value: string): boolean => released.has(value) || released.has(decodeText(value).trimEnd())
  const placeholderByValue = new Map<string, string>()
  let count = 0
  const placeholderOf = (value: string): string => {
    const own =
      placeholderByValue.get(value) ?? (/^-?[\d.]+$/.test(value) ? String(90_000_000 + ++count) : `hidden_${++count}`)
    if (taken.has(own)) return placeholderOf(value)
    placeholderByValue.set(value, own)
    return own
  }

  const recurring = new Map<string, string>()
  const finderOf = (isSecret: boolean): ValueReplacer =>
    new ValueReplacer(harmless, {
      isKept: (value) => isReleased(value),
      placeholderOf(value) {
        if (value !== comments && (isSecret || distinctive.test(value))) recurring.set(value, placeholderOf(value))
        return '0'
      },
    })
  const [inSecrets, elsewhere] = [finderOf(true), finderOf(false)]
  map(subject, {
    ...idle,
    value: (text, { field }, isSecret) => (isSecret ? inSecrets : elsewhere).replace(text, field),
    settings: (text) => elsewhere.replaceLines(text),
  })
  for (const value of context.secrets.values) inSecrets.replace(value)

  const { subject: recognized, replacements } = replaceCredentials(subject, {
    recurring,
    released,
    answers: context.answers ?? [],
    isPublic: (value) => harmless.has(value),
  })
  for (const [value, placeholder] of replacements) placeholderByValue.set(value, placeholder)
  const valueByPlaceholder = new Map([...replacements].map(([value, one]) => [one.match(placeholders)?.[0], value]))

  const places = new Map<string, Map<string, ValuePlace>>()
  const programs = new Map<string, SharedValues['programs'][number]>()
  let current: ValuePlace = { owner: '', field: '' }
  const note = (value: string): void =>
    void places.set(value, (places.get(value) ?? new Map<string, ValuePlace>()).set(JSON.stringify(current), current))
  const visitAt = (place: ValuePlace, text: string): string => {
    current = place
    // A Secret's key is made anew in any case.
    if (!text.includes('PRIVATE KEY'))
      for (const placeholder of placeholdersIn(text)) {
        const value = valueByPlaceholder.get(placeholder)
        if (value !== undefined) note(value)
      }
    return text
  }
  const interpreted: string[] = []
  // A command is visited with its values, which are no part of its code.
  const blank = { value: () => '', settings: () => '', comment: () => '' }
  map(recognized, { ...idle, ...blank, program: (text, { field }) => void (field && interpreted.push(text)) })
  const code = interpreted.join('\n')
  const replacer = new ValueReplacer(harmless, {
    isKept: (value) =>
      isReleased(value) || (value !== comments && code.includes(value) && termPattern([value], '').test(code)),
    placeholderOf(value) {
      note(value)
      return value === comments ? '' : placeholderOf(value)
    },
  })
  const needsLook = new ValueReplacer(harmless, { isKept: () => false, placeholderOf: () => '0' })
  const result = map(recognized, {
    ...idle,
    value: (text, place) => replacer.replace(visitAt(place, text), place.field),
    settings: (text, place) => replacer.replaceLines(visitAt(place, text)),
    comment: (text, place) => replacer.comment(visitAt(place, text)),
    program(text, place) {
      if (needsLook.replace(visitAt(place, text)) !== text) programs.set(`${place.owner}\n${text}`, { ...place, text })
    },
  })
  return {
    subject: context.released === 'all' ? subject : result,
    values: {
      replaced: [...places].map(([value, own]) => ({ value, places: [...own.values()] })),
      programs: [...programs.values()],
    },
  }
}

type Survey = {
  readonly harmless: HarmlessValues
  /** A visitor that changes nothing. */
  readonly idle: Visitor
  /** The placeholders that the cluster already has, because it was shared before. */
  readonly taken: ReadonlySet<string>
}

function survey<T>(subject: T, map: MapSubject<T>, context: ValueContext): Survey {
  const { objects, installed = [], drafts = [] } = context
  const installedOwners = new Set(installed.map(ownerOf))
  const same = (text: string): string => text
  const idle: Visitor = {
    isProgramFile: programFilesOf([...objects, ...drafts]),
    isInstalled: (object) => installedOwners.has(ownerOf(object)),
    name: () => undefined,
    value: same,
    settings: same,
    comment: same,
    program: () => undefined,
  }
  const collectorOf = (add: (text: string) => unknown, name: Visitor['name']): Visitor => {
    const collect = (text: string): string => {
      add(text.trim())
      return text
    }
    return { ...idle, name, value: collect, settings: collect, comment: collect, program: collect }
  }
  const [names, samples, taken] = [new Set<string>(), new Set<string>(), new Set<string>()]
  const ofUser = collectorOf(
    (text) => placeholdersIn(text).forEach(taken.add, taken),
    (text) => void names.add(text),
  )
  // A status quotes what containers print. A revision has the values of a workload outside the fields that are known for them.
  for (const { status, ...object } of objects)
    if (object.kind !== 'ControllerRevision' && !stringAt(object, 'type').startsWith('helm.sh/'))
      mapFields(object.kind === 'Node' ? { ...object, status } : object, ofUser)
  map(subject, ofUser)
  const ofSample = collectorOf((text) => samples.add(text), idle.name)
  for (const object of installed) if (object.kind !== 'Secret') mapFields(object, ofSample)
  for (const text of context.samples) mapFile('sample.yaml', text, ofSample)
  const services = [...objects, ...drafts].flatMap((one) =>
    stringAt(one, 'kind') === 'Service' ? stringAt(one, 'metadata', 'name') : [],
  )
  const texts = { names, samples, services: new Set(services), reported: new Set(context.reportedWords) }
  return { harmless: new HarmlessValues(texts), idle, taken }
}

function placeholdersIn(text: string): string[] {
  return [text, ...(text.match(base64Word) ?? []).map(decodeText)].flatMap((one) => one.match(placeholders) ?? [])
}
