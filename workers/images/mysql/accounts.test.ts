import { expect, it } from 'vitest'
import { accountFor } from './accounts.ts'

const remote = { address: '10.244.1.5', isLocal: false }

it.each([
  ['localhost', false],
  ['127.0.0.1', false],
  ['10.244.%', true],
  ['10.245.%', false],
  ['10.244.1._', true],
  ['10.244.0.0/255.255.0.0', true],
  ['10.244.0.0/16', true],
  ['10.244.0.0/24', false],
])('matches another pod against the host %s: %s', (host, isMatch) => {
  expect(accountFor([['a', 'p', host]], 'a', remote) !== undefined).toBe(isMatch)
})

it('prefers the most specific host', () => {
  const accounts = [
    ['a', 'any'],
    ['a', 'local', 'localhost'],
    ['a', 'pods', '10.%'],
  ] as const
  expect(accountFor(accounts, 'a', { address: '127.0.0.1', isLocal: true })?.[1]).toBe('local')
  expect(accountFor(accounts, 'a', remote)?.[1]).toBe('pods')
})
