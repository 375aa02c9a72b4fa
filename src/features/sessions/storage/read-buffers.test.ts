import { expect, it } from 'vitest'
import { readBuffers } from './read-buffers.ts'

it.each(['text', null, [], { files: 'x' }])('%j holds no buffers', (value) => {
  expect(readBuffers(value)).toBeUndefined()
})

it('reads text only, with a name that fits a tab and a valid cursor position', () => {
  const odd = { id: 'a', name: '../\u202e\u0000evil\n.yaml', text: '<img onerror>', line: -3, column: 1e99, kept: 'no' }
  const invalid = [1, null, { ...odd, id: '../../etc' }, { ...odd, id: '__proto__' }, { id: 'b', name: 1 }]
  expect(readBuffers({ files: [...invalid, odd], active: 'gone', closed: [odd] })).toEqual({
    files: [{ id: 'a', name: 'evil.yaml', text: '<img onerror>', example: '', kept: true, line: 1, column: 1 }],
    active: 'a',
    closed: [],
  })
})
