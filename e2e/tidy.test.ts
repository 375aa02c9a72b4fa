// Enforces the rules of docs/contributing/architecture.md: the import layers, no import cycles, and no wall clock or unseeded
// randomness in the simulation.
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { dirname, join, posix } from 'node:path'
import { fileURLToPath } from 'node:url'
import { parseSync } from 'oxc-parser'
import { describe, expect, it } from 'vitest'

const root = dirname(dirname(fileURLToPath(import.meta.url)))
const tops = ['workers', 'src', 'embed', 'cli', 'common', 'guest']

type Import = { readonly to: string; readonly typeOnly: boolean }
type Source = { readonly path: string; readonly code: string; readonly imports: readonly Import[] }

const sources = tops.flatMap((top) => filesUnder(top)).map(read)
const byPath = new Map(sources.map((source) => [source.path, source]))

/** Each directory in these is one program, which imports no other. */
const programs = ['control-plane', 'node', 'runtime', 'cni', 'addons', 'clients']
  .map((parent) => `workers/${parent}`)
  .filter((parent) => existsSync(join(root, parent)))
  .flatMap((parent) => readdirSync(join(root, parent)).map((name) => `${parent}/${name}`))
const shared = [
  'workers/os',
  'workers/lib',
  'workers/well-known',
  'workers/simulation',
  'workers/apimachinery',
  'workers/protocols',
  'workers/apis',
  'workers/client-go',
  'workers/component-base',
]
const contract = 'workers/contract'

/** What each module may import besides itself. A file belongs to the first module that contains it. */
const allowed: Readonly<Record<string, readonly string[]>> = {
  'workers/os/fs': [],
  'workers/os': [...shared, contract],
  'workers/simulation': ['workers/os/fs', 'workers/apimachinery/not-supported.ts'],
  'workers/lib': ['workers/apimachinery', 'common/lesson/decode-bytes.ts'],
  'workers/well-known': ['workers/lib', 'workers/apimachinery', 'workers/protocols/http.ts'],
  'workers/apimachinery': [],
  'workers/protocols': ['workers/apimachinery'],
  'workers/apis': ['workers/lib', 'workers/apimachinery'],
  'workers/component-base': [
    'workers/os/fs',
    'workers/protocols',
    'workers/simulation',
    'workers/lib',
    'workers/apimachinery',
  ],
  'workers/client-go': [
    'workers/component-base',
    'workers/lib',
    'workers/simulation',
    'workers/protocols',
    'workers/apis',
    'workers/apimachinery',
  ],
  'workers/oci': shared,
  'workers/programs': shared,
  'workers/images': [
    ...shared,
    'workers/oci',
    'workers/programs/main.ts',
    'workers/programs/embedded',
    'common/states/bad-releases.ts',
    'common/wording/cell-width.ts',
  ],
  'workers/runtime-client': [...shared, 'workers/oci'],
  'workers/cluster': [
    ...programs,
    'workers/images',
    'workers/programs/main.ts',
    ...shared,
    contract,
    'common/recording',
  ],
  'workers/playground': [
    'workers/oci',
    'common/states',
    'common/wording',
    'workers/cluster',
    'workers/clients/kubectl/resource/manifest-reader.ts',
    'workers/clients/kubectl/apply-manifest.ts',
    'workers/clients/kubectl/completion.ts',
    // Sharing reads what Helm, the registry and the simulated internet have stored, and which images have a model.
    'workers/clients/helm/release/release.ts',
    'workers/clients/helm/release/storage.ts',
    'workers/addons/internet/charts/locations.ts',
    'workers/addons/internet/server.ts',
    'workers/addons/registry/report-pushed-images.ts',
    'workers/images/images.ts',
    ...shared,
    contract,
    'common/recording',
    'common/download/url-policy.ts',
    'common/download/skipped-files.ts',
    ...['command-effect', 'file-list', 'github-files', 'json-field', 'lesson-files', 'shell-quote'].map(
      (name) => `common/lesson/${name}.ts`,
    ),
    'common/lesson/engine/learner-inputs.ts',
  ],
  'workers/lessons': [
    'workers/sdk',
    'workers/playground',
    'workers/cluster',
    ...shared,
    contract,
    'common/lesson',
    'common/recording',
  ],
  'workers/sdk': [
    'common/states',
    'common/wording',
    'workers/playground',
    'workers/clients/kubectl/resource/manifest-reader.ts',
    'workers/cluster',
    ...shared,
    contract,
    'common/recording',
  ],
  [contract]: ['common/wording'],
  'workers/converter-entry.ts': ['common/recording', 'workers/playground', 'workers/lessons', contract],
  'workers/create-api.ts': ['workers/playground', 'workers/lessons', contract],
  'workers/cluster.worker.ts': ['workers/create-api.ts', 'workers/playground', contract, 'workers/settle.worker.ts'],
  'workers/settle.worker.ts': [],
  'workers/editor.worker.ts': [],
  'workers/yaml.worker.ts': [],
  ...Object.fromEntries(programs.map((program) => [program, shared])),
  ...Object.fromEntries(
    ['crictl', 'ctr', 'docker'].map((name) => [
      `workers/clients/${name}`,
      [...shared, 'workers/oci', 'workers/runtime-client'],
    ]),
  ),
  'workers/node/kubelet': [...shared, 'workers/oci'],
  'workers/addons/internet': [...shared, 'common/download/url-policy.ts', 'common/download/skipped-files.ts'],
  'workers/clients/git': [...shared, 'common/download/skipped-files.ts'],
  'workers/addons/registry': [
    ...shared,
    'workers/oci',
    'workers/images/distroless/metadata.ts',
    'workers/images/known-image.ts',
    'workers/images/known-images.ts',
  ],
  'workers/runtime/containerd': [...shared, 'workers/oci', 'workers/images'],
  'workers/control-plane/etcd': shared.filter((module) => module !== 'workers/apis' && module !== 'workers/client-go'),
  'workers/control-plane/kube-apiserver': shared.filter((module) => module !== 'workers/client-go'),
  // The manifest reader and `apply` report their results in the contract's types.
  'workers/clients/kubectl': [...shared, contract],
}

describe('the architecture', () => {
  it('follows the import table', () => {
    const breaches = sources
      .filter(({ path }) => path.startsWith('workers/'))
      .flatMap(({ path, imports }) =>
        imports.filter(({ to }) => isBreach(path, to)).map(({ to }) => `${path} -> ${to}`),
      )
    expect(breaches, 'Move shared code to a lower layer; see "Layers" in docs/contributing/architecture.md').toEqual([])
  })

  it('lets the page import only the types of the cluster contract', () => {
    const breaches = sources
      .filter(({ path }) => path.startsWith('src/') || path.startsWith('embed/'))
      .flatMap(({ path, imports }) =>
        imports
          .filter(({ to, typeOnly }) => to.startsWith('workers/') && !(typeOnly && to.startsWith(`${contract}/`)))
          // The worker's URL, not its code.
          .filter(({ to }) => !(path === 'src/bridge/connect.ts' && to === 'workers/cluster.worker.ts?worker&url'))
          .filter(({ to }) => !(path.endsWith('/monaco.ts') && to.endsWith('.worker.ts?worker&url')))
          .map(({ to }) => `${path} -> ${to}`),
      )
    expect(breaches).toEqual([])
  })

  it('keeps common/ free of the front ends and the simulation', () => {
    // The page shares the seeded RNG, so that a seed draws the same exam in every front end, the zip reader,
    // the edit distance and the cache of texts.
    const lent = [
      'workers/simulation/random.ts',
      'workers/lib/read-zip.ts',
      'workers/lib/edit-distance.ts',
      'workers/simulation/cache-by-text.ts',
    ]
    const isAllowed = (from: string, { to, typeOnly }: Import) =>
      !tops.includes(to.split('/')[0] ?? '') ||
      to.startsWith('common/recording/') ||
      (typeOnly && to.startsWith(`${contract}/`)) ||
      (!lent.includes(from) && to.startsWith(`common/${from.split('/')[1]}/`)) ||
      (from.startsWith('common/drawing/') && to.startsWith('common/wording/')) ||
      (from.startsWith('common/figure/') && to.startsWith('common/lesson/')) ||
      (/^common\/(lesson|recording)\//.test(from) && lent.includes(to))
    const breaches = sources
      .filter(({ path }) => path.startsWith('common/') || lent.includes(path))
      .flatMap(({ path, imports }) =>
        imports.filter((one) => !isAllowed(path, one)).map(({ to }) => `${path} -> ${to}`),
      )
    expect(breaches).toEqual([])
  })

  it('connects guest/ to the simulation only by the types of its system calls and the Redis codec', () => {
    const isAllowed = (from: string, { to, typeOnly }: Import) =>
      from.startsWith('guest/') === to.startsWith('guest/') ||
      !tops.includes(to.split('/')[0] ?? '') ||
      (typeOnly && ['workers/programs/system-calls.ts', 'workers/protocols/mongo-shell.ts'].includes(to)) ||
      to === 'workers/protocols/redis.ts'
    const breaches = sources.flatMap(({ path, imports }) =>
      imports.filter((one) => !isAllowed(path, one)).map(({ to }) => `${path} -> ${to}`),
    )
    expect(breaches).toEqual([])
  })

  it('keeps the page independent of the widget', () => {
    const breaches = sources
      .filter(({ path }) => path.startsWith('src/'))
      .flatMap(({ path, imports }) =>
        imports.filter(({ to }) => to.startsWith('embed/')).map(({ to }) => `${path} -> ${to}`),
      )
    expect(breaches).toEqual([])
  })

  it('keeps features isolated', () => {
    const feature = (path: string) => /^src\/features\/([^/]+)\//.exec(path)?.[1]
    const breaches = sources.flatMap(({ path, imports }) =>
      imports
        .filter(({ to }) => feature(path) && feature(to) && feature(path) !== feature(to))
        .map(({ to }) => `${path} -> ${to}`),
    )
    expect(breaches).toEqual([])
  })

  it('lets features read capabilities, and not the mode', () => {
    const owner = /^src\/(state\/(mode|lessons)\/|features\/lessons\/|app\/lesson-entry\.ts)/
    const readsMode = ({ to, typeOnly }: Import) =>
      to === 'src/state/mode/lesson-modes.ts' ||
      (!typeOnly && to.startsWith('src/state/mode/') && to !== 'src/state/mode/use-can.ts')
    const breaches = sources.filter(({ path, imports }) => !owner.test(path) && imports.some(readsMode))
    expect(
      breaches.map(({ path }) => path),
      'Use useCan(); see "Modes" in docs/contributing/architecture.md',
    ).toEqual([])
  })

  it('lets only the route write the address, the history and the title', () => {
    // The manual and the presenter's window are pages of their own.
    const owner = /^src\/(state\/route\/|manual\/|features\/presenter\/presenter-page)/
    const writes =
      /\bhistory\.(pushState|replaceState|back|forward|go|state)\b|'(popstate|hashchange)'|document\.title =|\blocation\.(assign|replace|(href|search|hash) = )/
    const breaches = sources.filter(
      ({ path, code }) => path.startsWith('src/') && !owner.test(path) && writes.test(code),
    )
    expect(
      breaches.map(({ path }) => path),
      'Use navigate(); see "Places" in docs/contributing/architecture.md',
    ).toEqual([])
  })

  it('keeps Kubernetes out of the design system', () => {
    const breaches = sources
      .filter(({ path }) => path.startsWith('src/ui/'))
      .flatMap(({ path, imports }) =>
        imports
          .filter(({ to }) => to.startsWith('src/') && !to.startsWith('src/ui/'))
          .map(({ to }) => `${path} -> ${to}`),
      )
    expect(breaches).toEqual([])
  })

  it('keeps shapes and colors inside the kit', () => {
    const pictures = /^(src\/features\/(views|diagram\/(scene|still))|common\/drawing\/(flow|path|scene))\//
    // A chart of requests is no part of the notation.
    const drawers = sources.filter(
      ({ path, code }) =>
        pictures.test(path) &&
        !path.endsWith('traffic-chart.tsx') &&
        /<(rect|path|circle|ellipse|line|polygon)\b|\b(fill|stroke)=|#[\da-f]{6}\b/.test(code),
    )
    const sheets = readdirSync(join(root, 'src/features/views'), { recursive: true, encoding: 'utf8' }).filter(
      (path) =>
        path.endsWith('.css') && /#[\da-f]{6}\b/.test(readFileSync(join(root, 'src/features/views', path), 'utf8')),
    )
    expect([...drawers.map(({ path }) => path), ...sheets], 'See common/drawing/README.md').toEqual([])
  })

  // With one such rule, Chromium styles the whole page again whenever the body gains or loses a child, as it does for each menu.
  it('has no style rule for all later siblings', () => {
    const sheets = ['src', 'embed']
      .flatMap((top) =>
        readdirSync(join(root, top), { recursive: true, encoding: 'utf8' }).map((path) => join(top, path)),
      )
      .filter((path) => path.endsWith('.css') && /~\s*\*/.test(readFileSync(join(root, path), 'utf8')))
    expect(sheets).toEqual([])
  })

  it('changes a store only in the module that creates it', () => {
    const breaches = sources.flatMap(({ path, code }) =>
      [...code.matchAll(/(\w*)\s*\.setState\b|\bsetState\b[\w\s,:]*\} = (\w+)/g)]
        .map(([, receiver, destructured]) => receiver ?? destructured)
        // `this` is a React class component.
        .filter((store) => store !== 'this' && !new RegExp(`\\b${store}(: .+)? = create(Store)?[<(]`).test(code))
        .map((store) => `${path}: ${store}.setState`),
    )
    expect(breaches).toEqual([])
  })

  it('uses no wall clock or unseeded randomness in the simulation', () => {
    const banned =
      /\b(Date\.now|new Date\(\)|Math\.random|setTimeout|setInterval|performance\.now|queueMicrotask|crypto(?!\/))\b/
    const breaches = sources.filter(
      ({ path, code }) =>
        /^(workers|common\/(lesson|recording))\//.test(path) &&
        path !== 'workers/cluster.worker.ts' &&
        banned.test(code),
    )
    expect(breaches.map(({ path }) => path)).toEqual([])
  })

  it('lets programs wait only for their host', () => {
    const makesPromises = /\bnew Promise\b/
    const outside = [
      'workers/simulation/',
      'workers/playground/',
      'workers/cluster.worker.ts',
      'workers/settle.worker.ts',
    ]
    const breaches = sources.filter(
      ({ path, code }) =>
        path.startsWith('workers/') && !outside.some((place) => path.startsWith(place)) && makesPromises.test(code),
    )
    expect(breaches.map(({ path }) => path)).toEqual([])
  })

  it('has no import cycles', () => {
    expect(findCycle()).toEqual([])
  })
})

function isBreach(from: string, to: string): boolean {
  if (!tops.includes(to.split('/')[0] ?? '')) return false
  if (to === 'common/recording/kubernetes-version.ts' || to === 'common/recording/local-clusters.ts') return false
  const module = moduleOf(from)
  if (module === undefined) return true
  if (to === module || to.startsWith(`${module}/`)) return false
  return !(allowed[module] ?? []).some((place) => to === place || to.startsWith(`${place}/`))
}

function moduleOf(path: string): string | undefined {
  return Object.keys(allowed).find((module) => path === module || path.startsWith(`${module}/`))
}

/** An import cycle, or nothing. Type-only and lazy imports count too. */
function findCycle(): string[] {
  const done = new Set<string>()
  const visit = (path: string, trail: readonly string[]): string[] => {
    if (trail.includes(path)) return [...trail.slice(trail.indexOf(path)), path]
    if (done.has(path)) return []
    for (const { to } of byPath.get(path)?.imports ?? []) {
      if (!byPath.has(to)) continue
      const cycle = visit(to, [...trail, path])
      if (cycle.length > 0) return cycle
    }
    done.add(path)
    return []
  }
  for (const { path } of sources) {
    const cycle = visit(path, [])
    if (cycle.length > 0) return cycle
  }
  return []
}

function read(path: string): Source {
  const text = readFileSync(join(root, path), 'utf8')
  const { staticImports, staticExports, dynamicImports } = parseSync(path, text).module
  const imports = [
    // `import { type A }` still loads its module.
    ...staticImports.map(
      ({ start, moduleRequest }) => [moduleRequest.value, text.startsWith('import type ', start)] as const,
    ),
    ...staticExports.flatMap(({ entries }) =>
      entries.flatMap(({ moduleRequest, isType }) => (moduleRequest ? [[moduleRequest.value, isType] as const] : [])),
    ),
    // A lazy import is treated like a type-only one.
    ...dynamicImports.map(({ moduleRequest: { start, end } }) => [text.slice(start + 1, end - 1), true] as const),
  ].map(([to, typeOnly]) => ({
    to: to.startsWith('.') ? posix.join(posix.dirname(path), to) : to.replace(/^#/, ''),
    typeOnly,
  }))
  const code = text.replace(/\/\*[\s\S]*?\*\//g, '').replace(/\/\/.*$/gm, '')
  return { path, code, imports }
}

function filesUnder(folder: string): string[] {
  return readdirSync(join(root, folder), { withFileTypes: true }).flatMap((entry) => {
    const path = `${folder}/${entry.name}`
    if (entry.name === 'node_modules' || /^test(ing|data)$|\.test\.tsx?$/.test(entry.name)) return []
    if (entry.isDirectory()) return filesUnder(path)
    return /\.tsx?$/.test(entry.name) ? [path] : []
  })
}
