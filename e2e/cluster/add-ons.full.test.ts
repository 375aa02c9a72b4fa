// The Gateway API and CSI examples, against one cluster. Expected conditions and calls follow the two specifications.
import { readFileSync } from 'node:fs'
import { afterAll, beforeAll, expect, it, vi } from 'vitest'
import { parseAllDocuments } from 'yaml'
import { createCluster } from '../../cli/node-sdk.ts'
import { gatewayApiCrds } from '../../workers/addons/internet/crds/gateway-api.ts'

vi.setConfig({ testTimeout: 180_000, hookTimeout: 120_000 })

const example = (name: string): string =>
  readFileSync(new URL(`../../public/manifests/${name}`, import.meta.url), 'utf8')

let cluster: Awaited<ReturnType<typeof createCluster>>

beforeAll(async () => {
  cluster = await createCluster({ nodes: 2 })
  for (const file of ['csi-driver.yaml', 'gateway-1.yaml', 'gateway-2.yaml']) {
    await cluster.apply(example(file))
    await cluster.advance('20s')
  }
})
afterAll(() => cluster.close())

async function run(line: string): Promise<string> {
  const { stdout, stderr } = await cluster.exec(line, { timeout: '10m' })
  return stdout + stderr
}

async function applyGatewayObject(kind: string, id: string, spec: string): Promise<void> {
  const [namespace, name] = id.split('/')
  const version = kind === 'ReferenceGrant' ? 'v1beta1' : 'v1'
  await cluster.apply(
    `apiVersion: gateway.networking.k8s.io/${version}\nkind: ${kind}\nmetadata: {name: ${name}, namespace: ${namespace}}\nspec: ${spec}`,
  )
  await cluster.advance('1s')
}

const curl = (host: string, path = '', more = ''): Promise<string> =>
  run(`curl -si ${more} -H 'Host: ${host}' 'worker-1:30081${path}'`)
const reasons = (route: string): Promise<string> =>
  run(`kubectl get httproute ${route} -o jsonpath='{.status.parents[0].conditions[*].reason}'`)

it('has the served Gateway API schemas in the example', () => {
  type Definition = { kind: string; metadata: { name: string }; spec: { versions: unknown[] } }
  const schemas = (text: string): Record<string, unknown> => {
    const definitions = parseAllDocuments(text).map((document) => document.toJS() as Definition)
    return Object.fromEntries(
      definitions
        .filter(({ kind }) => kind === 'CustomResourceDefinition')
        .map(({ metadata, spec }) => [metadata.name, spec.versions[0]]),
    )
  }
  const inExample = schemas(example('gateway-1.yaml'))
  expect(Object.keys(inExample)).toHaveLength(4)
  expect(schemas(gatewayApiCrds('1.4.1'))).toMatchObject(inExample)
})

it('builds the CRDs from a remote kustomization', async () => {
  const url = 'https://github.com/nginx/nginx-gateway-fabric/config/crd/gateway-api/standard?ref=v2.3.0'
  expect(await run(`kubectl kustomize '${url}' | grep -c '^kind: CustomResourceDefinition'; ls /tmp`)).toBe('6\n')
})

it('routes by host, header and weight', async () => {
  expect(await run('kubectl get gateway shop --no-headers')).toMatch(/^shop +nginx +10\.\S+ +True/)
  expect(await curl('other.example')).toMatch(/^HTTP\/1.1 404/)
  expect(await curl('shop.example', '/', "-H 'x-canary: yes'")).toContain('Version: 2.0.0')
  const canaries = Number(
    await run("for i in $(seq 60); do curl -s -H 'Host: shop.example' worker-1:30081; done | grep -c 2.0.0"),
  )
  expect(canaries).toBeGreaterThan(3)
  expect(canaries).toBeLessThan(24)
})

it('prefers the most specific path, matches whole segments and applies filters', async () => {
  await applyGatewayObject(
    'HTTPRoute',
    'default/paths',
    `{parentRefs: [{name: shop}], hostnames: ['*.test'], rules: [
      {backendRefs: [{name: stable, port: 8080}]},
      {matches: [{path: {value: /app}}], backendRefs: [{name: canary, port: 8080}],
       filters: [{type: ResponseHeaderModifier, responseHeaderModifier: {set: [{name: X-Rule, value: app}]}}]},
      {matches: [{path: {value: /old}}],
       filters: [{type: RequestRedirect, requestRedirect: {scheme: https, statusCode: 301, path: {type: ReplacePrefixMatch, replacePrefixMatch: /new}}}]}]}`,
  )
  expect(await curl('a.test', '/app/x')).toMatch(/x-rule: app.*Version: 2\.0\.0/is)
  expect(await curl('a.test', '/apple')).toContain('Version: 1.0.0')
  expect(await curl('a.b.test', '/old/page?q=1')).toMatch(
    /^HTTP\/1.1 301.*location: https:\/\/a\.b\.test\/new\/page\?q=1/is,
  )
})

it('reports why a route is not served, and needs a grant across namespaces', async () => {
  await run('kubectl create namespace team')
  const spec = (parent: string): string =>
    `{parentRefs: [{name: shop, namespace: default${parent}}], hostnames: [team.example], rules: [{backendRefs: [{name: stable, namespace: default, port: 8080}]}]}`
  await applyGatewayObject('HTTPRoute', 'team/r', spec(', sectionName: nope'))
  expect(await reasons('r -n team')).toBe('NoMatchingParent RefNotPermitted')
  await applyGatewayObject('HTTPRoute', 'team/r', spec(''))
  expect(await reasons('r -n team')).toBe('NotAllowedByListeners RefNotPermitted')
  await run(
    `kubectl patch gateway shop --type json -p '[{"op":"replace","path":"/spec/listeners/0/allowedRoutes/namespaces/from","value":"All"}]'; sleep 1`,
  )
  expect(await curl('team.example')).toMatch(/^HTTP\/1.1 500/)
  await applyGatewayObject(
    'ReferenceGrant',
    'default/g',
    "{from: [{group: gateway.networking.k8s.io, kind: HTTPRoute, namespace: team}], to: [{group: '', kind: Service}]}",
  )
  expect(await reasons('r -n team')).toBe('Accepted ResolvedRefs')
  expect(await curl('team.example')).toContain('Version: 1.0.0')
})

it('terminates TLS with the certificate of a Secret', async () => {
  const listener = {
    name: 'https',
    port: 443,
    protocol: 'HTTPS',
    hostname: 'shop.example',
    tls: { certificateRefs: [{ name: 'shop-tls' }] },
  }
  await run(
    `kubectl patch gateway shop --type json -p '${JSON.stringify([{ op: 'add', path: '/spec/listeners/-', value: listener }])}'; sleep 1`,
  )
  expect(await run("kubectl get gateway shop -o jsonpath='{.status.listeners[1].conditions[2].reason}'")).toBe(
    'InvalidCertificateRef',
  )
  await run('openssl req -x509 -nodes -newkey rsa:2048 -keyout tls.key -out tls.crt -subj /CN=shop.example')
  await run('kubectl create secret tls shop-tls --cert tls.crt --key tls.key; sleep 3')
  const port = await run("kubectl get service shop-nginx -o jsonpath='{.spec.ports[?(@.port==443)].nodePort}'")
  const url = `--resolve shop.example:${port}:192.168.1.101 https://shop.example:${port}`
  expect(await run(`curl -sS ${url}`)).toContain('SSL certificate problem')
  expect(await run(`curl -sS --cacert tls.crt ${url}`)).toContain('Hello, world!')
})

it('provisions, expands, moves and deletes a CSI volume', async () => {
  const calls = (selector: string): Promise<string> =>
    run(
      `kubectl logs -n csi-example -l app=${selector} -c plugin --tail 100 | sort | grep -o '[A-Za-z]*Volume ' | tr -d '\\n'`,
    )
  const size = (): Promise<string> => run("kubectl exec deploy/notes -- df -h /data | awk 'NR == 2 { print $2 }'")
  expect(await size()).toBe('1.0G\n')
  await run(`kubectl patch pvc notes -p '{"spec":{"resources":{"requests":{"storage":"2Gi"}}}}'; sleep 35`)
  expect(await size()).toBe('2.0G\n')
  expect(await run('kubectl get pvc notes -o jsonpath={.status.capacity.storage}')).toBe('2Gi')
  await run(
    "kubectl cordon $(kubectl get pods -l app=notes -o jsonpath='{.items[0].spec.nodeName}'); kubectl delete pod -l app=notes; sleep 15",
  )
  expect(await run('kubectl exec deploy/notes -- cat /data/pods')).toMatch(/^notes-\S+\nnotes-\S+\n$/)
  await run('kubectl delete deployment notes; kubectl delete pvc notes; sleep 10')
  expect(await run('kubectl get pv,volumeattachments')).toBe('No resources found\n')
  const attachment = 'ControllerPublishVolume ControllerUnpublishVolume '
  expect(await calls('csi-controller')).toBe(
    `CreateVolume ${attachment.replace(' ', ' ControllerExpandVolume ')}${attachment}DeleteVolume `,
  )
  const [mount, unmount] = ['NodeStageVolume NodePublishVolume ', 'NodeUnpublishVolume NodeUnstageVolume ']
  expect(await calls('csi-node')).toBe(`${mount}NodeExpandVolume ${unmount}${mount}${unmount}`)
})
