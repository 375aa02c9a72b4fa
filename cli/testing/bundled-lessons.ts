// Plays the built-in lessons with the bundled CLI, which takes about half the CPU time of the same code under Vitest.
import { execFile } from 'node:child_process'
import { promisify } from 'node:util'
import { packagePath } from '../package-path.ts'

type Report = { readonly id: string; readonly problems: readonly string[] }

/** For one process, on a busy machine. */
export const lessonsTimeoutMs = 30 * 60_000

export async function bundleCli(): Promise<void> {
  const vite = packagePath('node_modules/vite/bin/vite.js')
  await promisify(execFile)(process.execPath, [vite, 'build', '--config', 'vite.package.config.ts'], {
    cwd: packagePath('.'),
  })
}

/** The output of `lesson test --json` by lesson, with the lines of standard error that name the lesson. */
export function testWithBundle(
  directories: readonly string[],
  seed: number,
  flags: readonly string[] = [],
): Promise<ReadonlyMap<string, Report>> {
  const args = [
    packagePath('lib/wheelhouse.js'),
    'lesson',
    'test',
    '--json',
    `--seed=${seed}`,
    ...flags,
    ...directories,
  ]
  return new Promise((resolve, reject) => {
    execFile(process.execPath, args, { timeout: lessonsTimeoutMs }, (error, stdout, stderr) => {
      const reports = (stdout.match(/.+/g) ?? []).map((line) => JSON.parse(line) as Report)
      if (reports.length !== directories.length) return reject(error ?? new Error(`unexpected output: ${stdout}`))
      const problems = stderr.split(/^ {2}(?=\S)/m)
      const problemsOf = (id: string): string[] => problems.filter((text) => text.startsWith(`${id} (seed `))
      resolve(new Map(reports.map((report) => [report.id, { ...report, problems: problemsOf(report.id) }])))
    })
  })
}
