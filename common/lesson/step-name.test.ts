import { strToU8 } from 'fflate'
import { expect, it } from 'vitest'
import { readLesson } from './read-lesson.ts'
import { stepInLink } from './step-number.ts'

function linksOf(titles: readonly (string | undefined)[], names: readonly string[] = []): (string | number)[] {
  const details = { intro: {}, steps: titles.map((title) => ({ title })), finish: {} }
  const index = { title: 'Names', details, wheelhouse: { steps: names.map((name) => ({ name })) } }
  const lesson = readLesson('names', new Map([['index.json', strToU8(JSON.stringify(index))]]), 1)
  return lesson.pages.map((_, page) => stepInLink(lesson, page))
}

it('names a step by its key, or else by its title', () => {
  expect(linksOf(['Retitled', "Your turn: the kubelet's 2 logs?"], ['kept'])).toEqual([
    'intro',
    'kept',
    'your-turn-the-kubelets-2-logs',
    'finish',
  ])
})

it('numbers a step whose title gives no name of its own', () => {
  expect(linksOf(['Again', 'Again', undefined, '1', 'Pod 만들기'])).toEqual(['intro', 'again', 2, 3, 4, 5, 'finish'])
})

it.each([
  ['5', 'must be lowercase words'],
  ['Two words', 'must be lowercase words'],
  ['first', 'is the name of an earlier step'],
])('rejects the name "%s"', (name, cause) => expect(() => linksOf(['A', 'B'], ['first', name])).toThrow(cause))
