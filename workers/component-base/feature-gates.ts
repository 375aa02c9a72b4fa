// The feature gates, and whether the simulation behaves as if each were on. None can be switched: a setting that differs from
// this table has no effect. scripts/gen-feature-gates.ts writes upstream's names, stages and defaults.
import { parseBool } from '../lib/flags/pflag.ts'
import { gateSupport } from './gate-support.ts'
import upstream from './upstream-gates.json' with { type: 'json' }

type Gate = { readonly stage: string; readonly isEnabled: boolean }

const gates = new Map<string, Gate>(
  Object.entries(upstream.groups).flatMap(([group, names]) => {
    // The metric's stage for a stable gate is empty.
    const [stage = '', state] = group.replace(/^GA/, '').split(' ')
    return names
      .split(' ')
      .map((name) => [name, { stage, isEnabled: state === 'on' && !gateSupport.unsupported.includes(name) }] as const)
  }),
)

/** Valid names that the table lacks: the two group switches, and gates of earlier releases. */
const otherGates = `APIServerTracing AllAlpha AllBeta AnonymousAuthConfigurableEndpoints AnyVolumeDataSource
  AuthorizeNodeWithSelectors AuthorizeWithSelectors BtreeWatchCache CPUManager ConsistentListFromCache
  EphemeralContainers GangScheduling HonorPVReclaimPolicy InTreePluginPortworxUnregister JobBackoffLimitPerIndex
  JobPodReplacementPolicy JobSuccessPolicy LogarithmicScaleDown MemoryManager OrderedNamespaceDeletion
  PodLifecycleSleepAction PodLifecycleSleepActionAllowZero PreventStaticPodAPIReferences RelaxedDNSSearchValidation
  ResilientWatchCacheInitialization RetryGenerateName SchedulerQueueingHints ServiceTrafficDistribution
  SidecarContainers StatefulSetAutoDeletePVC StreamingCollectionEncodingToJSON StreamingCollectionEncodingToProtobuf
  StructuredAuthenticationConfiguration StructuredAuthorizationConfiguration TopologyAwareHints
  UserNamespacesPodSecurityStandards WorkloadAwarePreemption`.split(/\s+/)

type Settings = readonly (readonly [name: string, value: unknown])[]

/** Why the real component would reject the settings, if it would. */
export function featureGateError(settings: Settings): string | undefined {
  for (const [name, value] of settings) {
    if (!gates.has(name) && !otherGates.includes(name)) return `unrecognized feature gate: ${name}`
    if (value === undefined) return `missing bool value for ${name}`
    if (parseBool(String(value)) === undefined)
      return `invalid value of ${name}=${String(value)}, err: strconv.ParseBool: parsing "${String(value)}": invalid syntax`
  }
  return undefined
}

/** Of valid settings, those that do not hold already. */
export function skippedGates(settings: Settings): string[] {
  return settings
    .filter(([name, value]) => gates.get(name)?.isEnabled !== parseBool(String(value)))
    .map(([name, value]) => `Feature gate ${name}=${String(value)}`)
}

/** In the Prometheus text format. */
export function featureGateMetrics(): string {
  const name = 'kubernetes_feature_enabled'
  const samples = [...gates].map(
    ([gate, { stage, isEnabled }]) => `${name}{name="${gate}",stage="${stage}"} ${Number(isEnabled)}\n`,
  )
  return `# HELP ${name} [BETA] Whether a feature gate is on.\n# TYPE ${name} gauge\n${samples.sort().join('')}`
}
