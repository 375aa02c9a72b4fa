import { expect, it, vi } from 'vitest'
import { respond } from './commands.ts'

it.each([
  ['version\r\nquit\r\nversion', 'VERSION 1.6.39\r\n', 0],
  ['set k 5 60 5\r\n가\nb\r\nget k x', 'STORED\r\nVALUE k 5 5\r\n가\nb\r\nEND\r\n', 1],
  ['get old\ndelete old\ndelete old', 'VALUE old 0 1\r\nv\r\nEND\r\nDELETED\r\nNOT_FOUND\r\n', 0],
  ['set k 0 0 1\r\nab', 'CLIENT_ERROR bad data chunk\r\n', 0],
  ['ping', 'ERROR\r\n', 0],
  ['stats', 'SERVER_ERROR the command stats is not supported in this simulation\r\n', 0],
])('responds to %j', (input, output, expiries) => {
  const onExpiry = vi.fn()
  expect(respond(new Map([['old', 'v']]), input, '1.6.39', onExpiry)).toBe(output)
  expect(onExpiry).toHaveBeenCalledTimes(expiries)
})
