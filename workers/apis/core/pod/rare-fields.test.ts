import { expect, it } from 'vitest'
import { hasRareFields } from './rare-fields.ts'

it('a pod with pod affinity or sysctls has their rules brought in, one with node affinity alone does not', () => {
  expect(hasRareFields({ containers: [], affinity: { podAffinity: {} } })).toBe(true)
  expect(hasRareFields({ containers: [], affinity: { podAntiAffinity: {} } })).toBe(true)
  expect(hasRareFields({ containers: [], securityContext: { sysctls: [{ name: 'a', value: '1' }] } })).toBe(true)
  expect(hasRareFields({ containers: [], affinity: { nodeAffinity: {} }, securityContext: {} })).toBe(false)
})
