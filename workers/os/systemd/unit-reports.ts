// What systemctl prints about units: status, show and the lists.
import { choose, type Invocation } from '../admin/command.ts'
import { formatTimestamp, matchesWildcard, table } from '../admin/format.ts'
import { basename, dirname } from '../fs/path.ts'
import { enablementOf, listUnitFiles } from './enablement.ts'
import { describeExit } from './execute.ts'
import { shortFormat } from './journalctl.ts'
import type { Systemd } from './systemd.ts'
import type { Unit } from './unit.ts'
import { listSetting, setting } from './unit-file.ts'

export type Request = Invocation & { readonly systemd: Systemd; readonly verb: string }

/** `45s`, `1min 30s`, `2h 5min`. */
function formatAge(ms: number): string {
  const seconds = Math.floor(ms / 1000)
  const [minutes, hours] = [Math.floor(seconds / 60), Math.floor(seconds / 3600)]
  if (hours > 0) return `${hours}h ${minutes % 60}min`
  return minutes > 0 ? `${minutes}min ${seconds % 60}s` : `${seconds}s`
}

export function printStatus({ host, fs, options, systemd, print }: Request, unit: Unit): void {
  const { name, file, activeState, subState, result, main, lastExit, changedAtMs, processes } = unit
  const field = (label: string, ...lines: string[]) =>
    print(...lines.map((line, at) => (at === 0 ? `${label}: ` : '').padStart(13) + line))
  const [path, ...dropIns] = file.paths
  const reasons = { masked: 'is masked', 'not-found': 'not found', 'bad-setting': 'has a bad unit file setting' }
  print(`${activeState === 'inactive' ? '○' : activeState === 'failed' ? '×' : '●'} ${unit.title}`)
  field(
    'Loaded',
    `${file.state} (${file.state === 'loaded' ? `${path}; ${enablementOf(fs, name)}; preset: enabled` : `Reason: Unit ${name} ${reasons[file.state]}.`})`,
  )
  field(
    'Drop-In',
    ...[...new Set(dropIns.map(dirname))].flatMap((directory) => [
      directory,
      `└─${dropIns
        .filter((one) => dirname(one) === directory)
        .map(basename)
        .join(', ')}`,
    ]),
  )
  const ageMs = host.clock.nowMs() - (changedAtMs ?? 0)
  const since =
    changedAtMs === undefined
      ? ''
      : ` since ${formatTimestamp(Math.round(host.clock.unixMs() - ageMs))}; ${formatAge(ageMs)} ago`
  field(
    'Active',
    `${activeState}${subState === activeState ? '' : ` (${subState})`}${result === 'success' ? '' : ` (Result: ${result})`}${since}`,
  )
  field('Docs', ...listSetting(file, 'Unit.Documentation'))
  if (main) field('Main PID', `${main.pid} (${basename(main.options.calledAs ?? main.name)})`)
  else if (lastExit) {
    field('Process', `${lastExit.pid} ${lastExit.command} (${describeExit(lastExit.status)})`)
    if (lastExit.command.startsWith('ExecStart='))
      field('Main PID', `${lastExit.pid} (${describeExit(lastExit.status)})`)
  }
  const members = processes.map(
    ({ pid, options: { calledAs, args = [] } }, at) =>
      `${at === processes.length - 1 ? '└' : '├'}─${[pid, calledAs, ...args].join(' ')}`,
  )
  if (members.length > 0) field('CGroup', `/system.slice/${name}`, ...members)
  const entries = systemd.journal.entries.filter((entry) => entry.unit === name && entry.boot === systemd.journal.boot)
  const shown = entries.slice(Math.max(0, entries.length - Number(options.get('n') ?? 10)))
  if (shown.length > 0) print('', ...shown.map((entry) => shortFormat(entry, host.kernel.state.hostname)))
}

function listOption({ options }: Request, name: string): string[] {
  return options.all(name).flatMap((list) => list.split(','))
}

export function printProperties(request: Request, unit: Unit): void {
  const { file } = unit
  const words = (id: string) => listSetting(file, id).join(' ')
  const properties: Record<string, string | number> = {
    Type: setting(file, 'Service.Type') ?? 'simple',
    Restart: setting(file, 'Service.Restart') ?? 'no',
    MainPID: unit.main?.pid ?? 0,
    Result: unit.result,
    NRestarts: unit.restarts,
    ExecMainStatus: unit.main ? 0 : (unit.lastExit?.status.code ?? 0),
    ExecStart: `{ path=${words('Service.ExecStart').split(' ')[0]} ; argv[]=${words('Service.ExecStart')} }`,
    Environment: words('Service.Environment'),
    EnvironmentFiles: words('Service.EnvironmentFile'),
    User: words('Service.User'),
    Id: unit.name,
    Requires: request.systemd.dependencies(unit, 'Requires').join(' '),
    Wants: request.systemd.dependencies(unit, 'Wants').join(' '),
    After: words('Unit.After'),
    Description: unit.description,
    LoadState: file.state,
    ActiveState: unit.activeState,
    SubState: unit.subState,
    FragmentPath: file.paths[0] ?? '',
    DropInPaths: file.paths.slice(1).join(' '),
    UnitFileState: enablementOf(request.fs, unit.name),
  }
  const wanted = [...listOption(request, 'p'), ...listOption(request, 'P')]
  for (const key of wanted.length > 0 ? wanted : Object.keys(properties))
    request.print(`${request.options.has('value', 'P') ? '' : `${key}=`}${choose('systemctl', properties, key)}`)
}

/** Filters rows by name, `--type` and `--state`. */
function printList(
  request: Request,
  head: string[],
  rows: readonly string[][],
  noun: string,
  marker: (row: string[]) => string,
): void {
  const { options, operands, print } = request
  const states = [...listOption(request, 'state'), ...(options.has('failed') ? ['failed'] : [])]
  const passes = (filters: readonly string[], test: (filter: string) => boolean) =>
    filters.length === 0 || filters.some(test)
  const shown = rows.filter(
    ([name = '', ...cells]) =>
      passes(operands, (pattern) => matchesWildcard(pattern, name)) &&
      passes(listOption(request, 't'), (type) => name.endsWith(`.${type}`)) &&
      passes(states, (state) => cells.includes(state)),
  )
  const lines = table([head, ...shown].map((row) => row.with(0, marker(row) + row[0])))
  print(...(options.has('no-legend', 'q') ? lines.slice(1) : [...lines, '', `${shown.length} ${noun} listed.`]))
}

export function printUnits(request: Request): void {
  const { systemd, options } = request
  const units = [...systemd.units.values()].filter((unit) => options.has('a', 'state') || unit.subState !== 'dead')
  const rows = units
    .map((unit) => [unit.name, unit.file.state, unit.activeState, unit.subState, unit.description])
    .sort()
  const marker = (row: string[]) => (options.has('plain') ? '' : row[2] === 'failed' ? '● ' : '  ')
  printList(request, ['UNIT', 'LOAD', 'ACTIVE', 'SUB', 'DESCRIPTION'], rows, 'loaded units', marker)
}

export function printUnitFiles(request: Request): void {
  const rows = listUnitFiles(request.fs).map((name) => [name, enablementOf(request.fs, name)])
  printList(request, ['UNIT FILE', 'STATE'], rows, 'unit files', () => '')
}
