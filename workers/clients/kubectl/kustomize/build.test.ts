import { describe, expect, it } from 'vitest'
import { Laptop } from '../testing/laptop.ts'

const app = `apiVersion: apps/v1
kind: Deployment
metadata: {name: app, labels: {app: app}}
spec:
  replicas: 2
  selector: {matchLabels: {app: app}}
  template:
    metadata: {labels: {app: app}}
    spec:
      containers:
      - name: c
        image: nginx:1.26
        envFrom: [{configMapRef: {name: cfg}}]
`

async function build(files: Readonly<Record<string, string>>, folder = 'kust') {
  return new Laptop(files).run(`kustomize ${folder}`)
}

describe('kubectl kustomize', () => {
  it('adds name prefixes and labels, sets images, and appends the same hash as 1.36.2 to generated objects', async () => {
    const { stdout, stderr } = await build({
      'kust/kustomization.yaml': `namePrefix: k-
commonLabels: {kust: "yes"}
resources: [app.yaml]
images: [{name: nginx, newTag: "9.9"}]
configMapGenerator: [{name: cfg, literals: [a=b]}]
`,
      'kust/app.yaml': app,
    })
    expect(stderr).toBe(
      "# Warning: 'commonLabels' is deprecated. Please use 'labels' instead. Run 'kustomize edit fix' to update your Kustomization automatically.\n",
    )
    expect(stdout).toBe(`apiVersion: v1
data:
  a: b
kind: ConfigMap
metadata:
  labels:
    kust: "yes"
  name: k-cfg-4h2mbtbbt6
---
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app: app
    kust: "yes"
  name: k-app
spec:
  replicas: 2
  selector:
    matchLabels:
      app: app
      kust: "yes"
  template:
    metadata:
      labels:
        app: app
        kust: "yes"
    spec:
      containers:
      - envFrom:
        - configMapRef:
            name: k-cfg-4h2mbtbbt6
        image: nginx:9.9
        name: c
`)
  })

  it('builds an overlay on a base, with patches by name and by target', async () => {
    const { stdout, stderr } = await build(
      {
        'base/kustomization.yaml': 'resources: [app.yaml]\n',
        'base/app.yaml': app,
        'over/kustomization.yaml': `namespace: prod
resources: [../base]
replicas: [{name: app, count: 5}]
patches:
- patch: |-
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: app}
    spec: {template: {spec: {containers: [{name: c, command: [run]}]}}}
- patch: '[{"op": "add", "path": "/spec/minReadySeconds", "value": 3}]'
  target: {kind: Deployment}
`,
      },
      'over',
    )
    expect(stderr).toBe('')
    expect(stdout).toContain('  namespace: prod\n')
    expect(stdout).toContain('  minReadySeconds: 3\n  replicas: 5\n')
    expect(stdout).toContain('      - command:\n        - run\n')
    expect(stdout).toContain('        image: nginx:1.26\n')
  })

  it.each([
    [
      { 'kust/kustomization.yaml': 'resources: [.]\n' },
      "error: accumulating resources: accumulation err='accumulating resources from '.': '/home/user/kust' must resolve to a file': cycle detected: candidate root '/home/user/kust' contains visited root '/home/user/kust'\n",
    ],
    [
      { 'kust/kustomization.yaml': 'helmCharts: [{name: a, version: "1.10"}]\n' },
      'error: trouble configuring builtin HelmChartInflationGenerator with config: `\nname: a\nversion: "1.10"\n`: must specify --enable-helm\n',
    ],
    [
      { 'kust/kustomization.yaml': 'images: [{name: nginx, newTag: 1.26}]\n' },
      'error: invalid Kustomization: json: cannot unmarshal number into Go struct field Image.images.newTag of type string\n',
    ],
    [{ 'kust/kustomization.yaml': 'bogus: 1\n' }, 'error: invalid Kustomization: json: unknown field "bogus"\n'],
    [
      { 'kust/a.yaml': '' },
      "error: unable to find one of 'kustomization.yaml', 'kustomization.yml' or 'Kustomization' in directory '/home/user/kust'\n",
    ],
  ])('refuses %j', async (files, expected) => {
    expect((await build(files as unknown as Record<string, string>)).stderr).toBe(expected)
  })

  it('updates every name reference between objects, in the known reference fields', async () => {
    const { stdout } = await build({
      'kust/kustomization.yaml': `nameSuffix: -x
namespace: prod
resources: [all.yaml]
`,
      'kust/all.yaml': `apiVersion: v1
kind: ServiceAccount
metadata: {name: robot}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: b}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: r}
subjects: [{kind: ServiceAccount, name: robot}, {kind: User, name: other}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: r}
---
apiVersion: v1
kind: Pod
metadata: {name: p}
spec: {serviceAccountName: robot, containers: [{name: c, image: robot}]}
`,
    })
    expect(stdout).toContain('  name: r-x\nsubjects:\n- kind: ServiceAccount\n  name: robot-x\n  namespace: prod\n')
    expect(stdout).toContain('- kind: User\n  name: other\n')
    expect(stdout).toContain('  - image: robot\n    name: c\n  serviceAccountName: robot-x\n')
  })

  it('prepends list items that a patch adds, and identifies ports by number and protocol', async () => {
    const { stdout } = await build({
      'kust/kustomization.yaml': `resources: [svc.yaml, app.yaml]
patches:
- patch: '{apiVersion: v1, kind: Service, metadata: {name: s}, spec: {ports: [{port: 53, protocol: TCP, name: t}]}}'
- patch: |-
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: app}
    spec: {template: {spec: {containers: [{name: side, image: s}, {name: c, $patch: delete}]}}}
`,
      'kust/svc.yaml':
        'apiVersion: v1\nkind: Service\nmetadata: {name: s}\nspec: {ports: [{port: 53, protocol: UDP, name: u}]}\n',
      'kust/app.yaml': app,
    })
    expect(stdout).toContain(
      '  ports:\n  - name: t\n    port: 53\n    protocol: TCP\n  - name: u\n    port: 53\n    protocol: UDP\n',
    )
    expect(stdout).toContain('      containers:\n      - image: s\n        name: side\n')
    expect(stdout).not.toContain('name: c\n')
  })

  it('lets a component modify the resources of the including kustomization', async () => {
    const { stdout, stderr } = await build({
      'kust/kustomization.yaml': 'resources: [app.yaml]\ncomponents: [../debug]\nnamePrefix: p-\n',
      'kust/app.yaml': app,
      'debug/kustomization.yaml': `apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
replicas: [{name: app, count: 1}]
`,
    })
    expect(stderr).toBe('')
    expect(stdout).toContain('  name: p-app\nspec:\n  replicas: 1\n')
  })

  it('reports the chain of includes that leads to an error', async () => {
    const { stderr } = await build({
      'kust/kustomization.yaml': 'resources: [../base]\n',
      'base/kustomization.yaml': 'resources: [../app.yaml]\n',
      'app.yaml': app,
    })
    expect(stderr).toBe(
      "error: accumulating resources: accumulation err='accumulating resources from '../base': '/home/user/base' must resolve to a file': recursed accumulation of path '/home/user/base': accumulating resources: accumulation err='accumulating resources from '../app.yaml': security; file '/home/user/app.yaml' is not in or below '/home/user/base'': must build at directory: '/home/user/app.yaml': file is not directory\n",
    )
  })

  it('lets a JSON patch add to missing annotations, and never replaces a whole object', async () => {
    const { stdout, stderr } = await build({
      'kust/kustomization.yaml': `resources: [a.yaml]
patches:
- target: {kind: ConfigMap}
  patch: '[{"op": "add", "path": "/metadata/annotations/a~1b", "value": "x"}]'
- patch: '{apiVersion: v1, kind: ConfigMap, metadata: {name: a}, $patch: replace}'
`,
      'kust/a.yaml': 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata: {k: v}\n',
    })
    expect(stderr).toBe('')
    expect(stdout).toBe(
      'apiVersion: v1\ndata:\n  k: v\nkind: ConfigMap\nmetadata:\n  annotations:\n    a/b: x\n  name: a\n',
    )
  })

  it("reports a generator's file errors before checking for duplicate keys", async () => {
    const generator = (sources: string) =>
      build({
        'kust/kustomization.yaml': `configMapGenerator: [{name: a, ${sources}}]\n`,
        'kust/f': 'x',
        'kust/e': '=x\nk=1\n',
      })
    expect((await generator('literals: [a=1, a=2], files: ["=f"]')).stderr).toBe(
      'error: loading KV pairs: file sources: [=f]: missing key name for file path "f" in source "=f"\n',
    )
    expect((await generator('files: ["a=b=f"]')).stderr).toContain(`source "a=b=f" key name or file path contains '='`)
    expect((await generator('envs: [e]')).stdout).toContain('data:\n  k: "1"\n')
  })

  it('shares a label written to several fields, so that a later layer changes it everywhere', async () => {
    const files = {
      'base/kustomization.yaml': 'resources: [app.yaml]\nlabels: [{pairs: {team: a}, includeSelectors: true}]\n',
      'base/app.yaml': app,
    }
    const layer = (text: string) => build({ ...files, 'kust/kustomization.yaml': `resources: [../base]\n${text}\n` })
    const times = ({ stdout }: { stdout: string }) => stdout.match(/team: b/g)?.length
    expect(times(await layer('labels: [{pairs: {team: b}}]'))).toBe(3)
    const merge =
      "patches: [{patch: '{apiVersion: apps/v1, kind: Deployment, metadata: {name: app, labels: {team: b}}}'}]"
    expect(times(await layer(merge))).toBe(3)
    const operations = '[{"op": "replace", "path": "/metadata/labels/team", "value": "b"}]'
    expect(times(await layer(`patches: [{target: {kind: Deployment}, patch: '${operations}'}]`))).toBe(1)
  })

  it("changes a shared label in a StatefulSet's claims too, except those that the patch sets", async () => {
    const layer = (claims: string) =>
      build({
        'base/kustomization.yaml': 'resources: [set.yaml]\nlabels: [{pairs: {team: a}, includeSelectors: true}]\n',
        'base/set.yaml': `apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec: {volumeClaimTemplates: [{metadata: {name: data}}]}
`,
        'kust/kustomization.yaml': `resources: [../base]
patches: [{patch: '{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db, labels: {team: b}}${claims}}'}]
`,
      })
    const claim = (team: string) => `  volumeClaimTemplates:\n  - metadata:\n      labels:\n        team: ${team}\n`
    expect((await layer('')).stdout).toContain(claim('b'))
    const own = ', spec: {volumeClaimTemplates: [{metadata: {name: data, labels: {team: c}}}]}'
    expect((await layer(own)).stdout).toContain(claim('c'))
  })

  it.each([
    ['{kind: ConfigMap}', 'missing metadata.name in object {{ ConfigMap} {{ } map[] map[]}}'],
    ['{apiVersion: v1, metadata: {name: a, labels: {b: c}}}', 'missing kind in object {{v1 } {{a } map[b:c] map[]}}'],
    ['just words', 'missing Resource metadata'],
  ])('requires a kind and a name on every object: %s', async (object, reason) => {
    const { stderr } = await build({ 'kust/kustomization.yaml': 'resources: [a.yaml]\n', 'kust/a.yaml': object })
    expect(stderr).toContain(`accumulation err='accumulating resources from 'a.yaml': ${reason}': must build at`)
  })

  it('parses y, no and on in manifests as strings, and dates as timestamps, unlike kubectl itself', async () => {
    const { stdout } = await build({
      'kust/kustomization.yaml': 'resources: [all.yaml]\n',
      'kust/all.yaml': `apiVersion: v1
kind: ConfigMap
metadata: {name: y}
data:
  n: no
  b: on
  c: true
  d: 2001-02-03
  e: 2001-2-3 04:05:06.70
  f: 2001-02-31
`,
    })
    expect(stdout).toBe(`apiVersion: v1
data:
  b: "on"
  c: true
  d: "2001-02-03T00:00:00Z"
  e: "2001-02-03T04:05:06.7Z"
  f: 2001-02-31
  "n": "no"
kind: ConfigMap
metadata:
  name: "y"
`)
  })

  it('requires a kind and a name in a patch, even with a target', async () => {
    const patched = (patch: string) =>
      build({
        'kust/kustomization.yaml': `resources: [app.yaml]\npatches: [{target: {kind: Deployment}, patch: "${patch}"}]\n`,
        'kust/app.yaml': app,
      })
    expect((await patched('{spec: {replicas: 7}}')).stderr).toContain('unable to parse SM or JSON patch from [patch: ')
    expect((await patched('{kind: Any, metadata: {name: any}, spec: {replicas: 7}}')).stdout).toContain('replicas: 7')
  })

  it("updates a RoleBinding's service account only if the reference can match it", async () => {
    const binding = `apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: b, namespace: prod}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: r}
subjects: [{kind: ServiceAccount, name: robot}]
`
    const account = 'apiVersion: v1\nkind: ServiceAccount\nmetadata: {name: robot}\n'
    const files = { 'kust/kustomization.yaml': 'resources: [all.yaml]\nnamePrefix: p-\n' }
    expect((await build({ ...files, 'kust/all.yaml': `${binding}---\n${account}` })).stdout).toContain(
      '  name: robot\n',
    )
    expect((await build({ ...files, 'kust/all.yaml': `${account}---\n${account}` })).stderr).toContain(
      "accumulation err='accumulating resources from 'all.yaml': may not add resource with an already registered id",
    )
  })
})

it('leads with its limit when bases are nested too deeply', async () => {
  const levels = Array.from({ length: 22 }, (_, level) => [
    `l${level}/kustomization.yaml`,
    `resources: [../l${level + 1}]`,
  ])
  const { stderr } = await build(Object.fromEntries(levels), 'l0')
  expect(stderr).toMatch(
    /^error: kustomizations are nested too deeply: the limit is 20 levels, and \S+\/l21 is below that\n$/,
  )
})
