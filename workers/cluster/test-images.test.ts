// The images of Kubernetes' conformance tests, driven as those tests drive them. All tests share one cluster.
import { readFileSync } from 'node:fs'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { createCluster } from '../../cli/node-sdk.ts'

const cluster = await createCluster({ nodes: 1 })
afterAll(() => cluster.close())

async function sh(script: string): Promise<string> {
  const { stdout, stderr } = await cluster.exec(script)
  return stdout + stderr
}
const apply = (object: object) => sh(`kubectl apply -f - <<'END'\n${JSON.stringify(object)}\nEND`)
const inClient = (script: string) => sh(`kubectl exec -i client -- /bin/sh <<'END'\n${script}\nEND`)
const proxy = '/api/v1/namespaces/default'
const imageOf = (name: string) => `registry.k8s.io/e2e-test-images/${name}`

function pod(name: string, container: object, spec: object = {}): object {
  const containers = [{ name: 'container1', image: imageOf('agnhost:2.53'), ...container }]
  return { apiVersion: 'v1', kind: 'Pod', metadata: { name, labels: { app: name } }, spec: { containers, ...spec } }
}

function server(name: string, port: number, container: object, spec: object = {}): object[] {
  const service = { selector: { app: name }, ports: [{ name: 'http', port }] }
  return [pod(name, container, spec), { apiVersion: 'v1', kind: 'Service', metadata: { name }, spec: service }]
}

function tlsServer(name: string, command: string, secretName = 'tls'): object[] {
  const args = [command, '--tls-cert-file=/c/tls.crt', '--tls-private-key-file=/c/tls.key', '-v=4', '--port=8444']
  const readinessProbe = { httpGet: { scheme: 'HTTPS', port: 8444, path: '/readyz' }, periodSeconds: 1 }
  const volumes = [{ name: 'c', secret: { secretName } }]
  return server(name, 8444, { args, readinessProbe, volumeMounts: [{ name: 'c', mountPath: '/c' }] }, { volumes })
}

const once = { restartPolicy: 'Never' }
const env = (values: Record<string, string>) => Object.entries(values).map(([name, value]) => ({ name, value }))
const page = '<a href="/rewriteme">test</a>'
/** Made by the real openssl, and not valid on the simulation's date. */
const realCertificate = readFileSync('workers/lib/x509/testdata/real-service.crt', 'base64')
let caBundle = ''

beforeAll(async () => {
  caBundle = await sh(`
    openssl req -x509 -newkey rsa:2048 -nodes -keyout tls.key -out tls.crt -subj /CN=webhook \\
      -addext subjectAltName=DNS:webhook.default.svc,DNS:converter.default.svc 2>/dev/null
    kubectl create secret tls tls --cert tls.crt --key tls.key >/dev/null
    base64 -w0 tls.crt`)
  const token = { name: 't', projected: { sources: [{ serviceAccountToken: { path: 'token', audience: 'oidc' } }] } }
  const oidc = (audience: string) => ({
    args: ['test-service-account-issuer-discovery', '--token-path=/t/token', `--audience=${audience}`],
    volumeMounts: [{ name: 't', mountPath: '/t' }],
  })
  const secure = [
    '--http-port',
    '9090',
    '--tls-cert-file',
    '/localhost.crt',
    '--tls-private-key-file',
    '/localhost.key',
  ]
  const items = [
    pod('client', {}),
    pod('no-registry', { image: 'invalid.registry.k8s.io/invalid/alpine:3.1' }),
    pod('to-be-attached-pod', { stdin: true }),
    ...tlsServer('webhook', 'webhook'),
    {
      apiVersion: 'v1',
      kind: 'Secret',
      metadata: { name: 'real' },
      data: { 'tls.crt': realCertificate, 'tls.key': '' },
    },
    ...tlsServer('real', 'webhook', 'real'),
    ...tlsServer('converter', 'crd-conversion-webhook'),
    ...server('netexec', 8080, { args: ['netexec'] }),
    ...server('secure', 9090, { args: ['netexec', ...secure] }),
    ...server('porter', 80, { args: ['porter'], env: env({ SERVE_PORT_80: page, SERVE_TLS_PORT_443: 'tls' }) }),
    ...server('json', 80, { args: ['porter', '--json-response'], env: env({ SERVE_PORT_80: 'foo' }) }),
    ...server('nettest', 8080, { args: ['nettest'] }),
    ...server('agnhost-primary', 6379, { args: ['guestbook', '--http-port', '6379'] }),
    ...server('agnhost-replica', 6379, {
      args: ['guestbook', '--replicaof', 'agnhost-primary', '--http-port', '6379'],
    }),
    pod('frontend', { args: ['guestbook', '--backend-port', '6379'] }),
    pod('files', { args: ['test-webserver'] }),
    pod('jessie', { image: imageOf('jessie-dnsutils:1.7'), args: ['sleep', 'infinity'] }),
    pod('nautilus', { image: imageOf('nautilus:1.7') }),
    pod('kitten', { image: imageOf('kitten:1.7') }),
    pod('nginx', { image: imageOf('nginx:1.14-4') }),
    pod('httpd', {
      image: imageOf('httpd:2.4.38-4'),
      readinessProbe: { httpGet: { path: '/index.html', port: 80 }, periodSeconds: 1, failureThreshold: 1 },
    }),
    pod('arguments', { args: ['entrypoint-tester', 'override', 'arguments'] }, once),
    pod('command', { command: ['/agnhost-2'], args: ['entrypoint-tester'] }, once),
    pod('generator', { args: ['logs-generator', '--log-lines-total', '10', '--run-duration', '2s'] }, once),
    pod(
      'nnp',
      { image: imageOf('nonewprivs:1.3'), securityContext: { runAsUser: 1000, allowPrivilegeEscalation: false } },
      once,
    ),
    pod('oidc', oidc('oidc'), { restartPolicy: 'OnFailure', volumes: [token] }),
    pod('other-audience', oidc('other'), { ...once, volumes: [token] }),
  ]
  await apply({ apiVersion: 'v1', kind: 'List', items })
  await cluster.advance('90s')
}, 120_000)

describe('agnhost', () => {
  it('prints what its command line asks for', async () => {
    expect(await sh('for p in client arguments command nnp; do kubectl logs $p; done')).toBe(
      'Paused\n[/agnhost entrypoint-tester override arguments]\n[/agnhost-2 entrypoint-tester]\nEffective uid: 1000\n',
    )
    expect(await sh('kubectl logs generator')).toMatch(/^(I.*\] \d (GET|POST|PUT) \/api\/v1\/\S+ \d{3}\n){10}$/)
  })

  it('reports why it cannot connect', async () => {
    const targets = 'netexec:8080 localhost:81 netexec:81 absent:80'
    expect(
      await inClient(`for t in ${targets}; do /agnhost connect $t --timeout=1s 2>&1 && echo ok; done; true`),
    ).toMatch(/^ok\nREFUSED\nTIMEOUT\nDNS: .*\n$/)
  })

  it('serves HTTP and HTTPS, and logs each request', async () => {
    expect(
      await inClient("curl -g -q -s 'http://netexec:8080/dial?request=hostname&protocol=udp&host=127.0.0.1&port=8081'"),
    ).toBe('{"responses":["netexec"]}')
    expect(await inClient("curl -sk 'https://secure:9090/echo?msg=poststart'")).toBe('poststart')
    expect(await sh('kubectl logs secure')).toContain('GET /echo?msg=poststart')
  })

  it('counts posted messages', async () => {
    await inClient(`wget -O- '--post-data={"Source": "prestop"}' http://nettest:8080/write`)
    expect(JSON.parse(await sh(`kubectl get --raw ${proxy}/services/nettest:http/proxy/read`)).Received).toEqual({
      prestop: 1,
    })
  })

  it('reads from a guestbook replica what was written to the primary', async () => {
    const ask = (query: string) =>
      sh(`kubectl get --raw '${proxy}/pods/frontend/proxy/guestbook?key=messages&${query}'`)
    expect(await ask('cmd=get')).toBe('{"data":""}')
    expect(await ask('cmd=set&value=TestEntry')).toBe('{"message":"Updated"}')
    expect(await ask('cmd=get')).toBe('{"data":"TestEntry"}')
  })

  it("checks a token against its issuer's documents", async () => {
    expect(await sh('kubectl logs oidc')).toContain('OK: Got valid claims from token!')
    expect(await sh("kubectl get pod oidc other-audience -o jsonpath='{..phase}'")).toBe('Succeeded Failed')
  })
})

describe('the proxy subresource', () => {
  const get = (path: string) => sh(`kubectl get --raw ${proxy}/${path}`)

  it('rewrites links, and uses TLS if the name specifies it', async () => {
    expect(await get('pods/porter/proxy/')).toBe(`<a href="${proxy}/pods/porter/proxy/rewriteme">test</a>`)
    expect(await get('pods/https:porter:443/proxy/')).toBe('tls')
    expect(await get('pods/https:porter:80/proxy/')).toContain('ServiceUnavailable')
  })

  it('forwards the method, and redirects a GET without a path', async () => {
    expect(await sh(`kubectl delete --raw ${proxy}/services/json:http/proxy/some/path`)).toBe(
      '{"Method":"DELETE","Body":"foo"}',
    )
    expect(
      await sh(
        `bash -c 'kubectl proxy >/dev/null & sleep 1; curl -si localhost:8001${proxy}/pods/json/proxy; kill $!'`,
      ),
    ).toMatch(/301 Moved Permanently[\s\S]*Location: \S+\/pods\/json\/proxy\/\n/)
    expect(await get('pods/json/proxy')).toBe('{"Method":"GET","Body":"foo"}')
  })

  it('reaches the web servers', async () => {
    await sh("kubectl exec files -- sh -c 'mkdir /results; echo OK > /results/udp@kubernetes.default'")
    expect(await get('pods/files/proxy/results/udp@kubernetes.default')).toBe('OK\n')
    for (const name of ['nautilus', 'kitten'])
      expect(JSON.parse(await get(`pods/${name}/proxy/data.json`))).toEqual({ image: `${name}.jpg` })
    expect(await get('pods/nginx/proxy/')).toContain('Welcome to nginx')
  })
})

it('makes httpd unready when its page is moved', async () => {
  const isReady = "kubectl get pod httpd -o jsonpath='{..ready}'"
  expect(await sh(isReady)).toBe('true')
  await sh("kubectl exec httpd -- /bin/sh -x -c 'mv -v /usr/local/apache2/htdocs/index.html /tmp/ || true'; sleep 3")
  expect(await sh(isReady)).toBe('false')
})

it.each(['client', 'jessie'])('resolves A, SRV and PTR records over UDP and TCP in %s', async (name) => {
  const queries = ['kubernetes.default A', '_http._tcp.netexec SRV', '1.0.96.10.in-addr.arpa. PTR']
  const script = ['+notcp', '+tcp'].flatMap((how) =>
    queries.map((query) => `dig ${how} +noall +answer +search ${query}`),
  )
  expect(await sh(`kubectl exec ${name} -- sh -c '${script.join(';')}; getent hosts ${name}'`)).toMatch(
    /^(.*\sA\s+10\.96\.0\.1\n.*\sSRV\s.* 8080 netexec\..*\n.*\sPTR\s+kubernetes\.default\..*\n){2}10\.244\.\S+ +\w+\n$/,
  )
})

it('resolves a Service with getent, and an ExternalName as a CNAME', async () => {
  await sh('kubectl create service externalname ext --external-name foo.example.com; sleep 1')
  expect(await inClient('dig +short ext.default.svc.cluster.local CNAME; getent hosts kubernetes')).toBe(
    'foo.example.com.\n10.96.0.1       kubernetes.default.svc.cluster.local\n',
  )
})

it.each([
  ['', 3, 15],
  ['+time=2 +tries=1', 1, 2],
  ['+timeout=1 +retry=1', 2, 2],
  ['+time=0 +tries=0', 1, 1],
])('dig %s queries an unresponsive server %i times in %i s', async (options, tries, seconds) => {
  const startMs = cluster.nowMs
  const { stdout, exitCode } = await cluster.exec(
    `kubectl exec client -- dig +short ${options} @10.96.0.99 example.com`,
  )
  const errors = ';; communications error to 10.96.0.99#53: timed out\n'.repeat(tries)
  expect([stdout, exitCode]).toEqual([`${errors};; no servers could be reached\n`, 9])
  expect(Math.floor((cluster.nowMs - startMs) / 1000)).toBe(seconds)
})

it('dig rejects a limit that is not a number', async () => {
  expect(await inClient('dig +tries=many example.com')).toContain("invalid tries 'many': not a valid number")
})

it('tests a port with nc and telnet', async () => {
  expect(await inClient('echo hostName | nc -v -t -w 2 netexec 8080')).toMatch(
    /^HTTP\/1.1 400 Bad Request[\s\S]*open\n$/,
  )
  expect(await inClient("printf 'GET /hostname HTTP/1.0\\n\\n' | telnet netexec 8080")).toMatch(
    /^Connected to netexec\nHTTP\/1.1 200 OK[\s\S]*\nnetexec/,
  )
  expect(await inClient('telnet localhost 81')).toContain(
    "can't connect to remote host (127.0.0.1): Connection refused",
  )
})

it.each([
  ['curlimages/curl', 'curl -s netexec:8080/hostname', /^netexec\n?$/],
  ['fedora', "/bin/sh -c 'echo $((1 + 2))'", /^3\n$/],
  ['redis', 'redis-cli --scan', /'--scan' is not supported/],
  ['curlimages/curl', '-s netexec:8080/hostname', /^netexec\n?$/],
  ['nicolaka/netshoot', "zsh -c 'dig +short +search kubernetes; tcpdump'", /^10\.96\.0\.1\ntcpdump is not supported/],
])('runs %s with the arguments %s', async (image, args, output) => {
  await sh(`kubectl run once --restart Never --image ${image} -- ${args}; sleep 15`)
  expect(await sh('kubectl logs once; kubectl delete pod once >/dev/null')).toMatch(output)
})

it('pulls nothing from a registry named invalid', async () => {
  expect(await sh('kubectl describe pod no-registry')).toContain('lookup invalid.registry.k8s.io: no such host')
})

describe('a webhook', () => {
  const clientConfig = (name: string, path: string) => ({
    caBundle,
    service: { namespace: 'default', name, path, port: 8444 },
  })

  async function register(kind: string, resource: string, paths: string[], settings: object = {}): Promise<void> {
    const webhooks = paths.map((path, index) => ({
      name: `hook${index}.example.com`,
      clientConfig: clientConfig('webhook', path),
      rules: [{ operations: ['*'], apiGroups: ['*'], apiVersions: ['*'], resources: [resource] }],
      sideEffects: 'None',
      admissionReviewVersions: ['v1', 'v1beta1'],
      ...settings,
    }))
    await sh('kubectl delete validatingwebhookconfigurations,mutatingwebhookconfigurations --all')
    await apply({
      apiVersion: 'admissionregistration.k8s.io/v1',
      kind: `${kind}WebhookConfiguration`,
      metadata: { name: 'w' },
      webhooks,
    })
    await cluster.advance('1s')
  }
  const createMap = (data: string) =>
    sh(`kubectl create configmap m --from-literal ${data} --dry-run=server -o jsonpath={.data}`)

  it('denies pods, ConfigMaps and attaching', async () => {
    await register('Validating', 'configmaps', ['/configmaps'])
    expect(await createMap('webhook-e2e-test=webhook-disallow')).toContain(
      'the configmap contains unwanted key and value',
    )
    expect(await createMap('a=b')).toBe('{"a":"b"}')
    await register('Validating', 'pods', ['/pods'])
    expect(await sh('kubectl run webhook-disallow --image nginx -l webhook-e2e-test=webhook-disallow')).toContain(
      'the pod contains unwanted label; the pod contains unwanted container name;',
    )
    expect(await sh('kubectl run hanging --image nginx -l webhook-e2e-test=wait-forever')).toContain(
      'context deadline exceeded',
    )
    await register('Validating', 'pods/attach', ['/pods/attach'])
    expect(await sh('timeout 5 kubectl attach to-be-attached-pod -i -c=container1 </dev/null')).toContain(
      "attaching to pod 'to-be-attached-pod' is not allowed",
    )
  })

  it('is called for exec and eviction', async () => {
    const matchConditions = [{ name: 'rm', expression: "object.kind == 'Eviction' || 'rm -r' in object.command" }]
    await register('Validating', 'pods/exec', ['/always-deny'], { matchConditions })
    expect(await sh('kubectl exec client -- echo ls')).toBe('ls\n')
    expect(await sh("kubectl exec client -- echo 'rm -r'")).toContain('this webhook denies all requests')
    await register('Validating', 'pods/eviction', ['/always-deny'], { matchConditions })
    const eviction = '{"apiVersion":"policy/v1","kind":"Eviction","metadata":{"name":"client"}}'
    expect(await sh(`echo '${eviction}' | kubectl create --raw ${proxy}/pods/client/eviction -f -`)).toContain(
      'this webhook denies all requests',
    )
  })

  it('mutates in order, and defaults apply afterwards', async () => {
    await register('Mutating', 'configmaps', ['/mutating-configmaps', '/mutating-configmaps'])
    expect(await createMap('mutation-start=yes')).toBe(
      '{"mutation-stage-1":"yes","mutation-stage-2":"yes","mutation-start":"yes"}',
    )
    await register('Mutating', 'pods', ['/mutating-pods'])
    expect(
      await sh(
        "kubectl run webhook-to-be-mutated --image nginx --dry-run=server -o jsonpath='{.spec.initContainers[0].terminationMessagePolicy}'",
      ),
    ).toBe('File')
  })

  it('fails closed if it is slow or its certificate is not trusted', async () => {
    await register('Validating', 'configmaps', ['/always-allow-delay-5s'], { timeoutSeconds: 1 })
    expect(await createMap('a=b')).toContain('/always-allow-delay-5s?timeout=1s": context deadline exceeded')
    await register('Validating', 'configmaps', ['/always-allow-delay-5s'])
    expect(await createMap('a=b')).toBe('{"a":"b"}')
    await register('Validating', 'configmaps', [''], {
      clientConfig: { ...clientConfig('webhook', '/configmaps'), caBundle: undefined },
    })
    expect(await createMap('a=b')).toContain('x509: certificate signed by unknown authority')
  })

  it('may have a certificate from outside the simulation', async () => {
    const untrusted = clientConfig('real', '/configmaps')
    await register('Validating', 'configmaps', [''], { clientConfig: untrusted })
    expect(await createMap('a=b')).toContain('x509: certificate signed by unknown authority')
    await register('Validating', 'configmaps', [''], { clientConfig: { ...untrusted, caBundle: realCertificate } })
    expect(await createMap('a=b')).toBe('{"a":"b"}')
  })

  it('converts custom resources between versions', async () => {
    const properties = { host: { type: 'string' } }
    const schema = { openAPIV3Schema: { type: 'object', properties, 'x-kubernetes-preserve-unknown-fields': true } }
    const selectableFields = [{ jsonPath: '.host' }]
    const webhook = { conversionReviewVersions: ['v1'], clientConfig: clientConfig('converter', '/crdconvert') }
    await apply({
      apiVersion: 'apiextensions.k8s.io/v1',
      kind: 'CustomResourceDefinition',
      metadata: { name: 'cats.stable.example.com' },
      spec: {
        group: 'stable.example.com',
        scope: 'Namespaced',
        names: { plural: 'cats', kind: 'Cat' },
        versions: ['v1', 'v2'].map((name) => ({
          name,
          served: true,
          storage: name === 'v1',
          schema,
          selectableFields,
        })),
        conversion: { strategy: 'Webhook', webhook },
      },
    })
    await cluster.advance('2s')
    await apply({ apiVersion: 'stable.example.com/v1', kind: 'Cat', metadata: { name: 'a' }, hostPort: 'localhost:80' })
    await apply({ apiVersion: 'stable.example.com/v2', kind: 'Cat', metadata: { name: 'b' }, host: 'h', port: '81' })
    expect(await sh("kubectl get cats.v1.stable.example.com -o jsonpath='{.items[*].hostPort}'")).toBe(
      'localhost:80 h:81',
    )
    expect(await sh("kubectl get cats.v2.stable.example.com -o jsonpath='{.items[*].port}'")).toBe('80 81')
    const selected = 'cats.v2.stable.example.com --field-selector host=h'
    expect(await sh(`kubectl get ${selected} -o name`)).toBe('cat.stable.example.com/b\n')
    expect(
      await sh(`(timeout 9 kubectl get ${selected} --watch-only --output-watch-events > events &); sleep 1
        for change in a:h:1 a:h:2 a:x:2 a:y:2; do
          kubectl patch cats.v1.stable.example.com \${change%%:*} --type=merge -p '{"hostPort":"'\${change#*:}'"}' >/dev/null
        done
        kubectl delete --raw '/apis/stable.example.com/v2/namespaces/default/cats?fieldSelector=host=h' >/dev/null
        sleep 9; awk 'NR > 1 { print $1, $2 }' events; kubectl get cats -o name`),
    ).toBe('ADDED a\nMODIFIED a\nDELETED a\nDELETED b\ncat.stable.example.com/a\n')
  })
})
