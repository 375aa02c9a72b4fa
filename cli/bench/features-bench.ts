// The real time of each feature for one's own application, through each interface, with a small and a large application.
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { chromium } from 'playwright'
import { parseAllDocuments } from 'yaml'
import { programsOf } from './cli-program.ts'
import type { Comparisons } from './cold/cold-bench.ts'
import { demoManifest } from './demo-manifest.ts'
import type { Application, Build, FeatureTimes, Timer } from './feature-times.ts'
import { timeCli, timeSdk } from './features-in-node.ts'
import { pageTimer, widgetTimer } from './features-in-page.ts'
import { launchOptions, serveBuild } from './in-browser.ts'
import { inBothOrders, type Measure, median, noSlowerGoal } from './measure.ts'

type Sized = Application & { readonly workloads: number }

const firstPort = 4163
const interfaces = ['cli', 'sdk', 'page', 'widget'] as const

/** `--only 'features: page'` selects one interface. */
export async function* measureFeatures(
  only: string | undefined,
  { baseline, rounds = 1, manifests }: Comparisons,
): AsyncGenerator<Measure> {
  const wanted = interfaces.filter((name) => only === undefined || `features: ${name}`.startsWith(only))
  if (wanted.length === 0) return
  const directory = mkdtempSync(join(tmpdir(), 'wheelhouse-features-'))
  const texts = manifests.length > 0 ? manifests.map((file) => readFileSync(file, 'utf8')) : [6, 60].map(generated)
  const applications = texts.map((text, at) => applicationOf(text, join(directory, `${at}.yaml`)))
  const builds = await Promise.all(
    programsOf(baseline).map(async (program, at) => ({
      program,
      ...(await serveBuild(join(dirname(program), '../dist'), firstPort + at)),
    })),
  )
  const browser = await chromium.launch(launchOptions())
  const timers = { cli: timeCli, sdk: timeSdk, page: pageTimer(browser), widget: widgetTimer(browser) }
  try {
    for (const name of wanted) yield* measureInterface(`features: ${name}`, timers[name], builds, applications, rounds)
  } finally {
    for (const { stop } of builds) stop()
    await browser.close()
    rmSync(directory, { recursive: true })
  }
}

async function* measureInterface(
  prefix: string,
  timer: Timer,
  builds: readonly Build[],
  applications: readonly Sized[],
  rounds: number,
): AsyncGenerator<Measure> {
  let small: { workloads: number; times: FeatureTimes } | undefined
  for (const application of applications) {
    const { workloads } = application
    const sides = builds.map((build) => ({ build, runs: [] as FeatureTimes[] }))
    // The baseline goes first, because what it saves is opened.
    for (const { build, runs } of inBothOrders(sides.toReversed(), rounds))
      runs.push(await timer(build, application, builds[1]))
    const [times = {}, base = {}] = sides.map(({ runs }) => medians(runs))
    for (const [feature, seconds] of Object.entries(times)) {
      const name = `${prefix}: ${feature}, ${workloads}`
      yield { name, value: seconds, unit: 's', goal: null }
      const [baseSeconds, smallSeconds] = [base[feature], small?.times[feature]]
      if (baseSeconds) yield { name: `${name} / baseline`, value: seconds / baseSeconds, unit: '×', goal: noSlowerGoal }
      if (small && smallSeconds) {
        const goal = Math.round(workloads / small.workloads)
        yield { name: `${name} / ${small.workloads}`, value: seconds / smallSeconds, unit: '×', goal }
      }
    }
    small ??= { workloads, times }
  }
}

function medians(runs: readonly FeatureTimes[]): FeatureTimes {
  const features = Object.keys(runs[0] ?? {})
  return Object.fromEntries(features.map((feature) => [feature, median(runs.flatMap((run) => run[feature] ?? []))]))
}

/** Each service calls two others, so that they form a tree. */
function generated(count: number): string {
  const calls = Array.from({ length: count }, (_, at) => [2 * at + 1, 2 * at + 2].filter((other) => other < count))
  return demoManifest(calls, count)
}

function applicationOf(manifest: string, file: string): Sized {
  writeFileSync(file, manifest)
  const documents = parseAllDocuments(manifest)
  const ofKind = (kind: RegExp) => documents.filter((document) => kind.test(String(document.get('kind'))))
  const services = ofKind(/^Service$/)
  const entrance = services.find((one) => ['LoadBalancer', 'NodePort'].includes(String(one.getIn(['spec', 'type']))))
  const service = (entrance ?? services[0])?.getIn(['metadata', 'name'])
  if (typeof service !== 'string') throw new Error('each of --manifests needs a Service')
  return { manifest, file, service, workloads: ofKind(/^(Deployment|StatefulSet|DaemonSet)$/).length }
}
