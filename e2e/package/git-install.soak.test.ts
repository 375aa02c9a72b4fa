// npm clones the last commit, downloads its build tools and builds it, which takes too long for `npm test`.
import { readdirSync, readFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { pathToFileURL } from 'node:url'
import { expect, it } from 'vitest'
import { temporaryDirectory } from '../../cli/testing/invoke.ts'
import { node, npm, serve } from './processes.ts'

it('installs from a git URL, builds for WHEELHOUSE_URL, serves the page and runs a manifest', {
  timeout: 600_000,
}, async () => {
  const cwd = temporaryDirectory({ 'package.json': '{}' })
  const url = 'https://example.org/k8s/'
  await npm(['install', '--omit=dev', '--allow-git=root', `git+${pathToFileURL(process.cwd())}`], {
    cwd,
    env: { WHEELHOUSE_URL: url },
  })
  expect(readdirSync(join(cwd, 'node_modules')).filter((name) => !name.startsWith('.'))).toEqual(['wheelhouse'])
  expect(readFileSync(join(cwd, 'node_modules/wheelhouse/dist/embed/oembed.json'), 'utf8')).toContain(`${url}embed/`)
  const bin = 'node_modules/wheelhouse/lib/wheelhouse.js'
  expect(await (await fetch(await serve([bin, '--port', '0'], { cwd }))).text()).toContain('<title>Wheelhouse')
  expect(await node([bin, 'run', resolve('public/manifests/hello-web.yaml')], { cwd })).toMatch(
    /^default +pod.* Running/m,
  )
})
