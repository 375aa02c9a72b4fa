// Arrays, as bash has them: variables hold text only, so that a list is kept as one text that nobody types.

const mark = '\0'

export function arrayOf(elements: readonly string[]): string {
  return mark + JSON.stringify(elements)
}

/** Any other variable is a list of one. */
export function elementsOf(value: string | undefined): readonly string[] {
  if (value === undefined) return []
  return (value.startsWith(mark) && listIn(value.slice(mark.length))) || [value]
}

/** Undefined: the text begins so by chance, as what a program wrote may. */
function listIn(text: string): readonly string[] | undefined {
  try {
    const list: unknown = JSON.parse(text)
    return Array.isArray(list) ? list.map(String) : undefined
  } catch {
    return undefined
  }
}
