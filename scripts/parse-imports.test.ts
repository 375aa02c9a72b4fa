import { expect, it } from 'vitest'
import { parseImports } from './parse-imports.mjs'

it.each([
  ["import {\n  type A,\n  b,\n} from '../b.ts'", 'b.ts', 'value'],
  ["import { b } from '#workers/b.ts'", 'workers/b.ts', 'value'],
  ["import './b.css'", 'a/b.css', 'value'],
  ["export { b } from 'yaml'", 'yaml', 'value'],
  ["import type { B } from './b.ts'", 'a/b.ts', 'type'],
  ["await import(\n'./b.ts'\n)", 'a/b.ts', 'lazy'],
  ["new URL('./b.ts', import.meta.url)", 'a/b.ts', 'url'],
])('parses %j', (text, to, kind) => {
  expect(parseImports('a/main.ts', text)).toEqual([{ to, kind }])
})
