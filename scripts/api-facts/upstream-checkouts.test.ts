import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { checkoutProblem, upstreamModules } from './upstream-checkouts.ts'

it.each([
  ['the tag of the release', upstreamModules, 'v0.37.1', undefined],
  ['a branch', upstreamModules, 'v0.0.0-20260701000000-0123456789ab', undefined],
  ['an older tag', upstreamModules, 'v0.36.2', expect.stringMatching(/api is of Kubernetes 1\.36, but .* v1\.37\.0/)],
  ['too few modules', upstreamModules.slice(0, -1), 'v0.37.0', expect.stringContaining('a checkout of metrics')],
])('judges checkouts of %s', (_, modules, version, problem) => {
  const root = mkdtempSync(join(tmpdir(), 'upstream-'))
  onTestFinished(() => rmSync(root, { recursive: true }))
  for (const name of modules) {
    mkdirSync(join(root, name))
    writeFileSync(join(root, name, 'go.mod'), `module k8s.io/${name}\n\nrequire k8s.io/apimachinery ${version}\n`)
  }
  expect(checkoutProblem(root, 'v1.37.0')).toEqual(problem)
})
