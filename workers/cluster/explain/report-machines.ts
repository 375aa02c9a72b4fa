// Reports what runs on each machine as trace state, so that the pod and node views can be rewound. It only reads, and it sets no
// timers: it looks at a machine when the trace shows a change there, and at resource use when any record comes late enough.

import type { ServicePortRule } from '../../apis/discovery/service-rules.ts'
import type { ContainerProcess } from '../../contract/view-models/node.ts'
import type { RuleWriter } from '../../node/kube-proxy/rule-writer.ts'
import type { ContainerIsolation } from '../../os/kernel/namespaces.ts'
import type { CpuStat } from '../../runtime/containerd/runc/cpu-account.ts'
import { periodMs } from '../../runtime/containerd/runc/node-cpu.ts'
import type { Shim } from '../../runtime/containerd/runc/shim.ts'
import type { Gap } from '../../simulation/gap.ts'
import type { Machine } from '../../simulation/machine.ts'
import type { Route } from '../../simulation/net/network-stack.ts'
import type { Process } from '../../simulation/process.ts'
import { type CauseReport, causeTopic } from '../../simulation/reported-cause.ts'
import type { Cluster } from '../cluster.ts'
import { type ContainerCauseReport, remainingCauses, withCause } from './container-causes.ts'
import {
  type ContainerExit,
  type ContainerGap,
  type ListeningSocket,
  lastLine,
  listeningSockets,
  nextExits,
  remainingGaps,
  unitErrors,
  withGap,
} from './machine-evidence.ts'
import { type RuntimeSettings, runtimeChain } from './runtime-chain.ts'

export type MachineReport = RuntimeSettings & {
  readonly containers: readonly ContainerProcess[]
  readonly sockets: readonly ListeningSocket[]
  /** The latest exit of each container whose pod is still on the machine. */
  readonly exits: readonly ContainerExit[]
  readonly gaps?: readonly ContainerGap[]
  readonly causes?: readonly ContainerCauseReport[]
  /** By unit, why a daemon of the runtime chain has just exited. */
  readonly unitErrors: Readonly<Record<string, string>>
  /** Absent in a large cluster, where the history of every routing table would take too much memory. */
  readonly routes?: readonly Route[]
  readonly proxy?: { readonly mode: string; readonly total: number; readonly rules: readonly ServicePortRule[] }
}

/** What to look at again. Resource use is cheap to read, and files are not. */
type Part = 'containers' | 'daemons' | 'rules'
type Sample = {
  view: ContainerProcess
  config: unknown
  standIn: unknown
  lastError: unknown
  atMs: number
  stat: CpuStat | undefined
}

const usagePeriodMs = 2000
const causeSuffix = `/${causeTopic}`
const maxRules = 4
const maxRoutedMachines = 10
const noExits: readonly ContainerExit[] = []

const causesByCluster = new WeakMap<Cluster, ReadonlyMap<string, readonly ContainerCauseReport[]>>()

/** What the programs of a machine have reported so far, newest first. */
export function reportedCauses(cluster: Cluster, machine: string): readonly ContainerCauseReport[] {
  return causesByCluster.get(cluster)?.get(machine) ?? []
}

export function reportMachines(cluster: Cluster): void {
  const { simulation, machines } = cluster
  const { agenda, trace } = simulation
  const reports = new WeakMap<Machine, MachineReport>()
  const samples = new WeakMap<Process, Sample>()
  const due = new Map<string, Set<Part>>()
  const exitsByMachine = new Map<string, readonly ContainerExit[]>()
  const gapsByMachine = new Map<string, readonly ContainerGap[]>()
  const causesByMachine = new Map<string, readonly ContainerCauseReport[]>()
  causesByCluster.set(cluster, causesByMachine)
  let sampledAtMs = agenda.nowMs

  const report = (machine: Machine, parts: ReadonlySet<Part>): void => {
    const old = reports.get(machine)
    // Whether a pod can answer is known at once, and not at the next sample.
    machine.sockets.onChange ??= ({ queue }) => queue && mark(machine.name, 'containers')
    const containers: ContainerProcess[] = []
    for (const process of machine.processes) {
      const view = sample(process, samples, agenda.nowMs)
      if (view) containers.push(view)
    }
    const isSame =
      old?.containers.length === containers.length && containers.every((one, index) => one === old.containers[index])
    const { chain, staticPods, cgroupDriver } = old && !parts.has('daemons') ? old : runtimeChain(machine)
    const hasSameDaemons =
      chain === old?.chain ||
      JSON.stringify([chain, staticPods, cgroupDriver]) ===
        JSON.stringify([old?.chain, old?.staticPods, old?.cgroupDriver])
    const sockets = listeningSockets(machine)
    const exits = exitsByMachine.get(machine.name) ?? noExits
    const gaps = gapsByMachine.get(machine.name)
    const causes = causesByMachine.get(machine.name)
    const routes = machines.size <= maxRoutedMachines ? machine.stack.routes : undefined
    const isSettled = old && !parts.has('daemons') && Object.keys(old.unitErrors).length === 0
    const errors = isSettled ? old.unitErrors : unitErrors(machine, chain)
    const hasSameEvidence =
      sockets === old?.sockets &&
      exits === old.exits &&
      gaps === old.gaps &&
      causes === old.causes &&
      routes === old.routes &&
      (isSettled || JSON.stringify(errors) === JSON.stringify(old.unitErrors))
    if (isSame && hasSameDaemons && hasSameEvidence && !parts.has('rules')) return
    const proxy = old && !parts.has('rules') ? old.proxy : proxyOf(machine)
    const next: MachineReport = {
      chain,
      containers,
      sockets,
      exits,
      unitErrors: errors,
      ...(routes && { routes }),
      ...(gaps && { gaps }),
      ...(causes && { causes }),
      ...(staticPods && { staticPods }),
      ...(cgroupDriver && { cgroupDriver }),
      ...(proxy && { proxy }),
    }
    reports.set(machine, next)
    trace.state(`report:${machine.name}`, next)
  }
  const flush = (): void => {
    for (const [name, parts] of due) {
      const machine = simulation.machine(name)
      if (machine) report(machine, parts)
    }
    due.clear()
  }
  const mark = (name: string, part: Part): void => {
    if (due.size === 0) agenda.soon(flush, 0)
    due.set(name, (due.get(name) ?? new Set<Part>()).add(part))
  }

  for (const name of machines.keys()) due.set(name, new Set())
  flush()
  trace.subscribe((record) => {
    if (record.type === 'process' || record.type === 'machine' || record.type === 'topology')
      mark(record.machine, 'daemons')
    if (record.type === 'machine') mark(record.machine, 'rules')
    else if (record.type === 'runtime') {
      exitsByMachine.set(record.machine, nextExits(exitsByMachine.get(record.machine) ?? noExits, record))
      const gaps = gapsByMachine.get(record.machine)
      if (gaps) gapsByMachine.set(record.machine, remainingGaps(gaps, record))
      const causes = causesByMachine.get(record.machine)
      if (causes) causesByMachine.set(record.machine, remainingCauses(causes, record))
      mark(record.machine, 'containers')
    } else if (record.type === 'decision' && record.decision === 'unsupported') {
      const [name = ''] = record.source.split('/')
      gapsByMachine.set(name, withGap(gapsByMachine.get(name) ?? [], record.detail as Gap, record.atMs))
    } else if (record.type === 'state' && record.source.endsWith(causeSuffix)) {
      const [name = ''] = record.source.split('/')
      causesByMachine.set(name, withCause(causesByMachine.get(name) ?? [], record.state as CauseReport, record.atMs))
    } else if (record.type === 'state') {
      if (record.source.endsWith('/kube-proxy')) mark(record.source.slice(0, record.source.indexOf('/')), 'rules')
    } else if (record.atMs >= sampledAtMs + usagePeriodMs) {
      sampledAtMs = record.atMs
      for (const name of machines.keys()) mark(name, 'containers')
    }
  })
}

/** Returns the same object as long as nothing has changed. Undefined unless `process` is a child of a shim. */
function sample(process: Process, samples: WeakMap<Process, Sample>, nowMs: number): ContainerProcess | undefined {
  const { parent, container, pid, uid, isStopping } = process
  if (parent?.name !== 'containerd-shim' || !container) return undefined
  // The pause container has no Shim of its own.
  const { config, cpu, meter, workingSetBytes: memoryBytes = 0, standIn, lastError } = container as Partial<Shim>
  const old = samples.get(process)
  const isFresh = old !== undefined && nowMs - old.atMs < usagePeriodMs / 2
  const [atMs, stat] = isFresh ? [old.atMs, old.stat] : [nowMs, cpu?.stat(nowMs)]
  const { cpuMillis, throttled } =
    old?.stat && stat && !isFresh
      ? usageBetween(old.stat, stat, nowMs - old.atMs, cpu?.limitMillis)
      : (old?.view ?? { cpuMillis: 0, throttled: undefined })
  const requestCpuMs = meter?.knownCpuMs
  if (
    old &&
    old.config === config &&
    old.standIn === standIn &&
    old.lastError === lastError &&
    old.view.requestCpuMs === requestCpuMs &&
    (old.view.uid ?? 0) === uid &&
    old.view.isStopping === isStopping
  ) {
    const isSame =
      old.view.cpuMillis === cpuMillis && old.view.throttled === throttled && old.view.memoryBytes === memoryBytes
    old.view = isSame ? old.view : { ...old.view, cpuMillis, throttled, memoryBytes }
    old.atMs = atMs
    old.stat = stat
    return old.view
  }
  const { about, cgroup, limits, namespaces } = container.isolation as ContainerIsolation
  const { net, uts, ipc, pid: pids, mnt } = namespaces
  const view: ContainerProcess = {
    ...about,
    pid,
    shimPid: parent.pid,
    ...(uid !== 0 && { uid }),
    isStandIn: about.isStandIn === true,
    ...(standIn?.isReady === false && { isStarting: true }),
    ...(isStopping && { isStopping }),
    ...(standIn?.listen && { guessesPorts: true }),
    ...(lastError && { log: lastLine(lastError) }),
    namespaces: { net, uts, ipc, pid: pids, mnt },
    cgroup,
    memoryBytes,
    cpuMillis,
    ...(throttled !== undefined && { throttled }),
    ...(requestCpuMs !== undefined && { requestCpuMs }),
    memoryLimitBytes: limits?.memoryBytes ?? 0,
    cpuLimitMillis: limits?.cpuMillis ?? 0,
  }
  samples.set(process, { view, config, standIn, lastError, atMs, stat })
  return view
}

/** A span can hold the quota of one period more than it has whole periods, so the use is capped at the limit. */
function usageBetween(
  before: CpuStat,
  after: CpuStat,
  spanMs: number,
  limitMillis = Number.POSITIVE_INFINITY,
): Pick<ContainerProcess, 'cpuMillis' | 'throttled'> {
  const throttled = Math.min(1, ((after.throttledPeriods - before.throttledPeriods) * periodMs) / spanMs)
  return {
    cpuMillis: Math.round(Math.min(((after.usedMs - before.usedMs) * 1000) / spanMs, limitMillis)),
    throttled: Math.round(throttled * 100) / 100 || undefined,
  }
}

function proxyOf({ stack }: Machine): MachineReport['proxy'] {
  const writer = stack.netfilter.deferred as RuleWriter | undefined
  if (!writer) return undefined
  const newest = [...writer.rules.values()].slice(-maxRules).reverse()
  const rules = newest.flatMap((ports) => ports.slice(0, 1))
  return { mode: writer.config.mode || 'iptables', total: writer.rules.size, rules }
}
