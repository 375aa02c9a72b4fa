import fc from 'fast-check'
import { expect, it } from 'vitest'
import { diffByReference, ListCache } from './list-diff.ts'

it('a diff reports only the elements that changed', () => {
  expect(diffByReference([...'abcde'], [...'axcef'])).toEqual({ removed: ['b', 'd'], added: [1, 4] })
})

it('a diff accounts for every element of both lists', () => {
  const list = fc.array(fc.nat(150), { maxLength: 200, size: 'max' })
  const property = fc.property(list, list, (before, after) => {
    const { removed, added } = diffByReference(before, after)
    expect([...before, ...added.map((i) => after[i])].sort()).toEqual([...after, ...removed].sort())
  })
  fc.assert(property)
})

it('a cache finds the previous version of a long list by either end', () => {
  const cache = new ListCache<string>()
  const list = Array.from({ length: 20 }, (_, id) => ({ id }))
  cache.set(list, 'first')
  expect(cache.get(list.slice(1))).toEqual({ value: 'first', removed: [{ id: 0 }], added: [] })
  expect(cache.get([...list, { id: 20 }])).toEqual({ value: 'first', removed: [], added: [20] })
  expect(cache.get(structuredClone(list))).toBeUndefined()
})
