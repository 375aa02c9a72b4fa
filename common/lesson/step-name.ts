// A step's name identifies it in links and across the editions of its lesson, wherever the step moves.
import type { Lesson, LessonPage } from '../../workers/contract/lesson.ts'
import type { JsonField } from './json-field.ts'

type Pages = Pick<Lesson, 'pages'>

/** It starts with a letter, so it cannot be taken for a number. */
const namePattern = /^[a-z][a-z0-9]*(-[a-z0-9]+)*$/

/** Returns a reader for the pages of one lesson. A page has no name if its title gives none, or that of an earlier page. */
export function stepNameReader(): (type: LessonPage['type'], title: JsonField, name: JsonField) => string | undefined {
  const taken = new Set<string>()
  return (type, title, field) => {
    const name = field.optional((one) => one.string()) ?? (type === 'step' ? nameOfTitle(title) : type)
    if (!namePattern.test(name))
      return field.optional((one) => one.fail('must be lowercase words with hyphens, such as "scale-down"'))
    if (taken.has(name)) return field.optional((one) => one.fail('is the name of an earlier step'))
    taken.add(name)
    return name
  }
}

/** Links store the result, so it must not change between releases. */
function nameOfTitle(title: JsonField): string {
  const text = title.optional((one) => one.string().toLowerCase().replace(/['’]/g, ''))
  return text?.match(/[\p{L}\p{N}]+/gu)?.join('-') ?? ''
}

/** The index that a page has in another edition, or -1. */
export function samePage(lesson: Pages, page: number, other: Pages): number {
  if (lesson.pages.length === 1 && other.pages.length === 1) return page
  const name = lesson.pages[page]?.name
  return other.pages.findIndex((one, at) => one.name === name && (name !== undefined || at === page))
}
