// helm get and status.
import { at, isObject, listAt, stringAt } from '#workers/apimachinery/json-value.ts'
import { alignRows, tableColumns } from '#workers/apimachinery/tab-writer.ts'
import { printYaml } from '#workers/apimachinery/yaml-printer.ts'
import { isApiError, withQuery } from '#workers/client-go/rest-client.ts'
import { flagTable } from '#workers/lib/flags/flag-table.ts'
import type { FlagTable } from '#workers/lib/flags/pflag.ts'
import { toJson } from '../chart/values.ts'
import type { Command, Context } from '../command.ts'
import { outputFlag } from '../flags.ts'
import { Kube } from '../kube/kube.ts'
import { buildTargets, pathOfTarget } from '../kube/objects.ts'
import { printOutput } from '../output.ts'
import { hooksText, printRelease, showTime } from '../release/print.ts'
import { computedValues, type Release } from '../release/release.ts'
import { getRelease } from '../release/storage.ts'

function releaseCommand(
  short: string,
  flags: FlagTable,
  print: (context: Context, release: Release, kube: Kube) => void | Promise<void>,
): Command {
  return {
    short,
    usage: 'RELEASE_NAME',
    argCount: [1, 1],
    flags: { ...flagTable('revision:int'), ...flags },
    async run(context) {
      const kube = await Kube.connect(context)
      await print(context, await getRelease(kube, context.args[0] ?? '', context.flags.int('revision')), kube)
    },
  }
}

function printValues(context: Context, release: Release): void {
  const all = context.flags.bool('all')
  const values = all ? toJson(computedValues(release)) : (release.config ?? null)
  printOutput(context, values, () => `${all ? 'COMPUTED' : 'USER-SUPPLIED'} VALUES:\n${printYaml(values)}`)
}

function printMetadata(context: Context, release: Release): void {
  const { name: chart, version, appVersion = '', annotations, dependencies } = release.chart.metadata
  const { name, labels, namespace, version: revision, info, apply_method: applyMethod } = release
  const deployedAt = showTime(info.last_deployed, '2006-01-02T15:04:05Z07:00')
  const pairs = (map: object = {}): string =>
    Object.entries(map)
      .map(([key, value]) => `${key}=${value}`)
      .sort()
      .join(',')
  const data = {
    name,
    chart,
    version,
    appVersion,
    annotations,
    labels,
    dependencies,
    namespace,
    revision,
    status: info.status,
    deployedAt,
    applyMethod,
  }
  printOutput(context, data, () =>
    [
      `NAME: ${name}\nCHART: ${chart}\nVERSION: ${version}\nAPP_VERSION: ${appVersion}\nANNOTATIONS: ${pairs(annotations)}\nLABELS: ${pairs(labels)}\n`,
      `DEPENDENCIES: ${(dependencies ?? []).map((one) => one.name).join(',')}\nNAMESPACE: ${namespace}\nREVISION: ${revision}\nSTATUS: ${info.status}\n`,
      `DEPLOYED_AT: ${deployedAt}\nAPPLY_METHOD: ${applyMethod === 'ssa' ? 'server' : 'client'}-side apply\n`,
    ].join(''),
  )
}

export const getCommand: Command = {
  short: 'Print what is stored about a release',
  commands: {
    all: releaseCommand('Print everything', {}, (context, release) => printRelease(context, release, { all: true })),
    hooks: releaseCommand('Print the hooks', {}, ({ out }, release) => out(hooksText(release))),
    manifest: releaseCommand('Print the rendered objects', {}, ({ out }, { manifest = '' }) => out(`${manifest}\n`)),
    metadata: releaseCommand('Print the chart, status and labels', outputFlag, printMetadata),
    notes: releaseCommand('Print the notes', {}, ({ out }, { info }) =>
      out(info.notes ? `NOTES:\n${info.notes}\n` : ''),
    ),
    values: releaseCommand(
      'Print the given values, or with --all the computed ones',
      { ...outputFlag, ...flagTable('a|all:bool') },
      printValues,
    ),
  },
}

/** The server's tables of the release's objects and of the pods that they select. */
async function resourceTables(kube: Kube, release: Release): Promise<string> {
  const tables = new Map<string, string[][]>()
  const add = async (title: string, path: string): Promise<void> => {
    const found = await kube
      .request('GET', path, undefined, { accept: 'application/json;as=Table;v=v1;g=meta.k8s.io' })
      .catch((error: unknown) => {
        if (isApiError(error, 'NotFound')) return undefined
        throw error
      })
    const columns = listAt(found, 'columnDefinitions')
    const narrow = (cells: readonly unknown[]): string[] =>
      cells.filter((_, index) => !at(columns, index, 'priority')).map((cell) => String(cell ?? ''))
    for (const row of listAt(found, 'rows')) {
      const header = narrow(columns.map((column) => stringAt(column, 'name').toUpperCase()))
      tables.set(title, [...(tables.get(title) ?? [header]), narrow(listAt(row, 'cells'))])
    }
  }
  for (const target of await buildTargets(kube, release.manifest ?? '', true)) {
    await add(`${target.resource.version}/${target.kind}`, pathOfTarget(target))
    const selector = at(target.object, 'spec', 'selector', 'matchLabels')
    if (!isObject(selector) || !at(target.object, 'spec', 'template')) continue
    const labelSelector = Object.entries(selector)
      .map(([key, value]) => `${key}=${value}`)
      .join(',')
    await add('v1/Pod(related)', withQuery(`/api/v1/namespaces/${target.namespace}/pods`, { labelSelector }))
  }
  return [...tables].map(([title, rows]) => `==> ${title}\n${alignRows(rows, tableColumns)}\n`).join('')
}

export const statusCommand: Command = releaseCommand(
  'Print the state of a release and its objects',
  outputFlag,
  async (context, release, kube) => printRelease(context, release, { resources: await resourceTables(kube, release) }),
)
