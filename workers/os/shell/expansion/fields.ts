// Field splitting by IFS, for expansions and for `read`.
import { checkWordCount } from '../state/errors.ts'
import type { Shell } from '../state/shell.ts'

/**
 * A piece of an expanded word. Only `expanded` text is split, and all but `quoted` text can be a pattern. A `break`
 * separates the elements of "$@".
 */
export type Segment = { readonly kind: 'quoted' | 'literal' | 'expanded' | 'break'; readonly text: string }

export function fieldSeparators(shell: Shell): string {
  return shell.variables.text('IFS') ?? ' \t\n'
}

/** With `maxFields`, the last field keeps the rest of the text, as `read` has it. */
export function splitFields(
  segments: readonly Segment[],
  separators: string,
  maxFields = Number.POSITIVE_INFINITY,
): Segment[][] {
  const fields: Segment[][] = []
  let field: Segment[] = []
  /** White space ended the last field, so another separator next to it belongs to the same delimiter. */
  let followsSpace = false
  const finish = (): void => {
    checkWordCount(fields.push(field))
    field = []
  }
  const rest = (index: number, at: number): Segment[][] => {
    const remaining = [
      { kind: 'expanded', text: segments[index]?.text.slice(at) ?? '' } as const,
      ...segments.slice(index + 1),
    ]
    const last = splitFields([...field, ...remaining], separators)
    return [...fields, last.length === 1 ? (last[0] ?? []) : trimEnd([...field, ...remaining], separators)]
  }
  for (const [index, segment] of segments.entries()) {
    const { kind, text } = segment
    if (kind !== 'expanded') {
      if (kind !== 'break') field.push(segment)
      else if (field.length > 0) finish()
      followsSpace = false
      continue
    }
    let start = 0
    for (let at = 0; at < text.length; at++) {
      const char = text.charAt(at)
      if (!separators.includes(char)) continue
      if (at > start) field.push({ kind, text: text.slice(start, at) })
      const isSpace = ' \t\n'.includes(char)
      const endsField: boolean = field.length > 0 || (!isSpace && !followsSpace)
      if (endsField && fields.length + 1 >= maxFields) return rest(index, at)
      followsSpace = isSpace && (followsSpace || endsField)
      if (endsField) finish()
      start = at + 1
    }
    if (start < text.length) field.push({ kind, text: text.slice(start) })
  }
  if (field.length > 0) finish()
  return fields
}

function trimEnd(segments: readonly Segment[], separators: string): Segment[] {
  const last = segments.at(-1)
  if (last?.kind !== 'expanded') return [...segments]
  let end = last.text.length
  while (end > 0 && ' \t\n'.includes(last.text.charAt(end - 1)) && separators.includes(last.text.charAt(end - 1))) end--
  return [...segments.slice(0, -1), { ...last, text: last.text.slice(0, end) }]
}

export function joinSegments(segments: readonly Segment[]): string {
  let text = ''
  for (const segment of segments) text += segment.text
  return text
}
