// Builds the `wheelhouse` command and times it.
import { execFileSync, spawnSync } from 'node:child_process'
import { existsSync } from 'node:fs'
import { join } from 'node:path'

export const program = 'lib/wheelhouse.js'

/** This checkout's program, newly built, and the baseline's. */
export function programsOf(baseline: string): string[] {
  if (baseline !== '' && !existsSync(join(baseline, program)))
    throw new Error(`--baseline ${baseline} has no ${program}: run npm pack there`)
  execFileSync(process.execPath, ['node_modules/vite/bin/vite.js', 'build', '--config', 'vite.package.config.ts'])
  return baseline === '' ? [program] : [program, join(baseline, program)]
}

/** Throws if the exit code is above `maxExitCode`. */
export function secondsToRun(file: string, args: readonly string[], { input = '', maxExitCode = 0 } = {}): number {
  // Each version must run with its own defaults.
  const env = { ...process.env, NODE_COMPILE_CACHE: undefined, NODE_OPTIONS: undefined }
  const startMs = performance.now()
  const { status, stderr } = spawnSync(process.execPath, [file, ...args], { env, input, maxBuffer: 2 ** 26 })
  if (status === null || status > maxExitCode) throw new Error(`${file} ${args.join(' ')} failed: ${stderr}`)
  return (performance.now() - startMs) / 1000
}
