// Plays the built-in lessons with the bundled CLI, in processes of their own.
import { execFile } from 'node:child_process'
import { promisify } from 'node:util'
import { packagePath } from '../package-path.ts'

type Report = { readonly id: string; readonly problems: readonly string[] }

/** For one process, on a busy machine. */
export const lessonsTimeoutMs = 60 * 60_000

export async function bundleCli(): Promise<void> {
  const vite = packagePath('node_modules/vite/bin/vite.js')
  await promisify(execFile)(process.execPath, [vite, 'build', '--config', 'vite.package.config.ts'], {
    cwd: packagePath('.'),
  })
}

/** The output of `lesson test --json` by lesson, with the lines of standard error that name the lesson. */
export async function testWithBundle(
  directories: readonly string[],
  seed: number,
): Promise<ReadonlyMap<string, Report>> {
  const { stdout, stderr } = await runBundle(`lesson test --json --seed=${seed}`, directories)
  const reports = (stdout.match(/.+/g) ?? []).map((line) => JSON.parse(line) as Report)
  if (reports.length !== directories.length) throw new Error(`unexpected output: ${stdout}\n${stderr}`)
  const problems = stderr.split(/^ {2}(?=\S)/m)
  const problemsOf = (id: string): string[] => problems.filter((text) => text.startsWith(`${id} (seed `))
  return new Map(reports.map((report) => [report.id, { ...report, problems: problemsOf(report.id) }]))
}

function runBundle(line: string, rest: readonly string[]): Promise<{ stdout: string; stderr: string }> {
  const args = [packagePath('lib/wheelhouse.js'), ...line.split(' '), ...rest]
  return new Promise((resolve, reject) => {
    execFile(process.execPath, args, { timeout: lessonsTimeoutMs }, (error, stdout, stderr) =>
      error?.killed ? reject(error) : resolve({ stdout, stderr }),
    )
  })
}
