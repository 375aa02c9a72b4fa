import { expect, it } from 'vitest'
import { layOut } from '../layout/layout.ts'
import { panes } from '../layout/testing/panes.ts'
import { machinesIn, oneMore } from './visible-machines.ts'

const layout = layOut(
  [
    { name: 'control-plane', role: 'control-plane' },
    ...Array.from({ length: 1000 }, (_, i) => ({ name: `worker-${i + 1}`, role: 'worker' as const })),
  ],
  panes.wide,
)

it('of a small fleet all machines are cards', () => {
  expect(machinesIn(layout, undefined)).toHaveLength(1001)
})

it('of a large fleet only the ships in view are, and the control plane always', () => {
  const top = Math.floor(layout.workerBounds.y / 100)
  const seen = machinesIn(layout, `0 ${top} 16 ${top + 9}`)
  expect(seen.map(({ name }) => name)).toContain('worker-1')
  expect(seen.map(({ name }) => name)).toContain('control-plane')
  expect(seen.length).toBeLessThan(30)
})

it('far out no ship is a card', () => {
  expect(machinesIn(layout, 'far').map(({ name }) => name)).toEqual(['control-plane'])
})

it('ships that come into view become cards one after the other', () => {
  expect(oneMore(['a'], ['a', 'b', 'c'])).toEqual(['a', 'b'])
  const all = ['a', 'b', 'c']
  expect(oneMore(all, ['c', 'b', 'a'])).toBe(all)
})

it('of the ships that are out of view the last ones stay cards, and far out none', () => {
  expect(oneMore(['a', 'b', 'c'], ['c'])).toEqual(['b', 'c'])
  expect(oneMore(['a', 'b', 'c'], [])).toEqual([])
})
