import { expect, onTestFinished, test } from 'vitest'
import { blockText } from './block-text.ts'

const lines = ['spec:', '  replicas: 2', '', 'ls']

test.each<[string, (line: string, index: number) => string]>([
  ['newlines', (line) => `<span>${line}</span>\n`],
  ['breaks', (line) => `<span>${line || '\n'}<br></span>`],
  ['blocks with breaks', (line) => `<div>${line || '\n'}<br></div>`],
  ['nested blocks', (line) => `<div style="display: grid"><div>${line || '\n'}</div></div>`],
  ['styled spans', (line) => `<span style="display: block">${line || '\n'}</span>`],
  ['blocks between newlines', (line) => `<span style="display: block">${line}</span>\n`],
  ['rows of tokens', (line) => `<span style="display: flex">${line.replace(/\S+/g, '<b>$&</b>')}\n</span>`],
  [
    'a gutter',
    (line, index) => `<div><div><div aria-hidden="true">${index}</div></div><div>${line || '\n'}</div></div>`,
  ],
  ['inline numbers', (line, index) => `<span style="user-select: none"> ${index}</span>${line}\n`],
])('reads the lines of a hidden block with %s', (_, markupOf) => {
  const pre = document.body.appendChild(document.createElement('pre'))
  onTestFinished(() => pre.remove())
  pre.hidden = true
  pre.innerHTML = `<code>${lines.map(markupOf).join('')}</code>`
  expect(blockText(pre).trimEnd().split('\n')).toEqual(lines)
})
