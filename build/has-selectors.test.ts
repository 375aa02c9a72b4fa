// Chromium keeps one invalidation set for all `:has()` rules. With `.a:has(.b) > span` anywhere in the page's CSS, each pod that
// appears in the diagram restyles every span in it. With `.a:has(.b) > :not(.c)`, it restyles every element.
import { readdirSync, readFileSync } from 'node:fs'
import { Features, type Selector, transform } from 'lightningcss'
import { expect, it } from 'vitest'

/** The diagram has hundreds of these. */
const commonTags = new Set(['button', 'div', 'path', 'span', 'svg'])

const subjectStart = (parts: Selector): number => parts.findLastIndex(({ type }) => type === 'combinator') + 1

function hasNarrowSubject(parts: Selector): boolean {
  return parts.slice(subjectStart(parts)).some((part) => {
    if (part.type === 'type') return !commonTags.has(part.name)
    if (part.type === 'pseudo-class' && part.kind === 'is') return part.selectors.every(hasNarrowSubject)
    return ['class', 'id', 'attribute'].includes(part.type)
  })
}

/** Whether a rule has a `:has()` before a subject that is a common tag or any element. */
function restylesWidely(css: string): boolean {
  const { code } = transform({ filename: '', code: Buffer.from(css), include: Features.Nesting })
  const selectors: Selector[] = []
  transform({ filename: '', code, visitor: { Selector: (parts) => void selectors.push(parts) } })
  return selectors.some(
    (parts) => JSON.stringify(parts.slice(0, subjectStart(parts))).includes('"kind":"has"') && !hasNarrowSubject(parts),
  )
}

it.each([
  ['.a:has(.b) > span { top: 0 }', true],
  ['.a:not(:has(.b)) { button { top: 0 } }', true],
  ['.a:has(.b) :is(.c, .d > :not(progress)) { top: 0 }', true],
  ['.a:has(.b) > :is(span.c, .d), .a:has(.b) h1 { top: 0 }', false],
  ['.a span:has(.b), .a span { top: 0 }', false],
])('%s restyles widely: %s', (css, expected) => {
  expect(restylesWidely(css)).toBe(expected)
})

it('has no such rule in a stylesheet for the screen', () => {
  const files = ['src', 'embed'].flatMap((top) =>
    readdirSync(top, { recursive: true, encoding: 'utf8' })
      .filter((name) => name.endsWith('.css') && !name.endsWith('print.css'))
      .map((name) => `${top}/${name}`),
  )
  expect(files.length).toBeGreaterThan(50)
  expect(files.filter((file) => restylesWidely(readFileSync(file, 'utf8')))).toEqual([])
})
