// Chromium keeps one invalidation set for all `:has()` rules. With `.a:has(.b) > span` anywhere in the page's CSS, each pod that
// appears in the diagram restyles every span in it.
import { readdirSync, readFileSync } from 'node:fs'
import { Features, transform } from 'lightningcss'
import { expect, it } from 'vitest'

/** The diagram has hundreds of these. */
const commonTags = new Set(['button', 'div', 'path', 'span', 'svg'])

/** The common tags that follow a `:has()` as the subject of a rule, without a class. */
function bareSubjects(css: string): string[] {
  const { code } = transform({ filename: '', code: Buffer.from(css), include: Features.Nesting })
  const found: string[] = []
  transform({
    filename: '',
    code,
    visitor: {
      Selector(parts) {
        const start = parts.findLastIndex(({ type }) => type === 'combinator') + 1
        const subject = parts.slice(start)
        const followsHas = JSON.stringify(parts.slice(0, start)).includes('"kind":"has"')
        if (followsHas && !subject.some(({ type }) => type === 'class'))
          for (const part of subject) if (part.type === 'type' && commonTags.has(part.name)) found.push(part.name)
      },
    },
  })
  return found
}

it('finds a bare subject after :has(), also in nested and negated rules', () => {
  expect(bareSubjects('.a:has(.b) > span { top: 0 } .a:not(:has(.b)) { button { top: 0 } }')).toEqual([
    'span',
    'button',
  ])
  expect(bareSubjects('.a:has(.b) > span.c, .a span:has(.b), .a span { top: 0 }')).toEqual([])
})

it('selects by class after :has() in every stylesheet', () => {
  const files = ['src', 'embed'].flatMap((top) =>
    readdirSync(top, { recursive: true, encoding: 'utf8' })
      .filter((name) => name.endsWith('.css'))
      .map((name) => `${top}/${name}`),
  )
  expect(files.length).toBeGreaterThan(50)
  expect(files.flatMap((file) => bareSubjects(readFileSync(file, 'utf8')).map((tag) => `${file}: ${tag}`))).toEqual([])
})
