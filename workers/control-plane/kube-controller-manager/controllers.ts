// All controllers of kube-controller-manager, in start order.
//
// Controllers needed during boot are started directly; the others are loaded lazily when they first have work. To add one, add a
// file (or folder) in controllers/ and an entry here; see `job` for a lazy one.
import { controllerOf, type KubeObject } from '../../apimachinery/object.ts'
import type { Node, PersistentVolume, PersistentVolumeClaim, Pod, Service } from '../../apis/core/types.ts'
import {
  certificateSigningRequests,
  clusterRoles,
  cronJobs,
  horizontalPodAutoscalers,
  jobs,
  namespaces,
  nodes,
  persistentVolumeClaims,
  persistentVolumes,
  podDisruptionBudgets,
  pods,
  replicationControllers,
  resourceClaims,
  resourceQuotas,
  secrets,
  services,
  statefulSets,
  validatingAdmissionPolicies,
  volumeAttributesClasses,
} from '../../apis/resources.ts'
import type { NamedController } from './controller-context.ts'
import { startDaemonSetController } from './controllers/daemon-set/daemon-set.ts'
import { startDeploymentController } from './controllers/deployment/deployment.ts'
import { startEndpointSliceController } from './controllers/endpoint-slice/endpoint-slice.ts'
import { startEndpointsController } from './controllers/endpoints.ts'
import { startGarbageCollector } from './controllers/garbage-collector/garbage-collector.ts'
import { startNodeIpamController } from './controllers/node-ipam.ts'
import { startNodeLifecycleController } from './controllers/node-lifecycle/node-lifecycle.ts'
import { startPodGarbageCollector } from './controllers/pod-gc.ts'
import { startReplicaSetController } from './controllers/replica-set/replica-set.ts'
import { startRootCaPublisher } from './controllers/root-ca-publisher.ts'
import { startServiceAccountController } from './controllers/service-account.ts'
import { lazyController } from './lazy-controller.ts'
import { noExecuteTaints } from './node-taints.ts'

export const controllers: readonly NamedController[] = [
  { name: 'serviceaccount', start: startServiceAccountController },
  { name: 'root-ca-cert-publisher', start: startRootCaPublisher },
  { name: 'nodeipam', start: startNodeIpamController },
  { name: 'nodelifecycle', start: startNodeLifecycleController },
  lazyController({
    name: 'taint-eviction',
    wokenBy: [{ resource: nodes, concerns: (node) => noExecuteTaints(node as Node).length > 0 }],
    load: async () => (await import('./controllers/taint-eviction.ts')).startTaintEvictionController,
  }),
  lazyController({
    name: 'namespace',
    wokenBy: [{ resource: namespaces, concerns: isBeingDeleted }],
    load: async () => (await import('./controllers/namespace.ts')).startNamespaceController,
  }),
  { name: 'deployment', start: startDeploymentController },
  { name: 'replicaset', start: startReplicaSetController },
  lazyController({
    name: 'replicationcontroller',
    wokenBy: [{ resource: replicationControllers }],
    load: async () => (await import('./controllers/replication-controller.ts')).startReplicationControllerController,
  }),
  { name: 'daemonset', start: startDaemonSetController },
  lazyController({
    name: 'job',
    wokenBy: [{ resource: jobs }, { resource: pods, concerns: (pod) => controllerOf(pod)?.kind === 'Job' }],
    load: async () => (await import('./controllers/job/job.ts')).startJobController,
  }),
  lazyController({
    name: 'cronjob',
    wokenBy: [{ resource: cronJobs }],
    load: async () => (await import('./controllers/cron-job/cron-job.ts')).startCronJobController,
  }),
  lazyController({
    name: 'statefulset',
    wokenBy: [{ resource: statefulSets }],
    load: async () => (await import('./controllers/stateful-set/stateful-set.ts')).startStatefulSetController,
  }),
  lazyController({
    name: 'horizontal-pod-autoscaler',
    wokenBy: [{ resource: horizontalPodAutoscalers }],
    load: async () =>
      (await import('./controllers/horizontal-pod-autoscaler/horizontal-pod-autoscaler.ts'))
        .startHorizontalPodAutoscaler,
  }),
  lazyController({
    name: 'resourceclaim',
    wokenBy: [{ resource: pods, concerns: claimsDevices }, { resource: resourceClaims }],
    load: async () => (await import('./controllers/resource-claim/resource-claim.ts')).startResourceClaimController,
  }),
  lazyController({
    name: 'disruption',
    wokenBy: [{ resource: podDisruptionBudgets }],
    load: async () => (await import('./controllers/disruption/disruption.ts')).startDisruptionController,
  }),
  { name: 'endpoint', start: startEndpointsController },
  { name: 'endpointslice', start: startEndpointSliceController },
  lazyController({
    name: 'endpointslicemirroring',
    wokenBy: [{ resource: services, concerns: selectsNothing }],
    load: async () => (await import('./controllers/endpoint-slice-mirroring.ts')).startEndpointSliceMirroringController,
  }),
  { name: 'garbagecollector', start: startGarbageCollector },
  { name: 'podgc', start: startPodGarbageCollector },
  lazyController({
    name: 'persistentvolume-binder',
    wokenBy: [{ resource: persistentVolumeClaims }, { resource: persistentVolumes }],
    load: async () =>
      (await import('./controllers/persistent-volume/persistent-volume.ts')).startPersistentVolumeController,
  }),
  lazyController({
    name: 'persistentvolume-attach-detach',
    wokenBy: [
      { resource: persistentVolumes, concerns: (volume) => (volume as PersistentVolume).spec.csi !== undefined },
    ],
    load: async () => (await import('./controllers/persistent-volume/attach-detach.ts')).startAttachDetachController,
  }),
  lazyController({
    name: 'persistentvolume-expander',
    wokenBy: [{ resource: persistentVolumeClaims, concerns: asksForMore }],
    load: async () => (await import('./controllers/persistent-volume/volume-expand.ts')).startVolumeExpandController,
  }),
  lazyController({
    name: 'ephemeral-volume',
    wokenBy: [{ resource: pods, concerns: hasEphemeralVolumes }],
    load: async () =>
      (await import('./controllers/persistent-volume/ephemeral-volume.ts')).startEphemeralVolumeController,
  }),
  lazyController({
    name: 'pvc-protection',
    wokenBy: [{ resource: persistentVolumeClaims }],
    load: async () => (await import('./controllers/persistent-volume/storage-protection.ts')).startClaimProtection,
  }),
  lazyController({
    name: 'pv-protection',
    wokenBy: [{ resource: persistentVolumes, concerns: isBeingDeleted }],
    load: async () => (await import('./controllers/persistent-volume/storage-protection.ts')).startVolumeProtection,
  }),
  lazyController({
    name: 'volumeattributesclass-protection',
    wokenBy: [{ resource: volumeAttributesClasses }],
    load: async () => (await import('./controllers/persistent-volume/storage-protection.ts')).startClassProtection,
    delaysWatches: true,
  }),
  lazyController({
    name: 'validatingadmissionpolicy-status',
    wokenBy: [{ resource: validatingAdmissionPolicies }],
    load: async () =>
      (await import('./controllers/validating-admission-policy-status.ts'))
        .startValidatingAdmissionPolicyStatusController,
    delaysWatches: true,
  }),
  lazyController({
    name: 'serviceaccount-token',
    wokenBy: [{ resource: secrets, concerns: asksForToken }],
    load: async () => (await import('./controllers/service-account-token.ts')).startServiceAccountTokenController,
  }),
  lazyController({
    name: 'resourcequota',
    wokenBy: [{ resource: resourceQuotas }],
    load: async () => (await import('./controllers/resource-quota.ts')).startResourceQuotaController,
  }),
  lazyController({
    name: 'csrsigning',
    wokenBy: [{ resource: certificateSigningRequests }],
    load: async () => (await import('./controllers/csr-signing.ts')).startCsrSigningController,
  }),
  lazyController({
    name: 'csrapproving',
    wokenBy: [{ resource: certificateSigningRequests }],
    load: async () => (await import('./controllers/csr-approving.ts')).startCsrApprovingController,
  }),
  lazyController({
    name: 'csrcleaner',
    wokenBy: [{ resource: certificateSigningRequests }],
    load: async () => (await import('./controllers/csr-cleaner.ts')).startCsrCleanerController,
  }),
  lazyController({
    name: 'bootstrapsigner',
    wokenBy: [{ resource: secrets, concerns: isBootstrapToken }],
    load: async () => (await import('./controllers/bootstrap-tokens.ts')).startBootstrapSigner,
  }),
  lazyController({
    name: 'tokencleaner',
    wokenBy: [{ resource: secrets, concerns: isBootstrapToken }],
    load: async () => (await import('./controllers/bootstrap-tokens.ts')).startTokenCleaner,
  }),
  lazyController({
    name: 'clusterrole-aggregation',
    wokenBy: [{ resource: clusterRoles, concerns: mayAggregate }],
    load: async () => (await import('./controllers/cluster-role-aggregation.ts')).startClusterRoleAggregationController,
  }),
  lazyController({
    name: 'ttl-after-finished',
    wokenBy: [{ resource: jobs }],
    load: async () => (await import('./controllers/ttl-after-finished.ts')).startTtlAfterFinishedController,
  }),
]

/** The API server maintains the slices of its own Service. */
function selectsNothing(service: KubeObject): boolean {
  return !(service as Service).spec.selector && service.metadata.name !== 'kubernetes'
}

function claimsDevices(pod: KubeObject): boolean {
  return (pod as Pod).spec.resourceClaims !== undefined
}

function hasEphemeralVolumes(pod: KubeObject): boolean {
  return (pod as Pod).spec.volumes?.some(({ ephemeral }) => ephemeral) === true
}

function isBeingDeleted({ metadata }: KubeObject): boolean {
  return metadata.deletionTimestamp !== undefined
}

/** A bound claim whose request differs from its capacity, which is rare. */
function asksForMore(claim: KubeObject): boolean {
  const { spec, status } = claim as PersistentVolumeClaim
  return status?.phase === 'Bound' && spec.resources?.requests?.['storage'] !== status.capacity?.['storage']
}

/** The default roles are pre-aggregated, so only roles written by others may need aggregation. */
function mayAggregate(role: KubeObject): boolean {
  const { managedFields = [], labels } = role.metadata
  const isOthers = managedFields.some(({ manager }) => manager !== 'kube-apiserver' && manager !== aggregator)
  return isOthers && (labels !== undefined || 'aggregationRule' in role)
}

const aggregator = 'clusterrole-aggregation-controller'

function isBootstrapToken({ metadata }: KubeObject): boolean {
  return metadata.name.startsWith('bootstrap-token-')
}

function asksForToken(secret: KubeObject): boolean {
  return (secret as { readonly type?: string }).type === 'kubernetes.io/service-account-token'
}
