// The features of the CLI and of the SDK, in new processes.
import { execFileSync } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import { pathToFileURL } from 'node:url'
import type { createCluster } from '../../workers/sdk/api.ts'
import { secondsToRun } from './cli-program.ts'
import type { Application, FeatureTimes, Timer } from './feature-times.ts'

export const timeCli: Timer = async ({ program }, { manifest, file }) => {
  const post = join(dirname(file), 'post.md')
  writeFileSync(post, `~~~wheelhouse\n# view: app\n${manifest}\n~~~\n`)
  // `check` exits with 1 if it finds a problem.
  const check = (...flags: string[]): number => secondsToRun(program, ['check', file, ...flags], { maxExitCode: 1 })
  return {
    run: secondsToRun(program, ['run', file]),
    check: check(),
    'check --rehearse': check('--rehearse'),
    'render the map': secondsToRun(program, ['render', post, '--out', dirname(file)]),
  }
}

export const timeSdk: Timer = async ({ program }, application) => {
  const sdk = pathToFileURL(resolve(dirname(program), 'node.js')).href
  const input = `import { createCluster } from '${sdk}'
    console.log(JSON.stringify(await (${useSdk})(createCluster, ${JSON.stringify(application)})))`
  return JSON.parse(execFileSync(process.execPath, ['--input-type=module'], { input, encoding: 'utf8' }))
}

/** Runs in the new process, so it can use nothing else in this file. */
async function useSdk(create: typeof createCluster, { manifest, service }: Application): Promise<FeatureTimes> {
  const times: FeatureTimes = {}
  const time = async <Result>(name: string, task: () => Promise<Result>): Promise<Result> => {
    const startMs = performance.now()
    const result = await task()
    times[name] = (performance.now() - startMs) / 1000
    return result
  }
  const cluster = await time('boot', () => create())
  await time('apply and two minutes', () => cluster.apply(manifest).then(() => cluster.advance('2m')))
  await time('problems', () => cluster.problems({ settle: false }))
  const traffic = await cluster.sendTraffic(`service/${service}`, { perSecond: 10 })
  await time('a minute of traffic', () => cluster.advance('1m'))
  await traffic.stop()
  const restore = await time('save', () => cluster.save())
  await cluster.close()
  await (await time('restore', () => create({ restore }))).close()
  return times
}
