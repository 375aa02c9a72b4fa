import { execFileSync } from 'node:child_process'
import { readdirSync } from 'node:fs'
import { join, relative, sep } from 'node:path'
import { expect, it } from 'vitest'
import { root } from './tools.mjs'

/** `e2e/package/install.package.test.ts` runs the examples against the installed package. */
const skippedDirectories = /^(examples|dist|lib|public|coverage|test-results)$|(^|\/)(node_modules|\.[^/]*)$/

function testFiles(directory = ''): string[] {
  return readdirSync(join(root, directory), { withFileTypes: true }).flatMap((entry) => {
    const path = directory ? `${directory}/${entry.name}` : entry.name
    if (entry.isDirectory()) return skippedDirectories.test(path) ? [] : testFiles(path)
    return /\.(test|spec)\.[cm]?[jt]sx?$/.test(path) ? [path] : []
  })
}

it('has a runner for every test file', () => {
  const { WHEELHOUSE_EXCLUDE: _, ...env } = process.env
  const vitest = join(root, 'node_modules', 'vitest', 'vitest.mjs')
  const list = execFileSync(process.execPath, [vitest, 'list', '--filesOnly', '--json'], { cwd: root, env })
  const listed: readonly { readonly file: string }[] = JSON.parse(list.toString())
  const collected = new Set(listed.map(({ file }) => relative(root, file).replaceAll(sep, '/')))
  const isForPlaywright = (path: string): boolean => /^e2e\/.*\.spec\.ts$/.test(path)

  expect(testFiles()).toContain('scripts/collected-tests.test.ts')
  expect(testFiles().filter((path) => !collected.has(path) && !isForPlaywright(path))).toEqual([])
})
