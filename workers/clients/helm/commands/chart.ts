// helm create, show, pull, package and dependency.
import { printYaml } from '#workers/apimachinery/yaml-printer.ts'
import { flagTable } from '#workers/lib/flags/flag-table.ts'
import { absolutePath, basename } from '#workers/os/fs/path.ts'
import { packChart } from '../chart/archive.ts'
import { type Chart, chartOf, crdsOf } from '../chart/chart.ts'
import { missingDependencies } from '../chart/dependencies.ts'
import { readChartFiles, writeFile } from '../chart/directory.ts'
import { scaffold } from '../chart/scaffold.ts'
import { parseVersion, satisfies } from '../chart/semver.ts'
import type { Command, Context } from '../command.ts'
import { fail } from '../errors.ts'
import { chartFlags, unsupported } from '../flags.ts'
import { table } from '../output.ts'
import { downloadChart, loadChart, sourceOf } from '../repo/locate.ts'
import { updateDependencies } from '../repo/update-dependencies.ts'

export const createCommand: Command = {
  short: 'Create a chart directory with example templates',
  usage: 'NAME',
  argCount: [1, 1],
  flags: unsupported('p|starter'),
  run({ args: [path = ''], host: { fs }, out, err }) {
    out(`Creating ${path}\n`)
    const name = basename(path.replace(/\/+$/, ''))
    if (!/^[\w.-]+$/.test(name)) fail('chart name must match the regular expression "^[a-zA-Z0-9._-]+$"')
    if (fs.tryStat(path)?.type === 'file') fail(`file ${path} already exists and is not a directory`)
    for (const [file, text] of Object.entries(scaffold(name))) {
      if (fs.tryStat(`${path}/${file}`))
        err(`WARNING: File "${absolutePath(fs.cwd, `${path}/${file}`)}" already exists. Overwriting.\n`)
      writeFile(fs, `${path}/${file}`, text)
    }
    fs.mkdir(`${path}/charts`, { recursive: true })
  },
}

const parts = {
  chart: ({ metadata }: Chart): string => printYaml(metadata),
  values: ({ files }: Chart): string | undefined => files.get('values.yaml'),
  readme: ({ files }: Chart): string | undefined =>
    [...files].find(([path]) => /^readme(\.md|\.txt)?$/i.test(path))?.[1],
  crds: (chart: Chart): string =>
    crdsOf(chart)
      .map(({ text }) => text.replace(/^---\n/, ''))
      .join('\n---\n'),
}

function showCommandFor(short: string, shown: readonly ((chart: Chart) => string | undefined)[]): Command {
  return {
    short,
    usage: '[CHART]',
    argCount: [1, 1],
    flags: { ...chartFlags, ...unsupported('jsonpath') },
    async run(context) {
      const chart = await loadChart(context, context.args[0] ?? '')
      context.out(
        shown
          .map((part) => part(chart))
          .filter(Boolean)
          .map((text) => `${text}\n`)
          .join('---\n'),
      )
    },
  }
}

export const showCommand: Command = {
  short: 'Print parts of a chart',
  commands: {
    all: showCommandFor('Print all of these', Object.values(parts)),
    chart: showCommandFor('Print Chart.yaml', [parts.chart]),
    crds: showCommandFor('Print the files in crds/', [parts.crds]),
    readme: showCommandFor('Print the README', [parts.readme]),
    values: showCommandFor('Print values.yaml', [parts.values]),
  },
}

export const pullCommand: Command = {
  short: 'Download a chart',
  usage: '[chart URL | repo/chartname] [...]',
  argCount: [1],
  flags: { ...chartFlags, ...flagTable('d|destination=. untar:bool untardir=.'), ...unsupported('prov:bool') },
  async run(context) {
    const { flags, host } = context
    const destination = absolutePath(host.fs.cwd, flags.string('destination'))
    for (const reference of context.args) {
      const { chart, archive } = await downloadChart(context, sourceOf(context, reference))
      const { name, version } = chart.metadata
      if (!flags.bool('untar')) {
        writeFile(host.fs, `${destination}/${name}-${version}.tgz`, archive)
        continue
      }
      const directory = absolutePath(destination, `${flags.string('untardir')}/${name}`)
      if (host.fs.tryStat(directory))
        fail(`failed to untar: a file or directory with the name ${directory} already exists`)
      for (const [path, text] of chart.files) writeFile(host.fs, `${directory}/${path}`, text)
    }
  },
}

export const packageCommand: Command = {
  short: 'Pack a chart directory into an archive',
  usage: '[CHART_PATH] [...]',
  argCount: [1],
  flags: {
    ...flagTable('app-version u|dependency-update:bool d|destination=. version'),
    ...unsupported('sign:bool key keyring passphrase-file'),
  },
  async run(context) {
    const { flags, host, out } = context
    for (const path of context.args) {
      if (flags.bool('dependency-update')) await updateDependencies(context, path, false)
      const chart = chartOf(readChartFiles(host.fs, path))
      const missing = missingDependencies(chart)
      if (missing.length > 0) fail(`found in Chart.yaml, but missing in charts/ directory: ${missing.join(', ')}`)
      const version = flags.string('version') || chart.metadata.version
      if (!parseVersion(version)) fail('invalid semantic version')
      const metadata = {
        ...chart.metadata,
        version,
        appVersion: flags.string('app-version') || chart.metadata.appVersion,
      }
      const target = absolutePath(
        absolutePath(host.fs.cwd, flags.string('destination')),
        `${metadata.name}-${version}.tgz`,
      )
      writeFile(host.fs, target, packChart(metadata.name, new Map(chart.files).set('Chart.yaml', printYaml(metadata))))
      out(`Successfully packaged chart and saved it to: ${target}\n`)
    }
  },
}

function listDependencies({ args: [path = '.'], host, out }: Context): void {
  const { metadata, subcharts } = chartOf(readChartFiles(host.fs, path))
  if (!metadata.dependencies?.length) return out(`WARNING: no dependencies at ${path}/charts\n`)
  const rows = metadata.dependencies.map(({ name, version = '', repository = '' }) => {
    const found = subcharts.find((one) => one.metadata.name === name)?.metadata.version
    const present = host.fs.tryStat(`${path}/charts/${name}`) ? 'unpacked' : 'ok'
    return [
      name,
      version,
      repository,
      found === undefined ? 'missing' : satisfies(found, version || '*') ? present : 'wrong version',
    ]
  })
  out(`${table([['NAME', 'VERSION', 'REPOSITORY', 'STATUS'], ...rows])}\n`)
}

const onChart = { usage: 'CHART', argCount: [0, 1] } as const

export const dependencyCommand: Command = {
  short: 'Manage the subcharts in charts/',
  commands: {
    build: {
      ...onChart,
      short: 'Download the versions in Chart.lock',
      run: (context) => updateDependencies(context, context.args[0] ?? '.', true),
    },
    'list|ls': { ...onChart, short: 'List the dependencies', run: listDependencies },
    'update|up': {
      ...onChart,
      short: 'Download the newest versions that Chart.yaml allows',
      run: (context) => updateDependencies(context, context.args[0] ?? '.', false),
    },
  },
}
