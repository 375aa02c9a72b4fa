import { expect, it } from 'vitest'
import { layOut } from '../layout/layout.ts'
import { machinesIn, oneMore } from './visible-machines.ts'

const layout = layOut(
  [
    { name: 'control-plane', role: 'control-plane' },
    ...Array.from({ length: 1000 }, (_, i) => ({ name: `worker-${i + 1}`, role: 'worker' as const })),
  ],
  'wide',
)

it('of a small fleet all machines are cards', () => {
  expect(machinesIn(layout, undefined)).toHaveLength(1001)
})

it('of a large fleet only the ships in visible are, and the control plane always', () => {
  const seen = machinesIn(layout, '0 0 16 16')
  expect(seen.map(({ name }) => name)).toContain('worker-1')
  expect(seen.map(({ name }) => name)).toContain('control-plane')
  expect(seen.length).toBeLessThan(30)
})

it('far out no ship is a card', () => {
  expect(machinesIn(layout, 'far').map(({ name }) => name)).toEqual(['control-plane'])
})

it('ships that come into visible become cards one after the other', () => {
  expect(oneMore(['a'], ['a', 'b', 'c'])).toEqual(['a', 'b'])
  const all = ['a', 'b', 'c']
  expect(oneMore(all, ['c', 'b', 'a'])).toBe(all)
})

it('of the ships that are out of visible the last ones stay cards, and far out none', () => {
  expect(oneMore(['a', 'b', 'c'], ['c'])).toEqual(['b', 'c'])
  expect(oneMore(['a', 'b', 'c'], [])).toEqual([])
})
