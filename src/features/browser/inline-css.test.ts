import { expect, it } from 'vitest'
import { inlineCss, type LoadResource } from './inline-css.ts'

const site: Readonly<Record<string, string>> = {
  '/css/a.css': 'p{background:url(dot.png)}',
  '/css/dot.png': 'dot',
  '/loop.css': '@import "loop.css";i{}',
}
const load: LoadResource = async (reference, base) => {
  const { href, pathname } = new URL(reference, base)
  const text = site[pathname]
  return text === undefined ? undefined : { url: href, text, dataUrl: `data:,${text}` }
}

it.each([
  ['@import url("css/a.css");', 'p{background:url("data:,dot")}'],
  ["@import 'loop.css' print;", '@media print {i{}}'],
  ['@import "absent.css";b{background:URL( absent.png )}', 'b{background:url("data:,")}'],
  ['/* url(a) */b{content:"url(b)";fill:url(#c)}', '/* url(a) */b{content:"url(b)";fill:url(#c)}'],
])('inlines %s', async (css, expected) => expect(await inlineCss(css, 'http://web/', load)).toBe(expected))
