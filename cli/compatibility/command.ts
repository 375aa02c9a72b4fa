import { existsSync } from 'node:fs'
import { resolve } from 'node:path'
import { pathToFileURL } from 'node:url'
import type { Command } from '../command.ts'
import { UsageError } from '../flags.ts'
import { packagePath } from '../package-path.ts'
import { type Failures, runSetUps, type Sdk } from './run-set-ups.ts'
import { readSetUps } from './set-ups.ts'

export const compatibilityCommand: Command = {
  usage: `Usage: npm run test:compatibility -- BASELINE... [--only TEXT] [--candidate DIR]

Runs valid server set-ups on each baseline checkout and on this one, and lists those that
worked and no longer do. Exits with 1 if there are any.

  --only TEXT      Run only the set-ups whose names contain TEXT
  --candidate DIR  Check that checkout instead of this one`,
  flags: { only: '', candidate: packagePath('.') },
  takesOperands: true,
  async run(flags, io) {
    if (flags.operands.length === 0) throw new UsageError('name the directory of a baseline checkout')
    const setUps = readSetUps().filter(({ name }) => name.includes(flags.text('only')))
    if (setUps.length === 0) flags.reject('only', "part of a set-up's name")
    for (const directory of [...flags.operands, flags.text('candidate')]) checkCheckout(directory)
    const run = async (directory: string): Promise<Failures> => {
      const sdk = (await import(pathToFileURL(resolve(directory, sdkPath)).href)) as Sdk
      return runSetUps(sdk, setUps, (done) => io.stderr(`${directory}: ran ${done} of ${setUps.length}\n`))
    }
    const current = await run(flags.text('candidate'))
    let code = 0
    for (const directory of flags.operands) {
      const { text, hasRegressions } = compare(setUps.length, await run(directory), current)
      io.stdout(`Compared with ${directory}: ${text}`)
      if (hasRegressions) code = 1
    }
    return code
  },
}

const sdkPath = 'cli/node-sdk.ts'

function checkCheckout(directory: string): void {
  if (!existsSync(resolve(directory, sdkPath)))
    throw new UsageError(`${directory} is not a checkout: it has no ${sdkPath}`)
  if (!existsSync(resolve(directory, 'node_modules')))
    throw new UsageError(`${directory} has no dependencies: run "node scripts/setup.mjs" there`)
}

export function compare(
  total: number,
  baseline: Failures,
  current: Failures,
): { text: string; hasRegressions: boolean } {
  const regressions = [...current].filter(([name]) => !baseline.has(name))
  const section = (title: string, failures: readonly (readonly [string, string])[]): string =>
    `${title}: ${failures.length}\n${failures.map(([name, cause]) => `  ${name}: ${cause}\n`).join('')}`
  const text = [
    `of ${total} set-ups, ${total - baseline.size} worked and ${total - current.size} work now.\n`,
    section('No longer working', regressions),
    section(
      'Failing in both',
      [...current].filter(([name]) => baseline.has(name)),
    ),
  ].join('')
  return { text, hasRegressions: regressions.length > 0 }
}
