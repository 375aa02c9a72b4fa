// Groups modules into files by when they are needed. Left to itself, the bundler writes one file for each lazy module and
// each set of modules that they share, and a first visit waits for over a hundred round trips. A group must save a first visit
// requests or bytes, or help to keep an export under 900 files, of the 1,000 that some hosts allow.
import { existsSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { type MergedChunks, mergedPageChunks, mergedWorkerChunks } from './merged-chunks.ts'

type ModuleInfo = {
  readonly importers: readonly string[]
  readonly dynamicImporters: readonly string[]
  readonly importedIds: readonly string[]
  readonly code: string | null
  readonly isEntry: boolean
}
type ModuleGraph = { getModuleInfo(id: string): ModuleInfo | null }

type Group = {
  readonly debugName: string
  readonly name: (id: string, graph: ModuleGraph) => string | null
  readonly includeDependenciesRecursively?: boolean
}

/** Whether `entry` imports the module statically, directly or not. */
function isLoadedWith(entry: RegExp, id: string, graph: ModuleGraph, seen = new Set<string>()): boolean {
  if (seen.has(id)) return false
  seen.add(id)
  const { importers = [] } = graph.getModuleInfo(id) ?? {}
  return entry.test(id) || importers.some((importer) => isLoadedWith(entry, importer, graph, seen))
}

/** One file for the modules that all of `entries` load, unless an earlier group has them. */
function oneFile(name: string, ...entries: readonly RegExp[]): Group {
  const belongs = (id: string, graph: ModuleGraph): boolean =>
    !graph.getModuleInfo(id)?.isEntry && entries.every((entry) => isLoadedWith(entry, id, graph))
  return { debugName: name, name: (id, graph) => (belongs(id, graph) ? name : null) }
}

/** It connects the player to the page as soon as it loads, so it shares no file. */
const lessonsEntry = /\/src\/app\/lessons\.ts$/
const lessonScreens = /\/(features\/lessons\/|(board|talk)-workspace|app\/present)/

/** The lazy modules and entries that load this one. */
function loadersOf(id: string, graph: ModuleGraph): string[] {
  const reached = new Set([id])
  for (const module of reached)
    for (const importer of graph.getModuleInfo(module)?.importers ?? []) reached.add(importer)
  return [...reached].filter((module) => {
    const { dynamicImporters = [], isEntry } = graph.getModuleInfo(module) ?? {}
    return isEntry || dynamicImporters.length > 0
  })
}

/**
 * One file for the scripts that `entry` loads, and that nothing but `users` loads. Whatever they import from elsewhere has other
 * loaders too, and so cannot import them back.
 */
function ownParts(name: string, entry: RegExp, users = entry): Group {
  const belongs = (id: string, graph: ModuleGraph): boolean =>
    !lessonsEntry.test(id) &&
    isLoadedWith(entry, id, graph) &&
    loadersOf(id, graph).every((loader) => entry.test(loader) || users.test(loader))
  return {
    debugName: name,
    name: (id, graph) => (belongs(id, graph) ? name : null),
    includeDependenciesRecursively: false,
  }
}

/** One file for each list of modules, with the modules that nothing else imports. */
function merged(chunks: MergedChunks): Group[] {
  return Object.entries(chunks).map(([name, modules]) => {
    const listed = new RegExp(`/(${modules.join('|')})\\.tsx?$`)
    const belongs = (id: string, graph: ModuleGraph, trail: readonly string[] = []): boolean => {
      if (listed.test(id)) return true
      const { importers = [], dynamicImporters = [] } = graph.getModuleInfo(id) ?? {}
      const isPrivate = importers.length > 0 && dynamicImporters.length === 0 && !trail.includes(id)
      return isPrivate && importers.every((importer) => belongs(importer, graph, [...trail, id]))
    }
    return {
      debugName: name,
      name: (id, graph) => (belongs(id, graph) ? name : null),
      includeDependenciesRecursively: false,
    }
  })
}

const anyOf = (directory: string, modules: readonly string[]): RegExp =>
  new RegExp(`/${directory}/(${modules.join('|')})\\.tsx?$`)

/** Every run loads these while its cluster boots. */
const laptop = anyOf('workers', [
  'playground/laptop',
  'playground/saved/reopen-run',
  'playground/saved/run-saver',
  'cluster/explain/report-machines',
  'apis/core/pod/install-spec-checks',
])

/** What the first workload and the first command load. `e2e/page/first-load.spec.ts` fails if a first visit needs more. */
const workload = anyOf('workers', [
  'addons/registry/public-images',
  'apis/flowcontrol/flow-schema/kind',
  'apis/networking/ip-address/kind',
  'apis/storage/csi-node/kind',
  'control-plane/kube-apiserver/admission/node-restriction',
  'control-plane/kube-apiserver/bootstrap/(bootstrap-objects|endpoint-reconciler|own-objects)',
  'control-plane/kube-apiserver/endpoints/(aggregated-discovery|negotiation|read-body)',
  'control-plane/kube-apiserver/registry/service-changes',
  'control-plane/kube-apiserver/storage/list-pages',
  'control-plane/kube-apiserver/subresources/scale',
  'control-plane/kube-controller-manager/controllers/deployment/scaling-plan',
  'control-plane/kube-scheduler/failed-scheduling',
  'node/kubelet/volumes/csi-node',
  'playground/explain/causes/causes',
  'playground/files/home-tree',
  'playground/projection/node-verdicts',
  'playground/traffic/traffic-generator',
  'playground/views/query-view',
  'playground/story/story-player',
  'runtime/containerd/core/image-programs',
])

/** Every view and every lesson's check asks for the problems. Their imports are twelve levels deep, and each would cost a round trip. */
const problems = anyOf('workers/playground/problems', ['find-problems', 'problems-at'])
/** The API server needs these without the problems. */
const expressions = anyOf('workers', ['apis/cel/compile-expression', 'lib/go-regexp'])

/** Directories with many small lazy modules. Each gets one file, because upload forms take no more than 1,000. */
const familyDirectories = [
  'addons/(?:coredns|gateway|ingress-nginx|registry)',
  'addons',
  'apis',
  'clients/(?:docker|etcdctl|kubectl)',
  'cni',
  'control-plane/kube-apiserver/\\w+',
  'control-plane/[\\w-]+',
  'images',
  'lessons',
  'node/[\\w-]+',
  'os/(?:tools/\\w+|admin|net|packages|users)',
  'playground/(?:downloads|views)',
  'runtime/containerd/core',
  'runtime',
]
const family = new RegExp(`/workers/(${familyDirectories.join('|')})/.*\\.ts$`)
/** Too large to share a file, counting their imports, or looked for by a browser test. */
const loadedAlone =
  /\/(job|openapi[\w-]*|kustomize\/target|examples\/examples|printers\/go-template|query-scheduler|tables\/run|mongo\/scripts|addons\/internet\/.+)\.ts$/

/** The family of all lazy modules that load this one. Since its importers are in that family too, no chunks import each other. */
function familyOf(id: string, graph: ModuleGraph): string | null {
  const families = new Set(
    loadersOf(id, graph).map((loader) => (loadedAlone.test(loader) ? undefined : family.exec(loader)?.[1])),
  )
  const [name] = families
  return name !== undefined && families.size === 1 ? name.replaceAll('/', '-') : null
}

const worker = /\/cluster\.worker\.ts$/
const smallModuleLength = 2000

/** One file for the small modules that several others share, and that need only the first load. Most would get a file each. */
function sharedLeaves(id: string, graph: ModuleGraph): string | null {
  const { importers = [], dynamicImporters = [], importedIds = [], code } = graph.getModuleInfo(id) ?? {}
  const directories = new Set(importers.map((importer) => importer.replace(/[^/]*$/, '')))
  const isSmall = /\/workers\/.*\.ts$/.test(id) && (code?.length ?? 0) < smallModuleLength
  const isLeaf = (): boolean => importedIds.every((imported) => isLoadedWith(worker, imported, graph))
  return isSmall && directories.size > 1 && dynamicImporters.length === 0 && isLeaf() ? 'leaves' : null
}

/** The files that nearly every run loads. `first` is the module that starts the simulation. */
const commonGroups = (first: RegExp) => [
  oneFile('first', first),
  oneFile('laptop', laptop),
  oneFile('workload', workload),
  // kubectl loads the types of all lazy kinds together.
  { name: 'lazy-types', test: /types-table\.ts$/ },
]

/** Node.js also spends time on each file, whatever its size. */
export const packageGroups = commonGroups(/\/workers\/sdk\/session\.ts$/)

export const workerGroups = [
  ...commonGroups(worker),
  oneFile('expressions', expressions),
  oneFile('problems', problems),
  { name: familyOf, debugName: 'families', includeDependenciesRecursively: false },
  { name: sharedLeaves, debugName: 'leaves', includeDependenciesRecursively: false },
  ...merged(mergedWorkerChunks),
]

const page = /\/src\/main\.tsx$/

/** Figures with a script and lessons load most of these. */
const scriptParts = anyOf('(common|src|embed)', [
  'bridge/(await-terminal|replay-worker)',
  'download/(http-get|read-limited)',
  'features/terminal/terminal-store',
  'lesson/(command-effect|engine/learner-inputs|engine/step-commands|shell-lines|step-control)',
  'state/input/command-log',
  'state/narration/(is-story-over|name-subjects|resolve-subjects)',
  'state/time/cues',
  'state/views/(picture-frame|touched-subjects)',
  'figure/(control-syntax|script-syntax)',
  'playback/(cue-store|without-file-name)',
])

const smallParts = anyOf('(common|src)', [
  'actions/(direct-action|receipt|table/command-line)',
  'explain/problems/(marked-sentence|show-problems)',
  'features/diagram/aspects/chip-style',
  'features/picture/when-rendered',
  'features/sessions/use-when',
  'features/timeline/fast-forward',
  'features/views/kit/(gauge|overflow|scene-button)',
  'lesson/(nearest-name|step-number|puzzles/puzzle-facts)',
  'state/(local-address|lessons/stored-notes)',
  'ui/token-colours',
])

const loadedWithoutApp = anyOf('(embed|src)', [
  '(frame|playback)/(captions|focused-view|open-clip|perform|sleep|try-it)',
  'figure-editor/editor-page',
  'actions/bar/bar-content',
  'bridge/files/connect-files',
  'explain/(glossary-text|step-caption)',
  'features/views/\\w+/\\w+-view',
  'features/diagram/(calls/call-layer|description/cluster-description|viewport/flow-surface)',
  'bridge/seeker',
  'features/(chaos/chaos-panel|why/why-panel)',
])

const viewsDirectory = fileURLToPath(new URL('../src/features/views', import.meta.url))

export const pageGroups = [
  oneFile('beginning', page, /\/embed\/main\.ts$/),
  oneFile('chart', page, /\/embed\/frame\/run\.tsx$/),
  // Without this, a widget or the figure editor would load all of `app` for the few modules that they share.
  oneFile('captions', page, loadedWithoutApp),

  oneFile(
    'app',
    /\/src\/(app\/app\.tsx|app\/runs\/(dropped|shop)-run\.ts|features\/sessions\/(erase-work|storage\/crash-marker)\.ts|bridge\/typed-ahead\.ts|features\/manifest-editor\/open-drafts\.ts)$/,
  ),
  // A first visit requests these at once. As two dozen small files, they would hold up the worker's on an HTTP/1.1 host.
  oneFile('traffic', anyOf('src', ['features/views/traffic/diagram-traffic', 'bridge/await-playback'])),
  oneFile('caption', anyOf('src/explain', ['caption', 'step-pacing'])),
  oneFile('welcome', /\/tour\/welcome\.tsx$/),
  // Each would get a script and a style sheet, and an export must stay under 900 files.
  oneFile('controls', anyOf('src/ui', ['badge', 'copy-text', 'kbd', 'search-field', 'segmented', 'toggle'])),
  oneFile('view-parts', /\/src\/.*\/(keep-subjects|kit\/card|kit\/wires|lesson-link)\.tsx?$/),
  // The widget's lazy modules would otherwise import these from its entry.
  oneFile(
    'widget-options',
    anyOf('(embed|embed/frame|common/figure|poster)', ['address', 'embed', 'options', 'player', 'protocol']),
  ),
  // Small modules that several lazy features share. They import nothing but the first load, which needs none of them.
  oneFile('script-parts', scriptParts),
  oneFile('small-parts', smallParts),
  // The Korean texts need it too, and must not wait for a file that waits for them.
  oneFile('josa', anyOf('wording/ko', ['josa'])),
  oneFile('scene-parts', /\/workload-view\.tsx$/, /\/service-view\.tsx$/),
  // A player needs the seeker without the time bar.
  oneFile('seeker', anyOf('bridge', ['seeker'])),
  oneFile('time-bar', anyOf('timeline', ['time-bar', 'undo-buttons'])),
  oneFile('run-link', anyOf('src/features', ['share/run-link', 'sessions/storage/read-branches'])),
  // A link to a lesson requests these before the engine.
  oneFile(
    'open-place',
    /\/src\/app\/runs\/(open-place|restore-run|return-to-playground)\.ts$|\/storage\/manage-sessions\.ts$/,
  ),
  oneFile('step-buffer', anyOf('(common|src)', ['state/lessons/step-buffer', 'lesson/puzzles/puzzle-key'])),
  ownParts('lesson-player', lessonsEntry, lessonScreens),
  ownParts('lesson-panel', /\/player\/lesson-panel\.tsx$/, lessonScreens),
  ownParts(
    'player',
    anyOf('embed/(frame|playback)', ['open-clip', 'player-parts', 'widget-console', 'captions']),
    anyOf('embed/(frame|playback)', ['figure-controls', 'try-it']),
  ),
  // A still shares each view's picture, which would otherwise be a file of its own.
  ...readdirSync(viewsDirectory)
    .filter((name) => existsSync(join(viewsDirectory, name, `${name}-view.tsx`)))
    .map((name) => ownParts(`${name}-view`, anyOf(`views/${name}`, [`${name}-view`]), /\/draw-still\.ts$/)),
  ownParts('widget-view', anyOf('embed/(frame|playback)', ['focused-view', 'preload-views'])),
  ...merged(mergedPageChunks),
]
