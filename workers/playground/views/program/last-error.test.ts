import { spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, it } from 'vitest'
import { lastError } from './last-error.ts'

const directory = mkdtempSync(join(tmpdir(), 'wheelhouse-errors-'))
afterAll(() => rmSync(directory, { recursive: true }))

it.each([
  ['a.js', 'function f() {\n  missing()\n}\nf()', 'ReferenceError: missing is not defined'],
  ['b.js', '\nconst = 1', "SyntaxError: Unexpected token '='"],
  ['c.mjs', '\nawait Promise.reject(new RangeError("no"))', 'RangeError: no'],
  ['d.js', '\nrequire("./absent")', "Error: Cannot find module './absent'"],
  ['e.js', 'console.error(new Error("first"))\nconsole.error("failed:", new Error("second"))', 'Error: second'],
  ['f.js', '\nthrow "text"', 'text'],
])('finds line 2 of %s in the output of Node.js', (file, text, message) => {
  writeFileSync(join(directory, file), text)
  const { stderr } = spawnSync(process.execPath, [file], { cwd: directory, encoding: 'utf8', env: {} })
  expect(lastError(stderr, [file])).toMatchObject({ file, line: 2, message })
  expect(lastError(stderr, ['other.js'])).toBeUndefined()
})

it("skips a package's file of the same name", () => {
  const log = 'TypeError: no\n    at use (/app/node_modules/router/index.js:9:1)\n    at /app/index.js:3:5\n'
  expect(lastError(log, ['index.js'])).toEqual({ file: 'index.js', line: 3, column: 5, message: 'TypeError: no' })
})
