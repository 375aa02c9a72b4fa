// The kubelet's eviction settings. Like pkg/kubelet/eviction/helpers.go ParseThresholdConfig.
import { integerValue, parseQuantity } from '#workers/apimachinery/quantity.ts'
import type { MachineFacts } from '#workers/simulation/host.ts'

export type StarvedResource = 'memory' | 'ephemeral-storage'
export type Threshold = {
  readonly signal: string
  readonly resource: StarvedResource
  readonly bytes: number
  /** The threshold as messages print it. */
  readonly quantity: string
  /** 0 for a hard threshold. */
  readonly graceMs: number
}
export type EvictionConfig = {
  readonly thresholds: readonly Threshold[]
  /** How long a pressure condition outlasts its cause. */
  readonly transitionMs: number
  readonly maxPodGraceSeconds: number
}

const defaultHard = { 'memory.available': '100Mi', 'nodefs.available': '10%', 'imagefs.available': '15%' }
/** Inodes and process IDs never run out in the simulation. */
const inexhaustible = /^((node|image|container)fs\.inodesFree|pid\.available)$/

export function evictionConfig(
  machine: MachineFacts,
  file: Readonly<Record<string, unknown>>,
  durationMs: (value: unknown, otherwise: number) => number,
): EvictionConfig {
  const map = (key: string) => file[key] as Readonly<Record<string, unknown>> | undefined
  const merges = !map('evictionHard') || file['mergeDefaultEvictionSettings'] === true
  const hard = Object.entries({ ...(merges && defaultHard), ...map('evictionHard') })
  const soft = Object.entries(map('evictionSoft') ?? {}).flatMap(([signal, value]) => {
    const graceMs = durationMs(map('evictionSoftGracePeriod')?.[signal], 0)
    if (graceMs === 0) throw new Error(`grace period must be specified for the soft eviction threshold ${signal}`)
    return thresholdOf(machine, signal, String(value), graceMs)
  })
  return {
    thresholds: [...hard.flatMap(([signal, value]) => thresholdOf(machine, signal, String(value), 0)), ...soft],
    transitionMs: durationMs(file['evictionPressureTransitionPeriod'], 300_000),
    maxPodGraceSeconds: Number(file['evictionMaxPodGracePeriod']) || 0,
  }
}

/** The bytes that a hard threshold keeps from being allocatable. */
export function reservedBytes({ thresholds }: EvictionConfig, signal: string): number {
  return thresholds.find((one) => one.signal === signal && one.graceMs === 0)?.bytes ?? 0
}

function thresholdOf(machine: MachineFacts, signal: string, value: string, graceMs: number): Threshold[] {
  if (inexhaustible.test(signal) || value === '0%' || value === '100%') return []
  if (!/^(memory|(node|image|container)fs)\.available$/.test(signal))
    throw new Error(`unsupported eviction signal ${signal}`)
  const resource = signal === 'memory.available' ? 'memory' : 'ephemeral-storage'
  const capacity = resource === 'memory' ? machine.memoryBytes : machine.diskBytes
  const isPercentage = /^\d\d?(\.\d+)?%$/.test(value)
  const bytes = isPercentage
    ? Math.ceil((capacity * Number.parseFloat(value)) / 100)
    : parseQuantity(value) && integerValue(value)
  if (!bytes || bytes < 0) throw new Error(`eviction threshold ${signal} must be positive: ${value}`)
  return [{ signal, resource, bytes, quantity: isPercentage ? `${bytes}` : value, graceMs }]
}
