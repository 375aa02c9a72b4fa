// `npm run kit`: writes a page with every shape of the kit, in each theme and language, in gray, and with color blindness.
import { mkdirSync, writeFileSync } from 'node:fs'
import type { Language } from '../common/drawing/drawing.ts'
import { drawFile } from '../common/drawing/kit/draw-file.tsx'
import { specimens } from '../common/drawing/testing/specimens.ts'

const path = 'test-results/kit.html'

/** The rows of a matrix in linear RGB. */
const sights = {
  gray: ['.213 .715 .072', '.213 .715 .072', '.213 .715 .072'],
  protanopia: ['.152 1.053 -.205', '.115 .786 .099', '-.004 -.048 1.052'],
  deuteranopia: ['.367 .861 -.228', '.28 .673 .047', '-.012 .043 .969'],
  tritanopia: ['1.256 -.077 -.179', '-.078 .931 .148', '.005 .691 .304'],
}

function panel(title: string, language: Language, attributes: string): string {
  const layout = specimens(language)
  return `<div ${attributes}>${drawFile(layout, title, { width: layout.width, theme: 'page', language }).svg}</div>`
}

const filters = Object.entries(sights).map(
  ([name, rows]) => `<filter id="${name}"><feColorMatrix values="${rows.join(' 0 0 ')} 0 0 0 0 0 1 0"/></filter>`,
)
const panels = [
  panel('Light', 'en', ''),
  panel('Dark', 'ko', 'data-theme="dark"'),
  panel('High contrast', 'ko', 'data-contrast="high"'),
  panel('Dark, high contrast', 'en', 'data-theme="dark" data-contrast="high"'),
  ...Object.keys(sights).map((name) => panel(name, 'en', `style="filter: url(#${name})"`)),
]
const fonts = '../node_modules/@fontsource-variable'
mkdirSync('test-results', { recursive: true })
writeFileSync(
  path,
  `<!doctype html><meta charset="utf-8"><title>The kit</title>
<link rel="stylesheet" href="../src/ui/tokens.css"><link rel="stylesheet" href="${fonts}/noto-sans-kr/index.css">
<style>
@font-face { font-family: "Atkinson Hyperlegible Next"; font-weight: 200 800; src: url(${fonts}/atkinson-hyperlegible-next/files/atkinson-hyperlegible-next-latin-wght-normal.woff2) }
body { display: flex; flex-wrap: wrap; gap: 8px }
</style>
${panels.join('\n')}<svg height="0">${filters.join('')}</svg>`,
)
console.log(`Open ${path} in a browser.`)
