// Names and output are users' text. It becomes markup only through `element`, which escapes it.

/** Serialized SVG, as opposed to text. */
export type Markup = { readonly markup: string }
export type Attributes = Readonly<Record<string, string | number | undefined>>

const entities: Readonly<Record<string, string>> = { '&': '&amp;', '<': '&lt;', '>': '&gt;', '"': '&quot;' }

/** Replaces what XML cannot hold, and the controls that would reorder the text around them. */
export function printable(text: string): string {
  return text.replace(/[\t\n\r]/g, ' ').replace(/[\p{Cc}\p{Cs}\u202a-\u202e\u2066-\u2069\ufffe\uffff]/gu, '\ufffd')
}

function escaped(text: string): string {
  return printable(text).replace(/[&<>"]/g, (character) => entities[character] ?? character)
}

/** Coordinates have one decimal. */
export function rounded(value: number): number {
  return Math.round(value * 10) / 10
}

/** Rounds the numbers in an attribute to two decimals, which a scale and an opacity need. */
export function roundNumbers(text: string): string {
  return text.replace(/\d+\.\d{3,}(e-\d+)?/g, (number) => String(Math.round(Number(number) * 100) / 100))
}

/** A string child is text. Undefined attributes are left out. */
export function element(name: string, attributes: Attributes, ...children: readonly (Markup | string)[]): Markup {
  const written = Object.entries(attributes).map(([key, value]) =>
    value === undefined ? '' : ` ${key}="${typeof value === 'number' ? rounded(value) : escaped(value)}"`,
  )
  const content = children.map((child) => (typeof child === 'string' ? escaped(child) : child.markup)).join('')
  return { markup: `<${name}${written.join('')}${content ? `>${content}</${name}>` : '/>'}` }
}
