import { expect, it } from 'vitest'
import { arrayOf, elementsOf } from './arrays.ts'

it('a list is what it was, and any other text a list of one', () => {
  expect(elementsOf(arrayOf(['a b', '', '"c"']))).toEqual(['a b', '', '"c"'])
  expect(elementsOf(arrayOf([]))).toEqual([])
  expect(elementsOf(undefined)).toEqual([])
  for (const text of ['', 'a b', '["a"]', '\0', '\0[1,', '\0{}']) expect(elementsOf(text)).toEqual([text])
})
