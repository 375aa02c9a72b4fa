// The feature gates, and whether the simulation behaves as if each were on. None can be switched: a setting is accepted only if
// it says what already holds. Names and stages are from `kubelet --help` of 1.34.3, which omits stable gates; the gates of later
// releases are missing, except that some features which they turn on are on here.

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

/** Why the settings cannot be used, if they cannot. */
export function featureGateError(settings: Iterable<readonly [name: string, value: unknown]>): string | undefined {
  for (const [name, value] of settings) {
    const gate = gates.get(name)
    if (!gate) return `unrecognized feature gate: ${name}`
    if (String(value) !== String(gate.isEnabled))
      return `feature gate ${name}=${String(value)} is not supported in this simulation`
  }
  return undefined
}

/** In the Prometheus text format. */
export function featureGateMetrics(): string {
  const name = 'kubernetes_feature_enabled'
  const samples = [...gates].map(
    ([gate, { stage, isEnabled }]) => `${name}{name="${gate}",stage="${stage}"} ${Number(isEnabled)}\n`,
  )
  return `# HELP ${name} [BETA] Whether a feature gate is on.\n# TYPE ${name} gauge\n${samples.sort().join('')}`
}
