import { expect, it } from 'vitest'
import { encodeBase64 } from '../../apimachinery/base64.ts'
import { secretMask } from './secret-mask.ts'

it.each([
  ['madeup4711\n', 'web/botmadeup4711/send', 'web/bot…/send'],
  ['MadeUp4711', 'madeup4711.example.com', '….example.com'],
  ['p@ss (word)', 'web/p%40ss%20(word)', 'web/…'],
  ['https://hooks.example/T01/B02?wait=1', 'hooks.example/T01/B02?…', 'hooks.example/…?…'],
  ['A=1\r\nTOKEN="madeup4711"\r\n', 'web/1/madeup4711', 'web/1/…'],
  ['pass', 'web/pass/compass', 'web/…/compass'],
  ['5432', 'db:5432', 'db:5432'],
  ['postgres', 'postgres:5432', 'postgres:5432'],
  ['postgres.default.svc', 'postgres.default.svc:5432', 'postgres.default.svc:5432'],
  ['', 'web', 'web'],
])('with the value %j, draws %s as %s', (value, text, drawn) => {
  expect(secretMask([encodeBase64(value)], new Set(['postgres']))(text)).toBe(drawn)
})
