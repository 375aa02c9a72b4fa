import { expect, it } from 'vitest'
import { splitConstraints } from './split-constraints.ts'

it('takes the last paragraph', () => {
  expect(splitConstraints('Intro.\n\n1. Goal.\n\n`billing` must\nkeep working.\n')).toEqual({
    goals: 'Intro.\n\n1. Goal.',
    constraints: '`billing` must\nkeep working.',
  })
})

it.each(['One paragraph.\n', 'Intro.\n\n1. Goal.\n2. Goal.\n', 'Apply:\n\n```\na\n\nb\n```\n'])(
  'finds none in %j',
  (text) => {
    expect(splitConstraints(text)).toEqual({ goals: text })
  },
)
