// Values that vary by seed, and their use in texts and scripts.
import { hashText } from '../../workers/simulation/random.ts'
import type { JsonField } from './json-field.ts'
import { LessonError } from './lesson-files.ts'

export type Variables = {
  readonly values: Readonly<Record<string, string>>
  /** Replaces `{{NAME}}`, and keeps `{{#NAME=a|b}}…{{/NAME}}` only if NAME is a or b. */
  fill(file: string, text: string): string
}

/** `{{KUBERNETES_VERSION}}` is not among the `values`, which recorded scripts have in their environment. */
export function readVariables(field: JsonField, seed: number, kubernetesVersion: string): Variables {
  const choices = new Map<string, readonly string[]>([['SEED', [String(seed)]]])
  const values: Record<string, string> = { SEED: String(seed) }
  for (const name of field.keys()) {
    const list = field.get(name)
    if (!/^[A-Z][A-Z0-9_]*$/.test(name) || /^(SEED|HOME|PATH|USER|PWD|IFS)$/.test(name))
      list.fail('must have an uppercase name other than SEED, HOME, PATH, USER, PWD and IFS')
    const all = list.items().map((item) => (typeof item.value === 'number' ? String(item.value) : item.string()))
    if (all.length === 0) list.fail('must list at least one value')
    choices.set(name, all)
    // Each block of as many seeds as there are values covers all of them, in an order of its own.
    const offset = hashText(`${name}/${all.join()}/${Math.floor(seed / all.length)}`) >>> 0
    values[name] = all[(Math.abs(seed) + offset) % all.length] ?? ''
  }
  const fillSections = (file: string, text: string): string =>
    text.replace(
      // A tag on a line of its own takes its line break with it.
      /\{\{#([A-Z]\w*)=([^}]*)\}\}\n?([\s\S]*?)\{\{\/\1\}\}(?:(?<=\n\{\{\/\1\}\})\n)?/g,
      (_, name: string, list: string, body: string) => {
        const wanted = list.split('|')
        const unknown = wanted.find((value) => !choices.get(name)?.includes(value))
        if (unknown !== undefined) throw new LessonError(file, `the variable ${name} has no value "${unknown}"`)
        return wanted.includes(values[name] ?? '') ? fillSections(file, body) : ''
      },
    )
  return {
    values,
    fill(file, text) {
      const filled = fillSections(file, text)
      const [unclosed] = /\{\{#[A-Z]\w*=[^}]*\}\}/.exec(filled) ?? []
      if (unclosed) throw new LessonError(file, `${unclosed} is not closed`)
      return filled.replace(
        /\{\{([A-Z]\w*)\}\}/g,
        (whole, name: string) => values[name] ?? (name === 'KUBERNETES_VERSION' ? kubernetesVersion : whole),
      )
    },
  }
}
