// A scheduling profile: the plugins and settings for pods with one `schedulerName`. Without a configuration file, there
// is only the default profile.
import type { Plugin } from './plugin.ts'
import { plugins } from './plugins/registry.ts'
import { defaultPreemptionOptions, type PreemptionOptions } from './preemption-options.ts'

export type Profile = {
  /** The profile applies to pods with this `spec.schedulerName`. */
  readonly schedulerName: string
  /** In the order in which they run. */
  readonly plugins: readonly Plugin[]
  /** The search stops once this percentage of the nodes is found feasible. With 0, it adapts to the cluster's size. */
  readonly percentageOfNodesToScore: number
  /** Undefined disables preemption. */
  readonly preemption: PreemptionOptions | undefined
  /** Whether the PostFilter of DynamicResources is enabled. */
  readonly deallocatesClaims: boolean
  readonly volumeBindTimeoutMs: number
}

export const defaultSchedulerName = 'default-scheduler'

export const defaultProfile: Profile = {
  schedulerName: defaultSchedulerName,
  plugins,
  percentageOfNodesToScore: 0,
  preemption: defaultPreemptionOptions,
  deallocatesClaims: true,
  volumeBindTimeoutMs: 600_000,
}
