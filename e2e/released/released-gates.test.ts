// A released gate is open for the runs that its release saved, so new behavior behind it would change those runs.
import { readdirSync, readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { currentRelease } from '../../common/recording/releases.ts'
import { behaviorChanges } from '../../workers/simulation/behavior-changes.ts'

const advice = `New behavior needs a new gate of ${currentRelease}. Update released-gates.txt only for moved code, or after a release`

it('puts no new behavior behind a released gate', async () => {
  const sources = readdirSync('workers', { recursive: true, encoding: 'utf8' })
    .filter((path) => path.endsWith('.ts') && !path.endsWith('.test.ts'))
    .map((path) => `workers/${path.replaceAll('\\', '/')}`)
  const calls = sources.flatMap((path) =>
    [...readFileSync(path, 'utf8').matchAll(/\bapplies\(\s*'([^']+)'/g)].map(([, gate]) => ({ gate, path })),
  )
  const uses = Object.entries<string>(behaviorChanges)
    .filter(([, release]) => release !== currentRelease)
    .flatMap(([name, release]) =>
      calls.filter(({ gate }) => gate === name).map(({ path }) => `${release} ${name} ${path}\n`),
    )
  await expect(uses.sort().join(''), advice).toMatchFileSnapshot('released-gates.txt')
})
