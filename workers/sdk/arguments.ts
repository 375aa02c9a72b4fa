// Checks the SDK's arguments, which may come from untyped JavaScript or from command-line flags.

import { loadShapes, maxCpuMs, maxPerSecond, minCpuMs } from '#common/recording/load.ts'
import { presetMinors } from '../../common/recording/kubernetes-version.ts'
import { limits } from '../../common/recording/limits.ts'
import { NotARecording } from '../../common/recording/not-a-recording.ts'
import { readRecording } from '../../common/recording/read-recording.ts'
import { defaultWorkerCount } from '../../common/recording/topologies.ts'
import type { KubeObject } from '../apimachinery/object.ts'
import { topologyKind, topologyOf } from '../cluster/topology.ts'
import type { TrafficFault } from '../contract/fault.ts'
import type { Recording } from '../contract/recording.ts'
import type { Simulation } from '../simulation/simulation.ts'
import type { ClusterOptions, Duration, Fault, RehearsalScenario, RehearseOptions, TrafficOptions } from './api.ts'
import { checkKeys, invalid } from './invalid-argument.ts'
import { withMachines } from './machine-options.ts'

export const maxNodes = 1000
const unitMs: Readonly<Record<string, number>> = { ms: 1, s: 1000, m: 60_000, h: 3_600_000 }

export function durationMs(name: string, duration: Duration): number {
  const parts = typeof duration === 'string' ? [...duration.matchAll(/(\d+(?:\.\d+)?)(ms|s|m|h)/gy)] : []
  const isText = parts.length > 0 && parts.map(([text]) => text).join('') === duration
  const ms = isText
    ? parts.reduce((sum, [, amount, unit = '']) => sum + Number(amount) * (unitMs[unit] ?? 0), 0)
    : duration
  if (typeof ms === 'number' && Number.isFinite(ms) && ms >= 0) return ms
  return invalid(name, 'a duration such as 90s, 10m or 1h30m', duration)
}

/** The virtual time at which `duration` has passed since `fromMs`. */
export function endMs(name: string, duration: Duration, fromMs = 0): number {
  const ms = fromMs + durationMs(name, duration)
  return ms <= limits.untilMs ? ms : invalid(name, 'within the ten years that a run can last', duration)
}

export function initialRecording(options: ClusterOptions): Recording {
  checkKeys(options, [
    'nodes',
    'seed',
    'topology',
    'kubernetesVersion',
    'machines',
    'restore',
    'onTrace',
    'onNoEffect',
    'onRunaway',
    'download',
  ])
  const {
    topology = 'single',
    nodes = defaultWorkerCount(topology),
    seed = 1,
    kubernetesVersion,
    machines = [],
    restore,
    onTrace,
  } = options
  for (const key of ['onNoEffect', 'onRunaway'] as const)
    if (options[key] !== undefined && typeof options[key] !== 'function') invalid(key, 'a function', options[key])
  if (onTrace !== undefined && typeof onTrace !== 'function') invalid('onTrace', 'a function', onTrace)
  if (options.download !== undefined && typeof options.download !== 'function')
    invalid('download', 'a function', options.download)
  if (restore !== undefined) {
    if ((options.nodes ?? options.seed ?? options.topology ?? kubernetesVersion ?? options.machines) !== undefined)
      throw new TypeError(
        'restore cannot be combined with nodes, seed, topology, kubernetesVersion or machines: the saved run has its own',
      )
    return parseSavedRun(restore)
  }
  if (!Number.isInteger(nodes) || nodes < 0 || nodes > maxNodes)
    invalid('nodes', `an integer from 0 to ${maxNodes}`, nodes)
  if (!Number.isSafeInteger(seed)) invalid('seed', 'an integer', seed)
  const kind =
    topologyKind(topology) ??
    invalid('topology', 'single, minikube, kind, stacked, external, cloud, bare or vagrant', topology)
  if (kubernetesVersion !== undefined && !presetMinors.some((minor) => minor === kubernetesVersion))
    invalid('kubernetesVersion', `one of ${presetMinors.join(', ')}`, kubernetesVersion)
  return {
    version: 2,
    seed,
    topology: withMachines(topologyOf(nodes, kind, kubernetesVersion), machines),
    inputs: [],
    untilMs: 0,
  }
}

function parseSavedRun(text: string): Recording {
  try {
    const file = JSON.parse(text.trimStart())
    return readRecording(file.recording ?? file)
  } catch (error) {
    const problem = error instanceof NotARecording ? 'invalid ' : ''
    throw new TypeError(`restore is not a saved run: ${problem}${error instanceof Error ? error.message : error}`)
  }
}

export function checkFault(fault: Fault, simulation: Simulation): void {
  const checkType = (name: string, type: string, value: unknown): void => {
    if (typeof value !== type) invalid(`fault.${name}`, `a ${type}`, value)
  }
  switch (fault?.type) {
    case 'power':
      checkType('on', 'boolean', fault.on)
      break
    case 'crash':
      checkType('program', 'string', fault.program)
      break
    case 'unit':
      checkType('unit', 'string', fault.unit)
      checkType('running', 'boolean', fault.running)
      break
    case 'partition':
      checkType('cut', 'boolean', fault.cut)
      if (!['both', 'outgoing', 'incoming'].includes(fault.direction))
        invalid('fault.direction', 'both, outgoing or incoming', fault.direction)
      break
    case 'slow-link':
      if (!Number.isFinite(fault.extraMs) || fault.extraMs < 0) invalid('fault.extraMs', 'at least 0', fault.extraMs)
      if (!Number.isFinite(fault.loss) || fault.loss < 0 || fault.loss > 1) invalid('fault.loss', '0 to 1', fault.loss)
      break
    default:
      invalid('fault.type', 'power, crash, unit, partition or slow-link', (fault as Fault | undefined)?.type)
  }
  const machine = findNamed('fault.machine', fault.machine, [...simulation.machines])
  // A fault that hits nothing would let a test pass for the wrong reason.
  if ((fault.type === 'crash' || fault.type === 'unit') && !machine.on)
    throw new Error(`${machine.name} is powered off`)
  if (fault.type === 'crash') findNamed('fault.program', fault.program, [...machine.processes])
  if (fault.type === 'unit' && !machine.init?.has(fault.unit))
    invalid('fault.unit', `a unit of ${machine.name}`, fault.unit)
}

function findNamed<T extends { readonly name: string }>(field: string, wanted: string, candidates: readonly T[]): T {
  const names = [...new Set(candidates.map(({ name }) => name))]
  const expected = `one of ${names.slice(0, 12).join(', ')}${names.length > 12 ? ', …' : ''}`
  return candidates.find(({ name }) => name === wanted) ?? invalid(field, expected, wanted)
}

export function trafficFault(target: string, options: TrafficOptions): TrafficFault {
  checkKeys(options, ['perSecond', 'shape', 'cpuMs', 'namespace', 'port', 'host', 'path', 'everyRoute'])
  const [, kind, name] = (typeof target === 'string' && /^(service|ingress|gateway)\/([a-z0-9.-]+)$/.exec(target)) || []
  if (!kind) invalid('target', 'service/NAME, ingress/NAME or gateway/NAME', target)
  const { perSecond = 10, namespace = 'default', ...request } = options
  if (!(typeof perSecond === 'number' && perSecond > 0 && perSecond <= maxPerSecond))
    invalid('perSecond', `above 0 and at most ${maxPerSecond}`, perSecond)
  const { shape = 'steady', cpuMs = minCpuMs } = request
  if (!loadShapes.includes(shape)) invalid('shape', `one of ${loadShapes.join(', ')}`, shape)
  if (!(typeof cpuMs === 'number' && cpuMs >= minCpuMs && cpuMs <= maxCpuMs))
    invalid('cpuMs', `a number from ${minCpuMs} to ${maxCpuMs}`, cpuMs)
  if (!/^[a-z0-9-]+$/.test(namespace)) invalid('namespace', 'the name of a namespace', namespace)
  if (typeof (request.everyRoute ?? false) !== 'boolean') invalid('everyRoute', 'true or false', request.everyRoute)
  return { type: 'traffic', target: `${kind}/${namespace}/${name}`, perSecond, ...request }
}

export const rehearsalScenarios: readonly RehearsalScenario[] = ['rollout', 'drain', 'node-failure']

export function rehearsalPlan(
  options: RehearseOptions,
  { trace }: Simulation,
): { scenarios: readonly RehearsalScenario[]; namespace: string | undefined } {
  checkKeys(options, ['scenarios', 'namespace', 'includeApplied'])
  if (typeof (options.includeApplied ?? false) !== 'boolean')
    invalid('includeApplied', 'true or false', options.includeApplied)
  const { scenarios = rehearsalScenarios, namespace } = options
  if (!Array.isArray(scenarios) || !scenarios.every((one) => rehearsalScenarios.includes(one)))
    invalid('scenarios', `an array of ${rehearsalScenarios.join(', ')}`, scenarios)
  const namespaces = trace.storedObjects('', 'Namespace') as readonly KubeObject[]
  if (namespace !== undefined && !namespaces.some(({ metadata }) => metadata.name === namespace))
    invalid('namespace', 'the name of a namespace that exists', namespace)
  return { scenarios, namespace }
}
