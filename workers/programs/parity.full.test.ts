// Runs each program of testdata under the real Node.js and on the simulated laptop, and compares the output and the exit code.
import { spawnSync } from 'node:child_process'
import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { beforeAll, expect, it, onTestFinished } from 'vitest'
import { TestRun } from '../playground/saved/testing/test-run.ts'
import { installNode, writeFile } from './testing/shell.ts'

const testdata = join(import.meta.dirname, 'testdata')
const files = readdirSync(testdata, { recursive: true, encoding: 'utf8' }).filter((file) => file.includes('.'))
const packages =
  'axios helmet koa method-override serve-favicon cookie-parser cors dotenv ejs http-errors morgan pug uuid'
/** By the version of Express: the directories of the packages that are bundled in two versions. */
const versioned: Record<number, string> = {
  4: 'express-4 body-parser-1 express-handlebars-5',
  5: 'express body-parser express-handlebars',
}
let run: TestRun

beforeAll(async () => {
  run = await TestRun.start(1)
  await installNode(run)
  for (const file of files) await writeFile(run, file, readFileSync(join(testdata, file), 'utf8'))
}, 180_000)

function underRealNode(file: string, express: number): string {
  const cwd = mkdtempSync(join(tmpdir(), 'parity-'))
  onTestFinished(() => rmSync(cwd, { recursive: true }))
  cpSync(testdata, cwd, { recursive: true })
  mkdirSync(join(cwd, 'node_modules'))
  for (const name of `${packages} ${versioned[express]}`.split(' '))
    symlinkSync(resolve('node_modules', name), join(cwd, 'node_modules', name.replace(/-\d/, '')), 'junction')
  const { stdout, status } = spawnSync(process.execPath, [file], {
    cwd,
    encoding: 'utf8',
    env: { TZ: 'UTC', LANG: 'en_US' },
    timeout: 60_000,
  })
  return `${stdout}status ${status}`
}

it.each([
  ...files.filter((file) => !/^lib\W/.test(file)).map((file) => [file, 5] as const),
  ['express.js', 4] as const,
])('%s prints what Node.js prints (Express %i)', async (file, express) => {
  await run.sh(`npm install ${versioned[express]?.replace(/-(\d)/g, '@$1')} ${packages}`)
  const output = await run.sh(`timeout 30 node ${file} 2>errors; echo status $?`)
  expect(output, await run.sh('cat errors')).toBe(underRealNode(file, express))
})
