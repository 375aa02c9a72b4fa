// Resolves a chart reference: a path, `repo/name`, a URL, or a name with --repo.

import { notSupported } from '#workers/apimachinery/not-supported.ts'
import { retirementOf } from '#workers/apimachinery/retired-software.ts'
import { sha256 } from '#workers/lib/hash.ts'
import { equivalentAnnotation, ociMirror } from '#workers/protocols/helm.ts'
import { passNotice } from '#workers/simulation/notices.ts'
import { unpackChart } from '../chart/archive.ts'
import { type Chart, chartOf } from '../chart/chart.ts'
import { readChartFiles } from '../chart/directory.ts'
import { parseConstraint, satisfies } from '../chart/semver.ts'
import type { Context } from '../command.ts'
import { fail, wrap } from '../errors.ts'
import { fetchUrl } from './fetch-url.ts'
import { cachedIndex, fetchIndex, type Index, readRepositories } from './repositories.ts'

export type ChartSource = { readonly reference: string; readonly version: string; readonly repositoryUrl: string }

/** The oldest major version in the real repository, for the charts whose application's version is always below it. */
const firstMajors = new Map([
  ['ingress-nginx', 2],
  ['metrics-server', 3],
])

export function sourceOf({ flags }: Context, reference: string): ChartSource {
  return {
    reference,
    version: flags.string('version') || (flags.bool('devel') ? '>0.0.0-0' : ''),
    repositoryUrl: flags.string('repo'),
  }
}

export async function loadChart(context: Context, reference: string): Promise<Chart> {
  const { fs } = context.host
  const source = sourceOf(context, reference)
  if (source.repositoryUrl === '') {
    if (fs.tryStat(reference)) return chartOf(readChartFiles(fs, reference))
    if (/^[./]/.test(reference)) fail(`path "${reference}" not found`)
  }
  return (await downloadChart(context, source)).chart
}

export async function downloadChart(
  context: Context,
  source: ChartSource,
): Promise<{ readonly chart: Chart; readonly archive: string }> {
  const url = await urlOf(context, source)
  const archive = await fetchUrl(context.host, url)
  // An equivalent chart runs the official images, so its pods do not show where it came from.
  const retired = retirementOf(url)
  if (retired) {
    context.host.trace.reportCause({ type: 'retired-software', subject: url })
    passNotice(
      context.host,
      `the real chart fails to pull its images, which ${retired.name} moved to ${retired.archive} in ${retired.since}.`,
    )
  }
  const chart = chartOf(unpackChart(archive, source.reference))
  if (source.reference.startsWith('oci://'))
    context.err(
      `Pulled: ${source.reference.slice('oci://'.length).replace(/:[^/]*$/, '')}:${chart.metadata.version}\nDigest: sha256:${sha256(archive)}\n`,
    )
  return { chart, archive }
}

async function urlOf(context: Context, { reference, version, repositoryUrl }: ChartSource): Promise<string> {
  if (/^https?:\/\//.test(reference)) return reference
  const [, registry, ociName = '', tag = version] = /^oci:\/\/(.+)\/([^/:]+)(?::([^/]+))?$/.exec(reference) ?? []
  if (registry !== undefined) {
    const url = `https://${ociMirror}/${registry}`
    const index = await wrap(`${registry}/${ociName}`, () => fetchIndex(context, { name: '', url }))
    checkSimulated(index, registry, ociName)
    return find(context, index, url, ociName, tag) ?? fail(`${registry}/${ociName}${tag && `:${tag}`}: not found`)
  }
  if (repositoryUrl !== '') {
    const index = await fetchIndex(context, { name: '', url: repositoryUrl })
    checkSimulated(index, repositoryUrl, reference)
    return (
      find(context, index, repositoryUrl, reference, version) ??
      fail(`chart "${reference}"${version && ` version "${version}"`} not found in ${repositoryUrl} repository`)
    )
  }
  const [, name, chart = ''] = /^([^/]*)\/(.*)$/.exec(reference) ?? []
  if (name === undefined) fail(`non-absolute URLs should be in form of repo_name/path_to_chart, got: ${reference}`)
  const repository = readRepositories(context).find((one) => one.name === name) ?? fail(`repo ${name} not found`)
  const index = await cachedIndex(context, repository)
  checkSimulated(index, name, chart)
  return (
    find(context, index, repository.url, chart, version) ??
    fail(
      `chart "${chart}" matching ${version} not found in ${name} index. (try 'helm repo update'): ${index.has(chart) ? `no chart version found for ${chart}-${version}` : 'no chart name found'}`,
    )
  )
}

/** The simulated copy of a public repository has few of its charts, so Helm's advice to update it would mislead. */
function checkSimulated(index: Index, repository: string, chart: string): void {
  const isCopy = [...index.values()].some(([newest]) => newest?.annotations?.[equivalentAnnotation])
  if (!isCopy || index.has(chart)) return
  fail(
    notSupported(
      `chart "${chart}" of ${repository}`,
      `This copy of the repository has only: ${[...index.keys()].join(', ')}. To install another chart, download its archive and drop it on the page.`,
    ),
  )
}

function find({ host }: Context, index: Index, base: string, name: string, constraint: string): string | undefined {
  if (constraint !== '' && !parseConstraint(constraint)) fail(`improper constraint: ${constraint}`)
  const versions = index.get(name) ?? []
  const [newest] = versions
  const listed = versions.find(({ version }) => satisfies(version, constraint || '*'))?.urls?.[0]
  // An equivalent chart lists few versions, but is served under every one up to its newest major version.
  const [, named, major] =
    /^[~^v]?((\d+)\.\d+\.\d+)$/.exec(constraint.replace(/\.[x*]/g, '.0').replace(/^([~^v]?\d+\.\d+)$/, '$1.0')) ?? []
  const isServed =
    newest?.annotations?.[equivalentAnnotation] &&
    Number(major) >= (firstMajors.get(name) ?? 0) &&
    Number(major) <= Number.parseInt(newest.version, 10)
  if (!listed && isServed) host.trace.reportCause({ type: 'assumed-chart-version', subject: `${name} ${named}` })
  const url = listed ?? (isServed ? `${name}-${named}.tgz` : undefined)
  return url === undefined || url.includes('://') ? url : `${base.replace(/\/+$/, '')}/${url}`
}
