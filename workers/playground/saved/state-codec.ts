// A checkpoint's state as lines of `[tag, value]`. docs/contributing/recording-format.md describes them.

import { fail, flagAt, numberAt, recordAt } from '#common/recording/fields.ts'
import { limits } from '#common/recording/limits.ts'
import { isRemovable } from '#common/recording/machine-rules.ts'
import { readFault } from '#common/recording/read-input.ts'
import { readMachine } from '#common/recording/read-machine.ts'
import type { EtcdDirectory } from '../../cluster/checkpoint/etcd-files.ts'
import type { MachineState } from '../../cluster/checkpoint/machine-state.ts'
import type { ChartEvent } from '../../contract/chart.ts'
import type { Fault } from '../../contract/fault.ts'
import type { Topology } from '../../contract/topology.ts'
import type { DiskEntry } from '../../os/fs/disk-entries.ts'
import type { KeyValue } from '../../protocols/etcd.ts'
import type { GiveWay } from '../../simulation/agenda.ts'
import { hashText } from '../../simulation/random.ts'
import type { LoggedEffect } from '../effects/effect-log.ts'
import type { SavedSeries } from '../series/series-store.ts'
import { packLines, unpackLines } from './packed-lines.ts'
import { readShell } from './read-shell.ts'
import { currentRevision, type SavedFlow, type SavedShell, type SavedState } from './saved-state.ts'

type Line = readonly [
  tag: 'revision' | 'value' | 'machine' | 'file' | 'etcd' | 'key' | 'fault' | 'shell' | 'traffic' | 'series' | 'effect',
  value: unknown,
]

/** Undefined if the state is too large. A checksum follows the data, because fflate does not verify gzip's own. */
export async function encodeState(state: SavedState, giveWay: GiveWay): Promise<string | undefined> {
  const packed = await packLines(linesOf(state), giveWay)
  return packed && `${packed}.${hashText(packed)}`
}

export function hasValidChecksum(text: string): boolean {
  const [packed = '', checksum] = text.split('.')
  return checksum === `${hashText(packed)}`
}

/** Rejects if the state is damaged. */
export async function decodeState(text: string, topology: Topology, giveWay: GiveWay): Promise<SavedState> {
  if (!hasValidChecksum(text)) fail('checksum')
  const [packed = ''] = text.split('.')
  const initial = new Set(topology.machines.map(({ name }) => name))
  const names = new Set<string>()
  const state = {
    revision: 0,
    machines: [] as MachineState[],
    linkFaults: [] as Fault[],
    shells: [] as SavedShell[],
    traffic: [] as SavedFlow[],
  }
  const values: unknown[] = []
  const effects: LoggedEffect[] = []
  const series: SavedSeries[] = []
  let [files, etcd, keys]: [DiskEntry[], EtcdDirectory[], KeyValue[]] = [[], [], []]
  const readers: Readonly<Record<Line[0], (value: unknown) => unknown>> = {
    revision: (value) => (state.revision = numberAt({ value }, 'value', 'checkpoint.revision', 0, currentRevision)),
    value: (value) => values.push(value),
    file: (value) => files.push(withText<DiskEntry>(value, 'path')),
    fault: (value) => state.linkFaults.push(readFault(value, 'checkpoint.fault', names)),
    key: (value) => {
      const kv = withText<KeyValue>(value, 'key')
      keys.push({ ...kv, value: values[numberAt(kv, 'value', 'checkpoint.key', 0, values.length - 1)] })
    },
    etcd: (value) => {
      keys = []
      etcd.push({ ...withText<EtcdDirectory>(value, 'path'), keys })
    },
    machine: (value) => {
      const machine = withText<MachineState>(value, 'name')
      files = []
      etcd = []
      const spec = machine.spec && readMachine(machine.spec, 'checkpoint.machine')
      if (names.has(machine.name) || (spec ? spec.name !== machine.name : !initial.has(machine.name)))
        fail('checkpoint.machine')
      names.add(machine.name)
      state.machines.push({
        ...machine,
        ...(spec && { spec }),
        on: flagAt(machine, 'on', 'checkpoint.machine'),
        files,
        etcd,
      })
    },
    traffic: (value) => state.traffic.push(readFlow(value)),
    series: (value) => series.push(readSeries(value)),
    effect: (value) => {
      const effect = withText<LoggedEffect>(value, 'line')
      effects.push({
        line: effect.line,
        atMs: numberAt(effect, 'atMs', 'checkpoint.effect', 0, Number.MAX_SAFE_INTEGER),
      })
    },
    shell: (value) => state.shells.push(readShell(value)),
  }
  for (const [tag, value] of (await unpackLines(packed, giveWay)) as Line[])
    (Object.hasOwn(readers, tag) ? readers[tag] : fail(`checkpoint.${tag}`))(value)
  if (state.revision !== currentRevision) fail('checkpoint.revision')
  // minikube and kind delete their control plane, or replace it with one of another name.
  const permanent = topology.machines.filter((machine) => !isRemovable(machine) && !machine.tool)
  if (permanent.some(({ name }) => !names.has(name))) fail('checkpoint.machine')
  return { ...state, ...(series.length > 0 && { series }), ...(effects.length > 0 && { effects }) }
}

function* linesOf({
  revision,
  machines,
  linkFaults,
  shells,
  traffic = [],
  series = [],
  effects = [],
}: SavedState): Generator<Line> {
  yield ['revision', revision]
  // The members of an etcd cluster hold the same values, which are written once.
  const values = new Map<unknown, number>()
  for (const { value } of machines.flatMap(({ etcd }) => etcd).flatMap(({ keys }) => keys)) {
    if (values.has(value)) continue
    values.set(value, values.size)
    yield ['value', value]
  }
  for (const { files, etcd, ...machine } of machines) {
    yield ['machine', machine]
    yield* files.map((file): Line => ['file', file])
    for (const { keys, ...directory } of etcd) {
      yield ['etcd', directory]
      yield* keys.map((kv): Line => ['key', { ...kv, value: values.get(kv.value) }])
    }
  }
  yield* linkFaults.map((fault): Line => ['fault', fault])
  yield* shells.map((shell): Line => ['shell', shell])
  yield* traffic.map((flow): Line => ['traffic', flow])
  yield* series.map((one): Line => ['series', one])
  yield* effects.map((effect): Line => ['effect', effect])
}

function readFlow(value: unknown): SavedFlow {
  const at = 'checkpoint.traffic'
  const flow = recordAt(value, at)
  const fault = readFault(flow['fault'], at, new Set())
  const totals = recordAt(flow['totals'], at)
  const causes = recordAt(totals['causes'], at)
  const count = (record: typeof totals, key: string): number => numberAt(record, key, at, 0, Number.MAX_SAFE_INTEGER)
  if (fault.type !== 'traffic') return fail(at)
  return {
    fault,
    ...(flow['sinceMs'] !== undefined && {
      sinceMs: numberAt(flow, 'sinceMs', 'checkpoint.sinceMs', -limits.untilMs, limits.untilMs),
    }),
    totals: {
      succeeded: count(totals, 'succeeded'),
      failed: count(totals, 'failed'),
      causes: Object.fromEntries(Object.keys(causes).map((cause) => [cause, count(causes, cause)])),
    },
  }
}

function readSeries(value: unknown): SavedSeries {
  const at = 'checkpoint.series'
  const { target, points, key, gauges, events } = recordAt(value, at)
  const listOf = (list: unknown): readonly unknown[] => (Array.isArray(list) ? list : fail(at))
  if (typeof target === 'string')
    for (const point of listOf(points))
      for (const counts of ['latencies', 'failures']) recordAt(recordAt(point, at)[counts], at)
  else if (typeof key === 'string') {
    for (const gauge of Object.values(recordAt(gauges, at))) listOf(gauge).forEach(listOf)
    for (const event of listOf(events)) withText<ChartEvent>(event, 'type')
  } else fail(at)
  return value as SavedSeries
}

function withText<T>(value: unknown, field: keyof T & string): T {
  return typeof recordAt(value, 'checkpoint')[field] === 'string' ? (value as T) : fail(`checkpoint.${field}`)
}
