// The feature gates, and whether the simulation behaves as if each were on. None can be switched: a setting that differs from
// this table has no effect. Names and stages are from `kubelet --help` of 1.34.3, which omits stable gates; some features that
// later releases turn on are on here.
import { parseBool } from '../lib/flags/pflag.ts'

type Gate = { readonly stage: string; readonly isEnabled: boolean }

/** The metric's stage for a stable gate is empty. */
const groups: readonly (readonly [stage: string, isEnabled: boolean, names: string])[] = [
  [
    '',
    true,
    `AnyVolumeDataSource CRDValidationRatcheting CustomResourceFieldSelectors DynamicResourceAllocation
    ExecProbeTimeout JobBackoffLimitPerIndex JobPodReplacementPolicy JobSuccessPolicy
    MatchLabelKeysInPodAffinity MultiCIDRServiceAllocator NFTablesProxyMode PodLifecycleSleepAction
    SidecarContainers StatefulSetAutoDeletePVC`,
  ],
  [
    'BETA',
    true,
    `APIResponseCompression APIServerIdentity AllowParsingUserUIDFromCertAuth CPUManagerPolicyBetaOptions
    ComponentFlagz ComponentStatusz ContainerRestartRules ContextualLogging DRAAdminAccess DRAPrioritizedList
    DRAResourceClaimDeviceStatus DRASchedulerFilterTimeout DeclarativeValidation
    DeploymentReplicaSetTerminatingReplicas DetectCacheInconsistency DisableCPUQuotaWithExclusiveCPUs
    ImageMaximumGCAge InOrderInformers InPlacePodVerticalScaling JobManagedBy KubeletFineGrainedAuthz
    KubeletPodResourcesDynamicResources KubeletPodResourcesGet KubeletSeparateDiskGC ListFromCacheSnapshot
    LoggingBetaOptions MatchLabelKeysInPodTopologySpread MatchLabelKeysInPodTopologySpreadSelectorMerge
    MutatingAdmissionPolicy OpenAPIEnums PodDeletionCost PodLevelResources PodObservedGenerationTracking
    PodReadyToStartContainersCondition PortForwardWebsockets PreferSameTrafficDistribution
    PreventStaticPodAPIReferences ProcMountType ReloadKubeletServerCertificateFile RemoteRequestHeaderUID
    RotateKubeletServerCertificate SELinuxChangePolicy SELinuxMountReadWriteOncePod SchedulerAsyncPreemption
    SchedulerPopFromBackoffQ ServiceAccountNodeAudienceRestriction SizeBasedListCostEstimate
    StatefulSetSemanticRevisionComparison StorageVersionHash StructuredAuthenticationConfigurationEgressSelector
    SupplementalGroupsPolicy SystemdWatchdog TokenRequestServiceAccountUIDValidation
    TopologyManagerPolicyBetaOptions TranslateStreamCloseWebsocketRequests UnauthenticatedHTTP2DOSMitigation
    UserNamespacesSupport WatchList`,
  ],
  [
    'BETA',
    false,
    `ClusterTrustBundle ClusterTrustBundleProjection ConcurrentWatchObjectDecode ContainerCheckpoint
    CoordinatedLeaderElection DeclarativeValidationTakeover ExternalServiceAccountTokenSigner
    GracefulNodeShutdown GracefulNodeShutdownBasedOnPodPriority ImageVolume KubeletPSI
    KubeletServiceAccountTokenForCredentialProviders LocalStorageCapacityIsolationFSQuotaMonitoring
    MutableCSINodeAllocatableCount NodeLogQuery SELinuxMount SchedulerAsyncAPICalls
    WatchCacheInitializationPostStartHook WatchListClient WindowsGracefulNodeShutdown`,
  ],
  [
    'ALPHA',
    false,
    `APIServingWithRoutine AllowUnsafeMalformedObjectDeletion CBORServingAndStorage CPUManagerPolicyAlphaOptions
    CSIVolumeHealth ClearingNominatedNodeNameAfterBinding ClientsAllowCBOR ClientsPreferCBOR
    CloudControllerManagerWebhook ContainerStopSignals CrossNamespaceVolumeDataSource CustomCPUCFSQuotaPeriod
    DRAConsumableCapacity DRADeviceBindingConditions DRADeviceTaints DRAExtendedResource DRAPartitionableDevices
    EnvFiles EventedPLEG HPAConfigurableTolerance HPAScaleToZero HostnameOverride
    InPlacePodVerticalScalingExclusiveCPUs InPlacePodVerticalScalingExclusiveMemory
    InTreePluginPortworxUnregister InformerResourceVersion KubeletCrashLoopBackOffMax
    KubeletEnsureSecretPulledImages KubeletInUserNamespace LoggingAlphaOptions MaxUnavailableStatefulSet
    MemoryQoS NominatedNodeNameForExpectation PodAndContainerStatsFromCRI PodCertificateRequest
    PodLogsQuerySplitStreams PodTopologyLabelsAdmission QOSReserved ReduceDefaultCrashLoopBackOffDecay
    RelaxedServiceNameValidation ResourceHealthStatus RuntimeClassInImageCriApi StorageCapacityScoring
    StorageVersionAPI StorageVersionMigrator StrictIPCIDRValidation TopologyManagerPolicyAlphaOptions
    UnknownVersionInteroperabilityProxy UserNamespacesPodSecurityStandards WindowsCPUAndMemoryAffinity`,
  ],
]

const gates = new Map<string, Gate>(
  groups.flatMap(([stage, isEnabled, names]) =>
    names.split(/\s+/).map((name) => [name, { stage, isEnabled }] as const),
  ),
)

/** Valid names that the table lacks: the two group switches, stable gates, and gates of other releases. */
const otherGates =
  `AllAlpha AllBeta APIServerTracing AnonymousAuthConfigurableEndpoints AuthorizeWithSelectors CPUManager
  CPUManagerPolicyOptions ConstrainedImpersonation EphemeralContainers GangScheduling GenericWorkload HonorPVReclaimPolicy
  KubeletCgroupDriverFromCRI KubeletTracing MemoryManager NodeDeclaredFeatures NodeSwap RecursiveReadOnlyMounts
  RestartAllContainersOnContainerExits ServiceTrafficDistribution StructuredAuthenticationConfiguration
  StructuredAuthorizationConfiguration TaintTolerationComparisonOperators TopologyAwareHints TopologyManagerPolicyOptions
  VolumeAttributesClass`.split(/\s+/)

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
