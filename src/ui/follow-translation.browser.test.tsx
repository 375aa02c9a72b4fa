import type { ReactNode } from 'react'
import { flushSync } from 'react-dom'
import { createRoot } from 'react-dom/client'
import { expect, it, onTestFinished } from 'vitest'
import { followTranslation } from './follow-translation.ts'

const font = (text: string | null) =>
  Object.assign(document.createElement('font'), { textContent: text?.toUpperCase() })
const textsIn = (sentence: Element) => [...sentence.childNodes].filter((node) => node instanceof Text)

const translators: Readonly<Record<string, (sentence: Element) => unknown>> = {
  'replaces each text': (sentence) => textsIn(sentence).map((node) => node.replaceWith(font(node.data))),
  'joins the texts and reorders the sentence': (sentence) =>
    sentence.replaceChildren(...[...sentence.children].reverse(), font(sentence.textContent)),
  'returns to the original in new nodes': async (sentence) => {
    const swaps = textsIn(sentence).map((node) => [node, font(node.data)] as const)
    for (const [node, translated] of swaps) node.replaceWith(translated)
    await Promise.resolve()
    for (const [node, translated] of swaps) translated.replaceWith(node.data)
  },
}

const code = <code key="name">web</code>
const sentences: readonly (readonly [ReactNode, string])[] = [
  [[null, 3, ' pods'], '3 pods'],
  [[null, 0, ' pods'], '0 pods'],
  [[code, 0, ' pods'], '<code>web</code>0 pods'],
  [[code, null, ' pods'], '<code>web</code> pods'],
  [[code, null, ' pods', ' run'], '<code>web</code> pods run'],
  ['one', 'one'],
  ['two', 'two'],
  [[code, ' runs'], '<code>web</code> runs'],
  [null, ''],
]

it.each(Object.entries(translators))('shows each change after a translator %s', async (_, translate) => {
  const host = document.createElement('div')
  onTestFinished(followTranslation(host))
  const root = createRoot(host)
  for (const [children, html] of sentences) {
    flushSync(() => root.render(<p>{children}</p>))
    await Promise.resolve()
    expect(host.innerHTML).toBe(`<p>${html}</p>`)
    await translate(host.firstElementChild as Element)
  }
})
