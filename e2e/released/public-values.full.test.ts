// The released defaults, values and formats that the lists of public-surface.full.test.ts cannot hold. They may gain more, but lose none.

import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { exportCommand } from '../../cli/commands/export.ts'
import { lessonCommand } from '../../cli/commands/lesson.ts'
import { pageCommand } from '../../cli/commands/page.ts'
import { runManifestsCommand } from '../../cli/commands/run.ts'
import { serveCommand } from '../../cli/commands/serve.ts'
import { simulateCommand } from '../../cli/commands/simulate.ts'
import { createCluster } from '../../cli/node-sdk.ts'
import { invoke } from '../../cli/testing/invoke.ts'
import { optionsOf } from '../../common/figure/options.ts'
import { parseIncidentKey } from '../../common/lesson/incidents/incident-key.ts'
import { lessonTopology } from '../../common/lesson/lesson-topology.ts'
import { readLesson } from '../../common/lesson/read-lesson.ts'
import { unzipFiles } from '../../common/lesson/unzip.ts'
import { simulatedVersion } from '../../common/recording/kubernetes-version.ts'
import { readInput } from '../../common/recording/read-input.ts'
import { topologyOf } from '../../common/recording/topologies.ts'
import manifest from '../../package.json' with { type: 'json' }
import { catalog } from '../../workers/programs/generated/catalog.js'

const words = (text: string) => text.trim().split(/\s+/)
const including = (text: string) => expect.arrayContaining(words(text))

describe('the package', () => {
  const cluster = { nodes: '3', topology: 'single', kubernetes: simulatedVersion, seed: '1' }
  const remote = { 'allow-remote': false, 'allow-host': '', 'allow-origin': '' }

  it('keeps its command and exports', () => {
    expect(Object.keys(manifest.bin)).toContain('wheelhouse')
    expect(Object.keys(manifest.exports)).toEqual(including('. ./package.json'))
  })

  it.each([
    ['--version', pageCommand, { port: '4173', address: '127.0.0.1', version: false, v: false }],
    [
      'serve',
      serveCommand,
      { ...cluster, ...remote, port: '8001', speed: '1', data: '', kubeconfig: '', address: '127.0.0.1' },
    ],
    ['run', runManifestsCommand, { ...cluster, until: '120s', speed: 'max', o: 'wide' }],
    [
      'simulate',
      simulateCommand,
      {
        seed: '1',
        seeds: '',
        first: '1',
        until: '',
        topology: 'random',
        faults: 'all',
        canary: '',
        'no-shrink': false,
        json: false,
        events: expect.any(String),
        jobs: expect.any(String),
      },
    ],
    ['lesson', lessonCommand, { seed: '1', seeds: '1', verbose: false, json: false }],
    ['export', exportCommand, { force: false, course: '' }],
  ])('keeps the flags, defaults and help of wheelhouse %s', async (name, command, flags) => {
    expect(command.flags).toMatchObject(flags)
    for (const line of [`${name} --help`, `${name} -h`, `help ${name}`])
      expect(await invoke(line)).toMatchObject({ code: 0, stdout: `${command.usage}\n` })
    expect((await invoke(`${name} --no-such-flag`)).code).toBe(2)
  })
})

describe('clusters', () => {
  it.each([
    ['bare', 'control-plane worker-1 worker-2'],
    ['vagrant', 'm-k8s w1-k8s w2-k8s'],
  ] as const)('keep the machine names of the topology %s', (kind, names) => {
    expect(topologyOf(2, kind).machines.map(({ name }) => name)).toEqual(including(names))
  })

  it.each(words('1.33 1.34 1.35 1.36 1.37'))('keep the release %s', async (kubernetesVersion) => {
    const cluster = await createCluster({ nodes: 0, kubernetesVersion: kubernetesVersion as '1.36' })
    expect((await cluster.exec('kubectl get nodes')).stdout).toContain(` v${kubernetesVersion}.`)
    await cluster.close()
  })

  it('keep the stand-in annotations and their event', async () => {
    const cluster = await createCluster({ nodes: 1 })
    const run = (name: string, settings: readonly string[]) =>
      `kubectl run ${name} --image=example.com/shop/${name}:1 --restart=Never ${settings.map((one) => `--annotations='stand-in.wheelhouse/${one}'`).join(' ')}`
    await cluster.exec(
      run('api', ['start-delay=1s', 'ports=8080', 'responses={"/": "hello"}', 'memory=10Mi', 'cpu=10m']),
    )
    await cluster.exec(run('task', ['exit-code.task=4', 'exit-after=1s']))
    await cluster.advance('30s')
    const out = async (line: string) => (await cluster.exec(line)).stdout
    expect(await out('ssh worker-1 curl -s $(kubectl get pod api -o jsonpath={.status.podIP}):8080')).toContain('hello')
    expect(await out('kubectl get pod task -o jsonpath={..state.terminated.exitCode}')).toBe('4')
    expect(await out('kubectl get events --field-selector reason=StandIn')).toContain('pod/api')
    await cluster.close()
  })
})

describe('the widget', () => {
  it('keeps its URL parameters', () => {
    expect(
      optionsOf('?view=architecture&manifest=a.yaml&poster=a.png&from=1s&to=2s&loop&captions&traffic=service/shop', []),
    ).toMatchObject({
      view: ['architecture'],
      manifest: 'a.yaml',
      poster: 'a.png',
      from: '1s',
      to: '2s',
      isLooping: true,
      hasCaptions: true,
      traffic: 'service/shop',
    })
    expect(optionsOf('', [], '#yaml=a&commands=b').isPlayer).toBe(true)
  })

  it('keeps the attributes of its element', async () => {
    const define = vi.fn()
    vi.stubGlobal('document', { querySelector: () => null })
    vi.stubGlobal(
      'MutationObserver',
      class {
        observe = vi.fn()
      },
    )
    vi.stubGlobal('HTMLElement', class {})
    vi.stubGlobal('customElements', { define, get: () => undefined })
    vi.resetModules()
    onTestFinished(() => void vi.resetModules())
    await import('../../embed/host/element.ts')
    expect(define.mock.calls.find(([name]) => name === 'wheelhouse-cluster')?.[1].observedAttributes).toEqual(
      including(`src view lang theme start seed workers speed paused height label sandbox
        topology manifest poster from to loop captions traffic`),
    )
  })
})

describe('lessons', () => {
  const read = (index: object, files: Readonly<Record<string, string>> = {}) => {
    const all = {
      'index.json': JSON.stringify({ title: 'T', description: 'D', ...index }),
      'a.md': 'A',
      'a.sh': 'true',
      ...files,
    }
    return readLesson('id', new Map(Object.entries(all).map(([name, text]) => [name, Buffer.from(text)])), 7)
  }

  it.each(words('troubleshooting architecture networking workloads storage'))('keep the domain %s', (domain) => {
    expect(read({ details: { steps: [{ text: 'a.md', verify: 'a.sh' }] }, wheelhouse: { domain } }).domain).toBe(domain)
  })

  it('keep the keys and markup that saved/frozen-lesson.zip does not use', () => {
    const lesson = read(
      {
        backend: { imageid: 'kubernetes-kubeadm-2nodes' },
        details: {
          intro: { title: 'I', text: 'intro.md', courseData: 'a.sh', code: 'code.sh' },
          assets: { host02: [{ file: 'note', target: '/tmp' }] },
        },
        wheelhouse: { description: { ko: '설명' }, login: 'node01', intro: { title: { ko: '소개' } } },
      },
      {
        'intro.md':
          'Seed {{SEED}} `top`{{exec interrupt}}\n<details><summary>Solution</summary>\n\n```\nls\n```{{exec}}\n\n</details>',
        'code.sh': 'echo code',
        'assets/note': 'note',
      },
    )
    expect(lesson).toMatchObject({
      description: { ko: '설명' },
      cluster: { login: 'node01' },
      assets: [{ machine: 'node01' }],
      pages: [
        {
          title: { ko: '소개' },
          text: { en: expect.stringContaining('Seed 7') },
          setUp: [{ text: 'true' }],
          foreground: 'echo code',
          commands: 'top\nls',
          solution: 'ls',
        },
      ],
    })
    const addresses = lessonTopology(lesson.cluster).machines.map(({ name, address }) => `${name}=${address}`)
    expect(addresses).toEqual(including('controlplane=172.30.1.2 node01=172.30.2.2'))
  })
})

function readSettings(wheelhouse: object) {
  const index = { title: 'T', details: { steps: [{ text: 'a.md', verify: 'a.sh' }] }, wheelhouse }
  const files = { 'index.json': JSON.stringify(index), 'a.md': 'A', 'a.sh': 'true' }
  return readLesson('id', new Map(Object.entries(files).map(([name, text]) => [name, Buffer.from(text)])), 7)
}

it('keeps the causes of failed requests', () => {
  expect(readFileSync('workers/contract/traffic.ts', 'utf8').match(/(?<=')[a-z-]+(?=')/g)).toEqual(
    including(`no-address name-not-found dns-unavailable no-route no-endpoints policy node-unreachable dropped not-listening
      pod-terminating reset timeout overloaded http-error`),
  )
})

it.each(
  words('blocked offline timeout too-large redirect private failed limit 404 denied not-allowed redirect:example.com'),
)('reads a download that failed with %s', (failure) => {
  const input = { atMs: 0, type: 'download', url: 'https://example.org/a', base64: '', failure }
  expect(readInput(input, 'input', new Set())).toEqual(input)
})

it.each(words('design deployment observability environment networking'))('keeps the CKAD domain %s', (domain) => {
  expect(readSettings({ domain, exams: ['ckad'] })).toMatchObject({ domain, exams: ['ckad'] })
})

it('keeps the speeds and the traffic options of a step', () => {
  for (const speed of [0.1, 0.25, 0.5, 1, 2, 5, 10, 30])
    expect(readSettings({ steps: [{ speed }] }).pages[0]?.speed).toBe(speed)
  const traffic = { target: 'ingress/web', host: 'example.org' }
  expect(readSettings({ steps: [{ traffic }] }).pages[0]?.traffic).toMatchObject([{ host: 'example.org' }])
})

it.each([
  ['e4981b1/saved/frozen-course.zip', /frozen-steps.*frozen-task/s],
  ['ff975c8/saved/tide-table.zip', /failsBefore=true passesAfter=true/],
])('passes `lesson test` for %s', async (file, output) => {
  const root = mkdtempSync(join(tmpdir(), 'wheelhouse-course-'))
  onTestFinished(() => rmSync(root, { recursive: true }))
  for (const [path, bytes] of await unzipFiles('course.zip', readFileSync(`e2e/released/${file}`))) {
    mkdirSync(dirname(join(root, path)), { recursive: true })
    writeFileSync(join(root, path), bytes)
  }
  const { code, stdout } = await invoke(`lesson test ${root}`)
  expect([code, stdout]).toEqual([0, expect.stringMatching(output)])
})

it('keeps the paths and the port of the sample application', async () => {
  const cluster = await createCluster({ nodes: 1 })
  await cluster.exec(
    'kubectl run shop --image=example/shop:1 --env=PORT=8081; kubectl wait pod/shop --for=condition=Ready; sleep 5',
  )
  const { stdout } = await cluster.exec(`ip=$(kubectl get pod shop -o jsonpath={.status.podIP})
    for request in GET:/ GET:/healthz POST:/break GET:/healthz POST:/repair GET:/; do
      ssh worker-1 "curl -X \${request%:*} -s -o /dev/null -w '%{http_code} ' $ip:8081\${request#*:}"
    done`)
  expect(stdout).toMatch(/^200 200 200 5\d\d 200 200 $/)
  await cluster.close()
})

const readStep = (step: object) => readSettings({ steps: [step] }).pages[0]

it.each(words('easy medium hard'))('keeps both editions of the %s incidents', (difficulty) => {
  expect(parseIncidentKey(`incident-v1-${difficulty}-42`)).toMatchObject({ difficulty, seed: 42 })
  expect(parseIncidentKey(`incident-v2-${difficulty}-42`)).toMatchObject({ edition: 2, difficulty, seed: 42 })
})

it.each(words('start:app exit:app deleted:Pod event:Killing leader blocked-eviction failed-request'))(
  'keeps the moment %s',
  (moment) => {
    expect(readStep({ moment })?.moment).toBeDefined()
  },
)

it('keeps the expectations and the caption options of a step', () => {
  const omit = words('probes resources rollouts replicasets taints')
  expect(readStep({ expect: { problems: ['node-off'], seconds: 120 }, captions: { omit } })).toMatchObject({
    expectation: { problems: ['node-off'], waitMs: 120_000 },
    captions: { omitted: omit },
  })
  expect(readStep({ captions: false })?.captions?.isShown).toBe(false)
})

it('keeps the units of the bundled packages, which saved files name', () => {
  expect(catalog.map(({ unit }) => unit)).toEqual(
    including(`axios@1 body-parser@2 body-parser@1 cookie-parser@1 cors@2 debug@4 dotenv@16 ejs@3 express@5 express@4
      express-handlebars@7 express-handlebars@5 helmet@9 http-errors@2 koa@2 @kubernetes/client-node@2 method-override@3
      morgan@1 pug@3 serve-favicon@2 uuid@11 adapter:ioredis adapter:redis adapter:redis-3 adapter:node-fetch`),
  )
})
