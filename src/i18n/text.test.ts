import { afterEach, expect, it } from 'vitest'
import { loadLanguage, textOf } from './text.ts'

const part = { en: { names: ['control plane'] }, ko: { names: ['컨트롤 플레인'] } }

afterEach(() => loadLanguage('en'))

it.each([
  ['en', true, 'control plane'],
  ['ko', false, '컨트롤 플레인'],
  ['ko', true, '마스터'],
] as const)('reads a bundled part in %s (master: %s)', async (language, saysMaster, name) => {
  await loadLanguage(language, saysMaster)
  expect(textOf(part)).toEqual({ names: [name] })
  expect(textOf(part)).toBe(textOf(part))
})
