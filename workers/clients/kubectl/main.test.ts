import { describe, expect, it } from 'vitest'
import { simulatedMinor, simulatedRelease } from '#common/recording/kubernetes-version.ts'
import clientRecordings from './testdata/client-recordings.json' with { type: 'json' }
import describeRecordings from './testdata/describe-recordings.json' with { type: 'json' }
import serverRecordings from './testdata/server-recordings.json' with { type: 'json' }
import { discoveryResponse } from './testing/discovery.ts'
import { type Handler, Laptop } from './testing/laptop.ts'

type Exchange = {
  readonly method: string
  readonly path: string
  readonly sent?: unknown
  readonly status: number
  readonly body: unknown
  readonly warning?: string
}
type Step = { readonly cmd: string; readonly stdout: string; readonly stderr: string; readonly exit: number }

/** The timestamps and PIDs in log lines differ between runs. */
function plainLog(text: string): string {
  return text.replace(/^([EW])\d{4} [\d:.]+ +\d+ /gm, '$1 ')
}

/** Applies to a recorded output what has changed in kubectl since 1.36.2. */
function updated(recorded: string): string {
  return recorded
    .replace('v1.36.2', (found) => (/Client Version|gitVersion/.test(recorded) ? simulatedRelease : found))
    .replace(/(?<=minor"?: ")36/, String(simulatedMinor))
    .replace(/#(success|failure)=/g, '$1Threshold=')
    .replace(/^(.*)---\n---\n(.*)$/s, '$2---\n$1')
    .replace('Invalid image name', 'invalid image name')
    .replace(/invalid restart policy: \w+/, '$&, valid values are: Always, OnFailure, Never')
    .replace("See 'kubectl run -h' for help and examples\n", '')
}

describe.each(clientRecordings)('kubectl without a server: $name', ({ name, files, steps }) => {
  const env = name === 'config' ? { KUBECONFIG: '/work-dir/config-config' } : {}
  it('matches the output recorded from 1.36.2 exactly', async () => {
    // Role generators use the server's discovery.
    const server: Handler | undefined =
      name === 'generators' ? ({ path }) => ({ status: 200, body: discoveryResponse(path) }) : undefined
    const laptop = new Laptop(files as unknown as Record<string, string>, server, env)
    for (const step of steps) {
      const { stdout, stderr, exit } = await laptop.run(step.cmd)
      expect({ cmd: step.cmd, stdout, stderr: plainLog(stderr), exit }).toEqual({
        ...step,
        stdout: updated(step.stdout),
        stderr: plainLog(updated(step.stderr)),
      })
    }
  })
})

describe.each(serverRecordings)('kubectl with a server: $namespace', ({ namespace, files, steps }) => {
  it('sends the same requests and prints the same output as kubectl 1.36.2', async () => {
    let expected: Exchange[] = []
    const unexpected: string[] = []
    const laptop = new Laptop(files as unknown as Record<string, string>, ({ method, path, body }) => {
      const discovered = discoveryResponse(path)
      if (discovered) return { status: 200, body: discovered }
      const found = expected.findIndex((one) => one.method === method && queryOf(one.path) === queryOf(path))
      const [exchange] = found < 0 ? [] : expected.splice(found, 1)
      if (!exchange) {
        unexpected.push(`${method} ${path}`)
        return { status: 500, body: { message: 'not recorded', reason: 'InternalError', code: 500 } }
      }
      if (exchange.sent !== undefined) expect(JSON.parse(JSON.stringify(body))).toEqual(exchange.sent)
      return {
        status: exchange.status,
        body: exchange.body,
        ...(exchange.warning ? { headers: { warning: exchange.warning } } : {}),
      }
    })
    await laptop.run(`config set-context --current --namespace=${namespace}`)
    for (const step of steps as unknown as readonly (Step & { exchanges: Exchange[] })[]) {
      expected = [...step.exchanges]
      const { stdout, stderr, exit } = await laptop.run(step.cmd)
      const { cmd } = step
      expect({ cmd, stdout, stderr, exit, unexpected }).toEqual({
        cmd,
        stdout: step.stdout,
        stderr: updated(step.stderr),
        exit: step.exit,
        unexpected: [],
      })
    }
  })
})

/** Sorts query parameters and drops the random ones. */
function queryOf(path: string): string {
  const [place, query = ''] = path.split('?')
  const parts = query
    .split('&')
    .filter((part) => part !== '' && !part.startsWith('timeoutSeconds') && !part.startsWith('fieldValidation'))
  return `${place}?${parts
    .map((part) => decodeURIComponent(part.replaceAll('+', ' ')))
    .sort()
    .join('&')}`
}

describe('kubectl describe', () => {
  it.each(describeRecordings)('lays out `$cmd` as kubectl 1.36.2 does', async ({ cmd, object, expected }) => {
    const laptop = new Laptop({}, ({ path }) => ({ status: 200, body: discoveryResponse(path) ?? object }))
    const { stdout, stderr } = await laptop.run(`${cmd} --show-events=false`)
    expect(stderr).toBe('')
    expect(stdout).toBe(updated(expected))
  })

  it("shows a pod's events with their field paths, oldest first, with counts for repeats", async () => {
    const event = (more: object) => ({
      metadata: { name: 'e' },
      type: 'Normal',
      involvedObject: {},
      source: { component: 'kubelet' },
      ...more,
    })
    const items = [
      event({
        reason: 'Started',
        message: 'Container started',
        involvedObject: { fieldPath: 'spec.containers{c}' },
        count: 3,
        firstTimestamp: '2025-12-31T23:59:21Z',
        lastTimestamp: '2025-12-31T23:59:38Z',
      }),
      event({
        reason: 'Scheduled',
        message: 'Successfully assigned default/p to worker-1',
        source: {},
        reportingComponent: 'default-scheduler',
        eventTime: '2025-12-31T23:59:21.000000Z',
        lastTimestamp: null,
      }),
    ]
    const pod = {
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name: 'p', namespace: 'default', uid: 'u' },
      spec: { containers: [] },
    }
    const laptop = new Laptop({}, ({ path }) => ({
      status: 200,
      body: discoveryResponse(path) ?? (path.includes('/events') ? { items } : pod),
    }))
    const { stdout } = await laptop.run('describe pod p')
    expect(stdout.slice(stdout.indexOf('Events:'))).toBe(`Events:
  Type    Reason     Age                From               Message
  ----    ------     ----               ----               -------
  Normal  Scheduled  39s                default-scheduler  Successfully assigned default/p to worker-1
  Normal  Started    22s (x3 over 39s)  kubelet            spec.containers{c}: Container started
`)
  })
})

describe('a watch', () => {
  it('prints a line for every change under one header, as wide as the widest cell so far', async () => {
    const row = (name: string, status: string) => ({
      kind: 'Table',
      columnDefinitions: [
        { name: 'Name', type: 'string', format: 'name' },
        { name: 'Status', type: 'string' },
        { name: 'Age', type: 'string' },
      ],
      rows: [{ cells: [name, status, '1s'], object: { metadata: { name } } }],
    })
    const laptop = new Laptop({}, ({ path }, exchange) => {
      const discovered = discoveryResponse(path)
      if (discovered) return { status: 200, body: discovered }
      if (!path.includes('watch=true'))
        return { status: 200, body: { ...row('web-1', 'Pending'), metadata: { resourceVersion: '7' } } }
      exchange.respond({ status: 200, headers: {}, body: undefined })
      exchange.push({ type: 'MODIFIED', object: { ...row('web-1', 'ContainerCreating'), columnDefinitions: null } })
      exchange.push({ type: 'MODIFIED', object: { ...row('web-1', 'Running'), columnDefinitions: null } })
      exchange.end()
      return undefined
    })
    const { stdout, exit } = await laptop.run('get pods -w')
    expect(exit).toBe(0)
    expect(stdout).toBe(`NAME    STATUS    AGE
web-1   Pending   1s
web-1   ContainerCreating   1s
web-1   Running             1s
`)
    expect(laptop.requests.at(-1)?.path).toBe('/api/v1/namespaces/default/pods?resourceVersion=7&watch=true')
  })
})

describe('discovery', () => {
  it('is fetched once, and cached on disk for six hours', async () => {
    const laptop = new Laptop({}, ({ path }) => ({ status: 200, body: discoveryResponse(path) ?? { items: [] } }))
    await laptop.run('get pods -o name')
    await laptop.run('get pods -o name')
    expect(laptop.requests.map(({ path }) => path.split('?')[0])).toEqual([
      '/api',
      '/apis',
      '/api/v1/namespaces/default/pods',
      '/api/v1/namespaces/default/pods',
    ])
  })

  it('is refreshed before a kind is reported as unknown', async () => {
    const laptop = new Laptop({}, ({ path }) => ({ status: 200, body: discoveryResponse(path) ?? { items: [] } }))
    await laptop.run('get pods -o name')
    expect((await laptop.run('get bogus')).stderr).toBe('error: the server doesn\'t have a resource type "bogus"\n')
    expect(laptop.requests.filter(({ path }) => path.startsWith('/api?')).length).toBe(2)
  })
})

describe('exec', () => {
  const pod = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'p', namespace: 'default' },
    spec: { containers: [{ name: 'c' }] },
    status: { phase: 'Running' },
  }
  it('requests a TTY only if input is a terminal', async () => {
    const laptop = new Laptop({}, ({ path }, exchange) => {
      const discovered = discoveryResponse(path)
      if (discovered) return { status: 200, body: discovered }
      if (!path.includes('/exec')) return { status: 200, body: pod }
      exchange.respond({ status: 200, headers: {}, body: undefined })
      exchange.push({ channel: 'error', text: JSON.stringify({ status: 'Success' }) })
      exchange.end()
      return undefined
    })
    const { stderr } = await laptop.run('exec -it p -- sh')
    expect(stderr).toBe('Unable to use a TTY - input is not a terminal or the right kind of file\n')
    expect(laptop.requests.at(-1)?.path).toMatch(/exec\?command=sh&container=c&stdin=true&stdout=true&stderr=true$/)
  })

  it('exits with the code of the command in the container', async () => {
    const status = {
      status: 'Failure',
      message: 'command terminated with non-zero exit code',
      details: { causes: [{ reason: 'ExitCode', message: '3' }] },
    }
    const laptop = new Laptop({}, ({ path }, exchange) => {
      const discovered = discoveryResponse(path)
      if (discovered) return { status: 200, body: discovered }
      if (!path.includes('/exec')) return { status: 200, body: pod }
      exchange.respond({ status: 200, headers: {}, body: undefined })
      exchange.push({ channel: 'stdout', text: 'out\n' })
      exchange.push({ channel: 'stderr', text: 'err\n' })
      exchange.push({ channel: 'error', text: JSON.stringify(status) })
      exchange.end()
      return undefined
    })
    expect(await laptop.run('exec p -- sh -c "exit 3"')).toEqual({
      stdout: 'out\n',
      stderr: 'err\ncommand terminated with exit code 3\n',
      exit: 3,
    })
    expect(laptop.requests.at(-1)?.path).toBe(
      '/api/v1/namespaces/default/pods/p/exec?command=sh&command=-c&command=exit+3&container=c&stdout=true&stderr=true',
    )
  })
})

it('reads nothing of a file after a syntax error, as kubectl 1.34.3 does', async () => {
  const map = (name: string) => `apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: ${name}\n`
  const text = [map('a'), 'apiVersion: v1\nkind: ConfigMap\n  bad: x\n', map('c')].join('---\n')
  expect(await new Laptop({ 't.yaml': text }).run('label --local -f t.yaml x=y -o name')).toMatchObject({
    stdout: 'configmap/a\n',
    stderr:
      'error: error parsing t.yaml: error converting YAML to JSON: yaml: line 3: mapping values are not allowed in this context\n',
  })
})
