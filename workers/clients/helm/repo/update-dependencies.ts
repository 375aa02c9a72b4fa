// Downloads the dependencies of a chart directory into its charts/. Like helm/pkg/downloader Manager.
import { goJson } from '#workers/apimachinery/go-json.ts'
import { printYaml } from '#workers/apimachinery/yaml-printer.ts'
import { sha256 } from '#workers/lib/hash.ts'
import { packChart } from '../chart/archive.ts'
import { type Chart, chartOf, type Dependency, parseMetadata } from '../chart/chart.ts'
import { readChartFiles, writeFile } from '../chart/directory.ts'
import { satisfies } from '../chart/semver.ts'
import type { Context } from '../command.ts'
import { fail } from '../errors.ts'
import { downloadChart } from './locate.ts'
import { readRepositories } from './repositories.ts'

/** `isLocked` takes the versions of Chart.lock, if there is one. */
export async function updateDependencies(context: Context, directory: string, isLocked: boolean): Promise<void> {
  const { fs, clock } = context.host
  if (fs.stat(directory).type !== 'directory') fail('only unpacked charts can be updated')
  const declared = chartOf(readChartFiles(fs, directory)).metadata.dependencies ?? []
  if (declared.length === 0) return
  const lock = isLocked ? fs.tryRead(`${directory}/Chart.lock`) : undefined
  const wanted = lock === undefined ? declared : (parseMetadata(lock).dependencies ?? [])
  if (
    lock !== undefined &&
    !declared.every(({ name, version = '*' }) =>
      wanted.some((one) => one.name === name && (one.version === version || satisfies(one.version ?? '', version))),
    )
  )
    fail(
      "the lock file (Chart.lock) is out of sync with the dependencies file (Chart.yaml). Please update the dependencies with 'helm dependency update'",
    )
  context.out(`Saving ${wanted.length} charts\n`)
  const archives = new Map<string, string>()
  const dependencies: Dependency[] = []
  for (const dependency of wanted) {
    const { name, repository = '' } = dependency
    const found = repository === '' ? undefined : await fetchDependency(context, directory, dependency)
    if (!found && !fs.tryStat(`${directory}/charts/${name}`)) fail(`directory ${directory}/charts/${name} not found`)
    const version = found?.chart.metadata.version ?? dependency.version ?? ''
    if (found) archives.set(`${name}-${version}.tgz`, found.archive)
    dependencies.push({ name, repository, version })
  }
  context.out('Deleting outdated charts\n')
  for (const file of fs.tryReaddir(`${directory}/charts`))
    if (file.endsWith('.tgz')) fs.unlink(`${directory}/charts/${file}`)
  for (const [file, archive] of archives) writeFile(fs, `${directory}/charts/${file}`, archive)
  if (lock !== undefined) return
  const digest = `sha256:${sha256(goJson([declared, dependencies]))}`
  fs.writeFile(`${directory}/Chart.lock`, printYaml({ dependencies, digest, generated: clock.timestamp() }))
}

async function fetchDependency(
  context: Context,
  directory: string,
  { name, version = '', repository = '' }: Dependency,
): Promise<{ readonly chart: Chart; readonly archive: string }> {
  if (repository.startsWith('file://')) {
    const path = repository.slice('file://'.length)
    const chart = chartOf(readChartFiles(context.host.fs, path.startsWith('/') ? path : `${directory}/${path}`))
    if (!satisfies(chart.metadata.version, version || '*')) fail(`can't get a valid version for dependency ${name}`)
    return { chart, archive: packChart(name, chart.files) }
  }
  context.out(`Downloading ${name} from repo ${repository}\n`)
  if (repository.startsWith('oci://'))
    return downloadChart(context, { reference: `${repository}/${name}`, version, repositoryUrl: '' })
  const alias = /^(?:@|alias:)(.*)/.exec(repository)?.[1]
  const repositoryUrl =
    alias === undefined
      ? repository
      : (readRepositories(context).find((one) => one.name === alias)?.url ??
        fail(`no repository definition for ${repository}. Please add them via 'helm repo add'`))
  return downloadChart(context, { reference: name, version, repositoryUrl })
}
