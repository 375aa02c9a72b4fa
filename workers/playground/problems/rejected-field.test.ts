import { expect, it } from 'vitest'
import { rejectedField } from './rejected-field.ts'

const tooLong = 'The Pod "a" is invalid: metadata.annotations: Too long: may not be more than 262144 bytes'

it.each([
  [300_000, tooLong, 'too-large'],
  [1_600_000, tooLong, 'too-large-to-store'],
  [1_600_000, 'etcdserver: request is too large', 'too-large-to-store'],
  [8_500_000, 'Request entity too large: limit is 3145728', 'too-large-to-store'],
])('suggests server-side apply for %i bytes only if it can help: %s', (length, message, fault) => {
  expect(rejectedField(message, { data: { a: 'a'.repeat(length) } }).fault).toBe(fault)
})
