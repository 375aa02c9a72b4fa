import { expect, it } from 'vitest'
import { decodeCommands } from '../../protocols/redis.ts'
import { nextSnapshotMs } from './persistence.ts'

it.each([
  ['3600 1 300 100 60 10000', 0, Number.POSITIVE_INFINITY],
  ['3600 1 300 100 60 10000', 99, 3_601_000],
  ['3600 1 300 100 60 10000', 100, 301_000],
  ['', 5, Number.POSITIVE_INFINITY],
])('with the save points "%s" and %d changes, a snapshot is due at %d ms', (points, changes, dueMs) => {
  expect(nextSnapshotMs(points, changes, 1000)).toBe(dueMs)
})

it('reads an append-only file, and rejects a damaged one', () => {
  const file = '*3\r\n$3\r\nset\r\n$1\r\nk\r\n$4\r\na\r\nb\r\n*2\r\n$3\r\ndel\r\n$1\r\nx\r\n'
  expect(decodeCommands(file)).toEqual([
    ['set', 'k', 'a\r\nb'],
    ['del', 'x'],
  ])
  for (const damaged of [file.slice(0, -3), `junk${file}`, '*99999\r\n', '*1\r\n$x\r\n'])
    expect(decodeCommands(damaged)).toBeUndefined()
})
