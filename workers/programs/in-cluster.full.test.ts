// What follows from a program's behavior, and its limits. The tests share one cluster.
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { beforeAll, describe, expect, it } from 'vitest'
import { shellQuote } from '../../common/lesson/shell-quote.ts'
import { TestRun } from '../playground/saved/testing/test-run.ts'
import { installNode, writeFile } from './testing/shell.ts'

let run: TestRun

beforeAll(async () => {
  run = await TestRun.start(2)
  await installNode(run)
}, 180_000)

const server = (handler: string) => `require('http').createServer((request, response) => { ${handler} }).listen(8080)`
const node = (code: string) => ['node', '-e', code]
const withPackages = (packages: string, code: string) => ['sh', '-c', `npm i ${packages} && exec node -e "$0"`, code]
const status = (name: string, field: string) =>
  run.sh(`kubectl get pod ${name} -o jsonpath='{.status.containerStatuses[0].${field}}'`)
const curl = (name: string, path = '') =>
  run.sh(`ssh worker-1 curl -s -m 3 $(kubectl get pod ${name} -o jsonpath='{.status.podIP}'):8080/${path}`)

function start(name: string, command: string[], fields = {}) {
  const spec = { nodeName: 'worker-1', containers: [{ name, image: 'node:22-alpine', command, ...fields }] }
  return run.sh(
    `kubectl run ${name} --image=x --overrides=${shellQuote(JSON.stringify({ spec }))}; kubectl wait --for=condition=Ready pod/${name}; sleep 3`,
  )
}

async function secondsToDelete(name: string) {
  return Number(await run.sh(`began=$(date +%s); kubectl delete pod ${name} >/dev/null; echo $(($(date +%s) - began))`))
}

describe('in a pod', () => {
  it('a rejected promise restarts the container, which loses its variables', async () => {
    const handler = `if (request.url === '/fail') Promise.reject(new Error('no rope')); else response.end('' + ++n)`
    await start('count', node(`let n = 0; ${server(handler)}`))
    expect([await curl('count'), await curl('count')]).toEqual(['1', '2'])
    await curl('count', 'fail')
    expect(await run.sh('sleep 15; kubectl logs count --previous')).toMatch(/^Error: no rope\n {4}at \[eval\]:1:/)
    expect(await curl('count')).toBe('1')
  })

  it('process 1 ignores SIGTERM unless it has a handler or is npm or tini', async () => {
    expect(await secondsToDelete('count')).toBeGreaterThanOrEqual(30)
    await start('polite', node(`const server = ${server('')}; process.on('SIGTERM', () => server.close())`))
    expect(await secondsToDelete('polite')).toBeLessThan(5)
    await start('npm', ['sh', '-c', 'echo "$0" > server.js; echo {} > package.json; exec npm start', server('')])
    expect(await status('npm', 'restartCount')).toBe('0')
    expect(await secondsToDelete('npm')).toBeLessThan(5)
    await start('tini', ['sh', '-c', 'apk add tini && exec /sbin/tini -- node -e "$0"', server('response.end("up")')])
    expect(await curl('tini')).toBe('up')
    expect(await secondsToDelete('tini')).toBeLessThan(5)
  })

  it('an endless loop fails the liveness probe', async () => {
    const livenessProbe = { httpGet: { port: 8080 }, periodSeconds: 2, terminationGracePeriodSeconds: 1 }
    await start('spin', node(server(`while (request.url === '/spin'); response.end('alive')`)), { livenessProbe })
    await curl('spin', 'spin')
    await run.sh('sleep 15')
    expect([await status('spin', 'restartCount'), await curl('spin')]).toEqual(['1', 'alive'])
  })

  it('a leak is OOMKilled, and garbage with cycles is not', async () => {
    const resources = { limits: { memory: '64Mi' } }
    await start('leak', node('const kept = []; setInterval(() => kept.push(Buffer.alloc(4e6)), 1000)'), { resources })
    await start('tidy', node('setInterval(() => { const a = [Buffer.alloc(2e6)]; a.push(a) }, 200)'), { resources })
    await run.sh('sleep 10')
    expect(await status('leak', 'lastState.terminated.reason')).toBe('OOMKilled')
    expect(await status('tidy', 'restartCount')).toBe('0')
    await run.sh('kubectl delete pod leak tidy spin --now')
  })

  it('the work of a request is charged to the container', async () => {
    await start('busy', node(server('for (const end = Date.now() + 2000; Date.now() < end; ); response.end("done")')))
    const usedMs = async () =>
      Number((await run.sh('kubectl exec busy -- head -1 /sys/fs/cgroup/cpu.stat')).slice(11)) / 1000
    const before = await usedMs()
    expect(await curl('busy')).toBe('done')
    expect((await usedMs()) - before).toBeCloseTo(2000, -2)
  })

  it('load drives the autoscaler', async () => {
    const code = server('for (const end = Date.now() + 300; Date.now() < end; ); response.end()')
    const replicas = 'kubectl get deployment load -o jsonpath={.spec.replicas}'
    await run.sh(`minikube addons enable metrics-server
      kubectl create deployment load --image=node:22-alpine -- node -e ${shellQuote(code)}
      kubectl set resources deployment load --requests=cpu=100m; kubectl autoscale deployment load --max=2; sleep 90`)
    expect(await run.sh(replicas)).toBe('1')
    await run.sh(
      `kubectl exec deployment/load -- sh -c 'for n in $(seq 40); do wget -qO- localhost:8080; sleep 1; done'`,
    )
    expect(await run.sh(replicas)).toBe('2')
    await run.sh('kubectl delete deployment,hpa load')
  })

  it('a package that is not bundled gives a stand-in, and one that is not installed an error', async () => {
    await start('shop', withPackages('mongoose@8.1.0', "require('mongoose')"))
    expect(await run.sh('kubectl logs shop')).toMatch(/The package mongoose@8.1.0 is not supported.*\nA stand-in runs/)
    expect(await run.sh(`kubectl exec busy -- node -e "require('express')"`)).toContain("Cannot find module 'express'")
  })

  it("the Kubernetes client has the pod's permissions, and the user's on the laptop", async () => {
    const code = `const k8s = require('@kubernetes/client-node'), config = new k8s.KubeConfig(); config.loadFromDefault()
      config.makeApiClient(k8s.CoreV1Api).listNode().then(({ items }) => items.length, ({ code }) => code).then(console.log)`
    await start('client', withPackages('@kubernetes/client-node', `${code}; ${server('')}`))
    expect(await run.sh('kubectl logs client --tail 1')).toBe('403')
    expect(await run.sh(`npm i -s @kubernetes/client-node; node -e ${shellQuote(code)}; rm -r node_modules`)).toBe('3')
  })

  it('each Redis client waits for the server, and shares its keys', async () => {
    await run.sh('kubectl create service clusterip cache --tcp=6379')
    const clients = {
      'redis@5': `const c = require('redis').createClient({ url: 'redis://:pw@cache' }).on('error', () => {})
        await c.connect(); await c.hSet('h', { a: '배 "1"' }); await c.set('n', 1, { EX: 900 }); console.log(await c.ttl('n')); await c.quit()`,
      'redis@2': `const c = require('redis').createClient(6379, 'cache'); c.auth('pw'); c.hgetall('h', (_, h) => console.log(h)); c.quit()`,
      ioredis: `const c = new (require('ioredis'))({ host: 'cache', password: 'pw' }); console.log(await c.incr('n')); c.disconnect()`,
    }
    await run.sh('kubectl run cache -l app=cache --image=redis -- --requirepass pw')
    const outputs = []
    for (const [name, code] of Object.entries(clients))
      outputs.push(await run.sh(`kubectl exec busy -- ${withPackages(`-s ${name}`, code).map(shellQuote).join(' ')}`))
    expect(outputs).toEqual(['900', `{ a: '배 "1"' }`, '2'])
  })

  // The expected output is that of redis 5.12 and ioredis 6.2 with Redis 8.8.
  it('Redis clients detect an outage, fail according to their options, and reconnect', async () => {
    const read = (file: string) => readFileSync(join(import.meta.dirname, 'testing', file), 'utf8').trim()
    await start('outage', withPackages('-s redis@5 ioredis', read('redis-outage.txt')), {
      env: [{ name: 'URL', value: 'redis://:pw@cache' }],
    })
    await run.sh(
      'sleep 5; kubectl delete pod cache; sleep 30; kubectl run cache -l app=cache --image=redis -- --requirepass pw; sleep 30',
    )
    expect(await run.sh('kubectl logs outage')).toBe(read('redis-outage.expected.txt'))
    const other = await run.sh(
      `kubectl exec outage -- node -e "require('redis').createClient({ pingInterval: 1 }).xAdd()"`,
    )
    expect(other).toMatch(/option pingInterval has no effect.*redis\.xAdd is not s/s)
  })

  it('a persistent connection stays with one pod', async () => {
    await run.sh(`kubectl create deployment who --image=node:22-alpine --replicas=3 -- node -e ${shellQuote(server('response.end(process.env.HOSTNAME)'))}
      kubectl expose deployment who --port=8080; sleep 30`)
    const code = `for (const agent of [undefined, false]) { const seen = new Set(), { get } = await import('http')
      for (let n = 0; n < 30; n++) await new Promise((done) => get('http://who:8080', { agent }, (r) => r.on('data', (name) => seen.add('' + name)).on('end', done)))
      console.log(seen.size) }`
    expect(await run.sh(`kubectl exec busy -- node -e ${shellQuote(code)}`)).toBe('1\n3')
  })

  it('programs keep separate variables and replay when they outnumber the instances', async () => {
    const code = 'let n = +process.argv[1]; setInterval(() => ++n % 10 || process.exit(n), 1 + Math.random() * 50)'
    expect(
      await run.sh(`(for n in $(seq 0 10 90); do (node -e '${code}' $n; echo $?) & done; wait) | sort -n | xargs`),
    ).toBe('10 20 30 40 50 60 70 80 90 100')
    expect((await TestRun.open(await run.api.recording())).replayed).toBe('same')
  })
})

describe('a limit ends or slows a program with a message', () => {
  it.each([
    [
      'a loop in a built-in function',
      "const text = 'a'.repeat(1e7); for (;;) text.indexOf('ab')",
      'counts as an endless loop',
    ],
    ['a regular expression', "/(a+)+b/.test('a'.repeat(99))", 'counts as an endless loop'],
    ['a caught stack overflow', 'const f = () => { try { f() } catch { f() } }; f()', 'counts as an endless loop'],
    ['microtasks', 'const f = () => { Promise.resolve().then(f) }; f()', 'counts as an endless loop'],
    ['deep JSON', "JSON.parse('['.repeat(1e5))", 'stack overflow'],
    ['one allocation', 'new ArrayBuffer(2e9)', 'exceeds the limit of 512 MiB'],
    ['a large file', "require('fs').writeFileSync('large', Buffer.alloc(2e7))", 'exceeds the limit of 16 MiB'],
    ['timers', 'for (;;) setTimeout(() => {}, 1e6)', 'timers and connections exceeds the limit of 10000'],
    ['output', 'for (let n = 0; n < 11000; n++) console.log(n)', 'so some is dropped'],
    ['a real site', "fetch('https://raw.githubusercontent.com/a/b/main/c')", 'programs cannot reach real sites'],
    ['a forged system call', "Array.prototype.toJSON = () => ['write', 1, {}]; console.log(1)", 'Invalid argument'],
    ['a module', "require('child_process').execSync('ls')", 'child_process.execSync is not supported'],
  ])('%s', async (_, code, message) => {
    await writeFile(run, 'limit.js', code)
    expect(await run.sh('timeout 5 node limit.js >/dev/null')).toContain(message)
  })
})

it('fib(35) responds, and a request over a limit fails without affecting others', async () => {
  const fib = 'const f = (n) => n < 2 ? n : f(n - 1) + f(n - 2)'
  await run.sh('sleep 60')
  await start('fib', node(`${fib}; ${server("setImmediate(() => response.end('' + f(+request.url.slice(1))))")}`))
  expect(await curl('fib', '35')).toBe('9227465')
  await run.sh('sleep 60')
  expect(await curl('fib', '45')).toContain('million instructions')
  expect(await curl('fib', '999')).toMatch(/300 nested calls.*Endless recursion looks the same/)
  expect([await curl('fib', '5'), await status('fib', 'restartCount')]).toEqual(['5', '0'])
})

it.each([
  ['caught', "try { require('worker_threads') } catch {}; structuredClone({})", 'Completed'],
  ['caught-api', "try { require('os').constants } catch (error) { console.log(error.message) }", 'Completed'],
  ['logs-api', "(async () => require('os').constants)().catch(console.error)", 'stand-in'],
  ['heap', 'new ArrayBuffer(2e9)', 'stand-in'],
  ['handles', 'for (let n = 0; n < 11000; n++) setTimeout(() => {}, 1)', 'stand-in'],
  ['message', "require('fs').writeFileSync('large', Buffer.alloc(2e7))", 'stand-in'],
  ['bug', "try { require('worker_threads') } catch {}; null.x", 'Error'],
  ['exit', "try { require('worker_threads') } catch {}; process.exit(1)", 'Error'],
  ['no-base-case', 'function f() { f() }; f()', 'Error'],
  ['later-bug', `${server('new Intl.Collator()')}; fetch('http://localhost:8080').then(() => null.x)`, 'Error'],
  ['gives-up', "import('vm').catch((error) => { console.error(error); process.exit(1) })", 'stand-in'],
  ['static-import', "import 'vm'", 'stand-in'],
  ['deep', 'const f = (n) => n && f(n - 1); f(500)', 'stand-in'],
  ['outside', "fetch('https://api.stripe.com')", 'stand-in'],
])('only a gap that ends a program gives a stand-in: %s', async (name, code, state) => {
  await run.sh(`kubectl run ${name} --restart=Never --image=node:22-alpine -- node -e ${shellQuote(code)}; sleep 15`)
  const log = await run.sh(`kubectl logs ${name}`)
  const isReplaced = state === 'stand-in'
  expect(await run.sh(`kubectl get pod ${name}`), log).toContain(isReplaced ? 'Completed' : state)
  expect(log.includes('A stand-in runs'), log).toBe(isReplaced)
})

it.each([
  ['in-probe', server('new Intl.Collator()')],
  ['fetch-first', `fetch('https://example.com/config').then((r) => r.json()).then(() => ${server('response.end()')})`],
  [
    'fetch-file',
    `fetch('https://raw.githubusercontent.com/a/b/main/c').then((r) => r.json()).then(() => ${server('response.end()')})`,
  ],
  [
    'never-listens',
    `setInterval(() => {}, 1e6); try { require('os').constants; ${server('')} } catch (e) { console.error(e) }`,
  ],
])('a server that meets a gap passes its HTTP probe: %s', async (name, code) => {
  await start(name, node(code), { readinessProbe: { httpGet: { port: 8080 } } })
  expect(await run.sh(`kubectl get pod ${name}`), await run.sh(`kubectl logs ${name}`)).toMatch(/1\/1 +Running +0 /)
})

// Release 0.4.0 ran each of these as a stand-in.
describe('a valid program that needs a missing feature keeps running, and reports it', () => {
  it.each([
    ['option', ['node', '--single-threaded', '-e'], '', 'node --single-threaded has no effect'],
    ['zone', ['env', 'TZ=Asia/Seoul', 'node', '-e'], '', 'TZ=Asia/Seoul has no effect'],
    ['global', ['node', '-e'], 'new ReadableStream()', 'ReadableStream is not supported'],
    ['value', ['node', '-e'], "require('os').constants.signals", 'os.constants is not supported'],
    [
      'method',
      ['node', '-e'],
      'Buffer.alloc(8).readBigUint64BE()',
      'Buffer.prototype.readBigUint64BE is not supported',
    ],
    ['import', ['node', '-e'], "import { on } from 'events'; on(process, 'x')", 'events.on is not supported'],
  ])('%s', async (name, command, code, message) => {
    await start(name, [...command, `${code}; ${server('')}`])
    expect(await run.sh(`kubectl logs ${name}`)).toContain(message)
    expect([await status(name, 'ready'), await status(name, 'restartCount')]).toEqual(['true', '0'])
  })
})

it.each([
  ['await Array.fromAsync([])', 'Array.fromAsync is not supported'],
  ['const { json } = Response; json({})', 'Response.json is not supported'],
  [
    `${server('request.socket.address()')}; fetch('http://localhost:8080')`,
    'Socket.prototype.address is not supported',
  ],
  ['[].copy()', 'is not a function'],
  ["Array.fromAsync = () => 'replaced'; console.log(Array.fromAsync().length)", /^8$/],
  // A library's test for a method must still find it missing.
  [
    "const fromAsync = Object.getOwnPropertyDescriptor(Array, 'fromAsync').get; console.log(require('util').deprecate(fromAsync, '')())",
    /undefined$/,
  ],
])('a missing method of Node.js differs from a bug: %s', async (code, output) => {
  await writeFile(run, 'method.js', code)
  expect(await run.sh('timeout 60 node method.js')).toMatch(output)
})

describe('npm', () => {
  it.each([
    ['{"dependencies":{"express":"~4.16.1"}}', 'npm install', /^added express@4\.\d+\.\d+ from the bundled/],
    ['{"dependencies":{"express":"3.x"}}', 'npm install', /Not bundled: express@3\.x/],
    ['{"devDependencies":{"cors":"*"}}', 'npm i --omit=dev; ls node_modules', /^added 0 packages$/],
    ['{"optionalDependencies":{"cors":"*"}}', 'npm i --omit=optional --omit=dev', /^added 0 packages$/],
    ['{}', 'npm ci', /only install with an existing package-lock\.json/],
    ['{}', 'npm i -s cors; npm ci -s; cat package.json', /"cors": "\^2\./],
    ['{}', 'npm start', /Missing script: "start"/],
    ['{,}', 'npm install', /EJSONPARSE/],
    ['{"scripts":{"prego":"echo a","go":"echo"}}', 'npm run -s go -- --b "c  d"', /^a\n--b c {2}d$/],
    ['{"scripts":{"build":"tsc"}}', 'npm i -D typescript; npm run build', /The command tsc is not supported/],
  ])('%s: %s', async (manifest, line, output) => {
    expect(await run.sh(`(cd $(mktemp -d); echo '${manifest}' > package.json; ${line})`)).toMatch(output)
  })
})
