// Packs the checkout, installs the archive in a directory outside it, and uses it as the README and the manual say.
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { chromium } from 'playwright'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import manifest from '../../package.json' with { type: 'json' }
import { chromiumArgs, findChromium } from '../../scripts/chromium.mjs'
import { codeBlocks, commandLines } from './code-blocks.ts'
import { node, npm, serve } from './processes.ts'

const cwd = mkdtempSync(join(tmpdir(), 'wheelhouse project '))
const bin = join('node_modules/wheelhouse', manifest.bin.wheelhouse)
const read = (path: string) => readFileSync(join(cwd, path), 'utf8')
const write = (path: string, text: string) => writeFileSync(join(cwd, path), text)
const tool = (path: string, ...args: string[]) => node([resolve('node_modules', path), ...args], { cwd })
const textAt = async (url: string) => (await fetch(url)).text()

const commands = [...commandLines('README.md', 'sh'), ...commandLines('docs/cli.md', 'sh example')]
const [sdkScript = ''] = codeBlocks('docs/sdk.md', 'js')

beforeAll(async () => {
  const archive = (await npm(['pack', '--pack-destination', cwd])).trim().split('\n').at(-1)
  write('package.json', '{"type":"module"}')
  await npm(['install', '--offline', '--omit=dev', `./${archive}`], { cwd })
  cpSync('public/manifests', join(cwd, 'public/manifests'), { recursive: true })
})
afterAll(() => rmSync(cwd, { recursive: true }))

it('installs an executable and no other package', async () => {
  expect(readdirSync(join(cwd, 'node_modules')).filter((name) => !name.startsWith('.'))).toEqual(['wheelhouse'])
  expect(await npm(['exec', '--offline', '--', 'wheelhouse', '--version'], { cwd })).toBe(`${manifest.version}\n`)
})

it('works under the name that it is published with', async () => {
  const project = { cwd: mkdtempSync(join(tmpdir(), 'wheelhouse renamed ')) }
  onTestFinished(() => rmSync(project.cwd, { recursive: true }))
  const rename = (publishedName: string) => {
    writeFileSync(join(project.cwd, 'package.json'), JSON.stringify({ config: { publishedName } }))
    return node([resolve('scripts/rename-package.mjs'), join(cwd, `wheelhouse-${manifest.version}.tgz`), '.'], project)
  }
  for (const name of ['', 'wheelhouse', 'Two words'])
    await expect(rename(name)).rejects.toThrow('Set config.publishedName')
  await npm(['install', '--offline', `./${(await rename('@example/cluster')).trim()}`], project)
  expect(await npm(['exec', '--offline', '--', 'wheelhouse', '--version'], project)).toBe(`${manifest.version}\n`)
  const installed = join(project.cwd, 'node_modules/@example/cluster')
  expect(JSON.parse(readFileSync(join(installed, 'package.json'), 'utf8'))).not.toHaveProperty('private')
  const [script = ''] = codeBlocks(join(installed, 'docs/sdk.md'), 'js')
  writeFileSync(join(project.cwd, 'script.mjs'), script)
  expect(await node(['script.mjs'], project)).toMatch(/^web +2\/2/m)
})

it('packs into less than 25 MB', () => {
  expect(statSync(join(cwd, `wheelhouse-${manifest.version}.tgz`)).size).toBeLessThan(25_000_000)
})

it.each([
  [
    'dist',
    [
      'react',
      'monaco-editor',
      'pure-rand',
      'minisearch',
      '@marcbachmann/cel-js',
      '@fontsource-variable/atkinson-hyperlegible-next',
    ],
  ],
  ['lib', ['ws', 'yaml', '@bufbuild/protobuf']],
])('ships the licenses of what %s bundles', (directory, names) => {
  const licenses = read(`node_modules/wheelhouse/${directory}/THIRD-PARTY-LICENSES.txt`)
  for (const name of [...names, 'express', '@kubernetes/client-node']) expect(licenses).toContain(`=\n${name} `)
  expect(licenses).toContain('Fabrice Bellard')
  expect(licenses).toContain('Permission is hereby granted')
  expect(read(`node_modules/wheelhouse/${directory}/NOTICE`)).toContain('The Kubernetes Authors')
})

it('runs database queries', async () => {
  write(
    'queries.js',
    `import { createCluster } from 'wheelhouse'
const cluster = await createCluster({ nodes: 1 })
await cluster.exec('kubectl run pg --image=postgres --env=POSTGRES_PASSWORD=a; kubectl run mongo --image=mongo; sleep 90')
console.log((await cluster.exec('kubectl exec pg -- psql -U postgres -Atc "select 6 * 7"; kubectl exec mongo -- mongosh --eval "db.a.count()"')).stdout)`,
  )
  expect(await node(['queries.js'], { cwd })).toContain('42\n0\n')
})

it('opens a run of release 0.1.0, and explains a field, with the files that it shares with the page', async () => {
  cpSync('e2e/released/de8cba8/saved/session.wheelhouse.json', join(cwd, 'old.json'))
  write(
    'old.js',
    `import { readFileSync } from 'node:fs'
import { createCluster } from 'wheelhouse'
const cluster = await createCluster({ restore: readFileSync('old.json', 'utf8') })
console.log((await cluster.exec('kubectl get pods -l track=canary; kubectl explain pod')).stdout)`,
  )
  expect(await node(['old.js'], { cwd })).toMatch(/gdm7g.*Pod is a collection of containers/s)
})

it('runs a JavaScript program', async () => {
  write(
    'program.js',
    `import { createCluster } from 'wheelhouse'
const cluster = await createCluster({ nodes: 1 })
console.log((await cluster.exec('kubectl run js --image=node:24-alpine --restart=Never -- node -p 6*7 && sleep 20 && kubectl logs js')).stdout)`,
  )
  expect(await node(['program.js'], { cwd })).toContain('\n42\n')
})

it('exports a site that asks before it resumes, also in browsers that have cached it', async () => {
  const tag = '<meta name="wheelhouse-resume" content="ask">'
  const buildId = (): string | undefined => /"build":"(\w+)"/.exec(read('lab/service-worker.js'))?.[1]
  await node([bin, 'export', 'lab'], { cwd })
  expect(read('lab/index.html')).not.toContain(tag)
  const cachedId = buildId()
  await node([bin, 'export', 'lab', '--force', '--ask-to-resume'], { cwd })
  expect(read('lab/index.html')).toContain(`${tag}</head>`)
  expect(buildId()).not.toBe(cachedId)
})

it('exports nothing through a symbolic link, even with --force', async () => {
  for (const directory of ['shared', 'linked']) mkdirSync(join(cwd, directory))
  write('shared/index.html', 'mine')
  write('linked/icon.svg', 'mine')
  symlinkSync(join(cwd, 'shared'), join(cwd, 'linked/embed'), 'junction')
  await expect(node([bin, 'export', 'linked', '--widget', '--force'], { cwd })).rejects.toThrow(
    'embed (a symbolic link)',
  )
  expect([read('shared/index.html'), read('linked/icon.svg')]).toEqual(['mine', 'mine'])
})

describe('the documentation', () => {
  /** By the first two words of a command. A new command in the README or the CLI's examples needs an entry. */
  const checks: Record<string, (args: string[]) => Promise<void>> = {
    async 'npm start'() {
      const url = await serve([...manifest.scripts.start.split(' ').slice(1), '--port', '0'])
      expect(await textAt(url)).toBe(readFileSync('dist/index.html', 'utf8'))
    },
    async 'npm test'(args) {
      expect(await npm([...args, '--', 'lockfile'])).toMatch(/\n1 passed, 0 failed\n$/)
    },
    async 'npm pack'() {
      expect(readdirSync(cwd)).toContain(`wheelhouse-${manifest.version}.tgz`)
    },
    async 'npm install'(args) {
      await npm([...args, '--offline', '--prefix', join(cwd, 'global')], { cwd })
      expect(existsSync(join(cwd, 'global', process.platform === 'win32' ? '' : 'bin', 'wheelhouse'))).toBe(true)
    },
    async 'wheelhouse --port'(args) {
      const url = await serve([bin, ...args, '--port', '0'], { cwd })
      const [, script = 'no script'] = /src="(\S+\.js)"/.exec(await textAt(url)) ?? []
      for (const path of [
        script,
        'docs/',
        'embed/',
        'embed/wheelhouse-cluster.js',
        'embed/examples.html',
        'lessons/catalog.json',
        'k8s/schema.json',
        'service-worker.js',
      ])
        expect((await fetch(url + path, { method: 'HEAD' })).status, path).toBe(200)
    },
    async 'wheelhouse run'(args) {
      expect(await node([bin, ...args], { cwd })).toMatch(/deployment.apps\/frontend +([1-9])\/\1 /)
    },
    async 'wheelhouse check'(args) {
      mkdirSync(join(cwd, 'k8s'))
      write('k8s/web.yaml', readFileSync('public/manifests/hello-web.yaml', 'utf8'))
      expect(await node([bin, ...args], { cwd })).toMatch(/rollout: degraded.*drain: degraded.*node-failure: degraded/s)
    },
    async 'wheelhouse serve'(args) {
      const url = await serve([bin, ...args, '--port', '0'], { cwd })
      expect(read('kc')).toContain(url)
      const response = await fetch(`${url}/api/v1/nodes`, {
        headers: { accept: 'application/vnd.kubernetes.protobuf' },
      })
      expect(await response.text()).toMatch(/^k8s.*worker-3/s)
    },
    async 'wheelhouse export'(args) {
      await node([bin, ...args], { cwd })
      const files = (path: string) => readdirSync(path, { recursive: true, encoding: 'utf8' }).sort()
      const isExported = (name: string) => !/^(\.|lessons\/(?!catalog\.json$|[^/]+\.zip$))/.test(name)
      expect(files(join(cwd, 'site'))).toEqual(files('dist').filter(isExported))
      write('site/CNAME', 'mine')
      await expect(node([bin, ...args], { cwd })).rejects.toThrow('site is not empty')
      await node([bin, ...args, '--force'], { cwd })
      expect(read('site/CNAME')).toBe('mine')
    },
  }

  it('has an example of each checked command', () => {
    expect(commands.map((line) => line.split(' ', 2).join(' '))).toEqual(Object.keys(checks))
  })

  it.each(commands)('runs: %s', async (line) => {
    const [program, ...args] = line.split(' ')
    expect(Object.keys(checks)).toContain(`${program} ${args[0]}`)
    await checks[`${program} ${args[0]}`]?.(args)
  })

  it('has a script that runs in Node and then exits', async () => {
    write('script.js', sdkScript)
    expect(await node(['script.js'], { cwd })).toMatch(/^web +2\/2/m)
  })

  it('has a script that a bundler builds for the browser', async () => {
    write('page.js', sdkScript)
    write('index.html', '<script type="module" src="page.js"></script>')
    await tool('vite/bin/vite.js', 'build', '--base', './', '--minify', 'false')
    const url = await serve(['scripts/serve.mjs', join(cwd, 'dist'), '/some/path/', '0'])
    expect(url).toMatch(/\/some\/path\/$/)
    const executablePath = findChromium()
    const browser = await chromium.launch({ ...(executablePath ? { executablePath } : {}), args: chromiumArgs })
    onTestFinished(() => browser.close())
    const page = await browser.newPage()
    const logged = new Promise((resolve) => {
      page.on('pageerror', ({ message }) => resolve(message))
      page.on('console', (message) => message.type() === 'log' && resolve(message.text()))
    })
    await page.goto(url)
    expect(await logged).toMatch(/^web +2\/2/m)
  }, 60_000)
})

it('has a browser entry that imports nothing from Node', () => {
  const files = new Set(['./browser.js'])
  for (const file of files)
    for (const [, fixed, lazy] of read(join('node_modules/wheelhouse/lib', file)).matchAll(
      /^import (?:.* from )?"(.+)";$|\bimport\("([^"]+)"\)/gm,
    )) {
      expect(fixed ?? lazy, file).toMatch(/^\.\//)
      files.add(fixed ?? lazy ?? '')
    }
  expect(files.size).toBeGreaterThan(10)
})

it.each(['nodenext', 'preserve'])('has types for "module": "%s"', async (module) => {
  write('typed.ts', `${sdkScript}\n// @ts-expect-error\nawait createCluster({ topology: 'ring' })\n`)
  expect(await tool('typescript/bin/tsc', 'typed.ts', '--noEmit', '--strict', '--module', module)).toBe('')
})

it('passes the example tests', async () => {
  write('example.test.ts', read('node_modules/wheelhouse/examples/node-failure.test.ts'))
  write('traffic.test.ts', read('node_modules/wheelhouse/examples/rollout-traffic.test.ts'))
  expect(await tool('vitest/vitest.mjs', 'run')).toMatch(/Tests +2 passed/)
})

it.each(['12b69d0', 'e4981b1', '7d506bd', 'ab1cb6d', 'ff975c8', '218ec32', 'cfe5aba', 'b43722e'])(
  'passes the SDK program of release %s, whose arguments are not the CLI’s',
  async (release) => {
    cpSync(`e2e/released/${release}/sdk-program.mjs`, join(cwd, 'sdk-program.mjs'))
    expect(await node(['sdk-program.mjs', '--version'], { cwd })).toBe('the SDK is as it was\n')
  },
)

it('simulates in several processes', async () => {
  const args = 'simulate --seeds 2 --jobs 2 --events 100 --topology 1x1,1'.split(' ')
  expect(await node([bin, ...args], { cwd })).toMatch(/^seed 1: .*\nseed 2: .*\nevery invariant held/)
})
