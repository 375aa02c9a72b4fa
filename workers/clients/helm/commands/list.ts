// helm list and history.
import { byBytes } from '#workers/apimachinery/json-value.ts'
import { flagTable } from '#workers/lib/flags/flag-table.ts'
import { goRegExp, goRegExpError } from '#workers/lib/go-regexp.ts'
import type { Command } from '../command.ts'
import { fail } from '../errors.ts'
import { outputFlag } from '../flags.ts'
import { layouts } from '../go-time.ts'
import { Kube } from '../kube/kube.ts'
import { printOutput, table } from '../output.ts'
import { showTime } from '../release/print.ts'
import type { Release } from '../release/release.ts'
import { historyOf, listReleases } from '../release/storage.ts'

const states = ['deployed', 'failed', 'pending', 'superseded', 'uninstalled', 'uninstalling']

function chartColumns({ chart: { metadata } }: Release): { chart: string; app_version: string } {
  return { chart: `${metadata.name}-${metadata.version}`, app_version: metadata.appVersion ?? '' }
}

export const listCommand: Command = {
  short: 'List releases',
  flags: {
    ...outputFlag,
    // Unlike Helm 4, this accepts Helm 3's --all, which many exercises use. Releases in every state are listed anyway.
    ...flagTable(
      'a|all:bool A|all-namespaces:bool d|date:bool f|filter m|max:int=256 no-headers:bool offset:int r|reverse:bool l|selector q|short:bool time-format',
    ),
    ...flagTable(states.map((state) => `${state}:bool`).join(' ')),
  },
  async run(context) {
    const { flags } = context
    const filter = goRegExp(flags.string('filter')) ?? fail(goRegExpError(flags.string('filter')) ?? '')
    const kube = await Kube.connect(context)
    const namespace = flags.bool('all-namespaces') ? '' : kube.namespace
    const all = await listReleases(kube, namespace, flags.string('selector'))
    if (flags.bool('all')) {
      context.host.trace.reportCause({ type: 'removed-helm-flag', subject: 'helm list --all' })
      context.err('Warning: only Helm 3 has -a and --all. Helm 4 rejects them, and lists releases in every state.\n')
    }
    const wanted = flags.bool('all') ? [] : states.filter((state) => flags.bool(state))
    const latest =
      wanted.join() === 'superseded'
        ? all
        : [...new Map(all.map((one) => [`${one.namespace}/${one.name}`, one])).values()]
    const releases = latest
      .filter(
        ({ name, info }) =>
          filter.matcher(name).find() && (wanted.length === 0 || wanted.some((state) => info.status.startsWith(state))),
      )
      .sort((a, b) =>
        flags.bool('date')
          ? Date.parse(a.info.last_deployed) - Date.parse(b.info.last_deployed)
          : byBytes(a.name, b.name),
      )
    if (flags.bool('reverse')) releases.reverse()
    const rows = releases
      .slice(flags.int('offset'))
      .slice(0, flags.int('max') || undefined)
      .map((release) => ({
        name: release.name,
        namespace: release.namespace,
        revision: String(release.version),
        updated: showTime(release.info.last_deployed, flags.string('time-format') || layouts.plain),
        status: release.info.status,
        ...chartColumns(release),
      }))
    const names = rows.map(({ name }) => name)
    if (flags.bool('short')) return printOutput(context, names, () => names.map((name) => `${name}\n`).join(''))
    const header = flags.bool('no-headers')
      ? []
      : [['NAME', 'NAMESPACE', 'REVISION', 'UPDATED', 'STATUS', 'CHART', 'APP VERSION']]
    printOutput(context, rows, () => table([...header, ...rows.map((row) => Object.values(row))]))
  },
}

export const historyCommand: Command = {
  short: 'List the revisions of a release',
  usage: 'RELEASE_NAME',
  argCount: [1, 1],
  flags: { ...outputFlag, ...flagTable('max:int=256') },
  async run(context) {
    const history = await historyOf(await Kube.connect(context), context.args[0] ?? '')
    if (history.length === 0) fail('release: not found')
    const rows = history.slice(-context.flags.int('max')).map((release) => ({
      revision: release.version,
      updated: release.info.last_deployed,
      status: release.info.status,
      ...chartColumns(release),
      description: release.info.description,
    }))
    const cells = rows.map((row) =>
      Object.values({ ...row, updated: showTime(row.updated) }).map((cell) => String(cell).replaceAll('\n', ' ')),
    )
    printOutput(context, rows, () =>
      table([['REVISION', 'UPDATED', 'STATUS', 'CHART', 'APP VERSION', 'DESCRIPTION'], ...cells]),
    )
  },
}
