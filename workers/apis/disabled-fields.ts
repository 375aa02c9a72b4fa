// The fields of feature gates that are off. The API server knows them, and drops them without a warning. Like the
// dropDisabledFields functions in pkg/api and pkg/registry.

/** By type. A field leaves the table when its gate is turned on. */
export const disabledFields: Readonly<Record<string, readonly string[]>> = {
  'authentication.v1.TokenRequestSpec': ['attestations'],
  'batch.v1.JobSpec': ['scheduling'],
  'core.v1.ConfigMapVolumeSource': ['defaultUser'],
  'core.v1.DownwardAPIVolumeFile': ['user'],
  'core.v1.DownwardAPIVolumeSource': ['defaultUser'],
  'core.v1.EmptyDirVolumeSource': ['mode'],
  'core.v1.GRPCAction': ['mode'],
  'core.v1.HTTPGetAction': ['protocol'],
  'core.v1.KeyToPath': ['user'],
  'core.v1.NodeSpec': ['podPreemptionPolicy'],
  'core.v1.PersistentVolumeClaimStatus': ['healthStatus'],
  'core.v1.PodSpec': ['evictionResponders'],
  'core.v1.PodStatus': ['volumeHealth'],
  'core.v1.ProjectedVolumeSource': ['defaultUser'],
  'core.v1.SecretVolumeSource': ['defaultUser'],
  'core.v1.ServiceAccountTokenProjection': ['user'],
  'core.v1.VolumeMount': ['bindMountOptions'],
  'resource.v1.Device': ['nodeAllocatableResources'],
  'resource.v1.DeviceCounterConsumption': ['compatibilityGroups'],
  'resource.v1.DeviceRequestAllocationResult': ['skipNodeOperations'],
  'resource.v1.DeviceSubRequest': ['derivedAttributes'],
  'resource.v1.ExactDeviceRequest': ['derivedAttributes'],
  'resource.v1.ResourceSliceSpec': ['partitionTypeAttribute', 'skipNodeOperations'],
  'storage.v1.CSINodeStatus': ['storageHealth'],
}
