// The default admission plugins, in the order in which they run. A new plugin is one file in admission/ and one line
// here. Like pkg/kubeapiserver/options/plugins.go.

import { type AdmissionPlugin, lazyPlugin } from './admission.ts'
import {
  concernsCertificates,
  concernsClaims,
  concernsDevices,
  concernsEscalation,
  concernsIngresses,
  concernsLimits,
  concernsNodes,
  concernsPodSecurity,
  concernsQuota,
  concernsResize,
  concernsRuntime,
  isConfigured,
} from './concerns.ts'
import { defaultTolerationSeconds } from './default-toleration-seconds.ts'
import { namespaceLifecycle } from './namespace-lifecycle.ts'
import { podTopologyLabels } from './pod-topology-labels.ts'
import { priority } from './priority.ts'
import { rarePodFields } from './rare-pod-fields.ts'
import { serviceAccount } from './service-account.ts'
import { taintNodesByCondition } from './taint-nodes-by-condition.ts'
import { unservedFields } from './unserved-fields.ts'

export const admissionPlugins: readonly AdmissionPlugin[] = [
  rarePodFields,
  lazyPlugin('RBACEscalation', ['admit'], concernsEscalation, () => import('../authorization/escalation.ts')),
  namespaceLifecycle,
  lazyPlugin('LimitRanger', ['admit', 'validate'], concernsLimits, () => import('./limit-ranger.ts')),
  serviceAccount,
  lazyPlugin('NodeRestriction', ['admit', 'validate'], concernsNodes, () => import('./node-restriction.ts')),
  taintNodesByCondition,
  lazyPlugin('PodSecurity', ['validate'], concernsPodSecurity, () => import('./pod-security.ts')),
  priority,
  defaultTolerationSeconds(),
  lazyPlugin('Certificates', ['validate'], concernsCertificates, () => import('./certificates.ts')),
  lazyPlugin('DefaultStorageClass', ['admit'], concernsClaims, () => import('./default-storage-class.ts')),
  lazyPlugin(
    'StorageObjectInUseProtection',
    ['admit'],
    concernsClaims,
    () => import('./storage-object-in-use-protection.ts'),
  ),
  lazyPlugin(
    'PersistentVolumeClaimResize',
    ['validate'],
    concernsClaims,
    () => import('./persistent-volume-claim-resize.ts'),
  ),
  lazyPlugin('DRAAdminAccess', ['validate'], concernsDevices, () => import('./device-admin-access.ts')),
  lazyPlugin('RuntimeClass', ['admit', 'validate'], concernsRuntime, () => import('./runtime-class.ts')),
  lazyPlugin('DefaultIngressClass', ['admit'], concernsIngresses, () => import('./default-ingress-class.ts')),
  podTopologyLabels,
  lazyPlugin('PodResizeValidator', ['validate'], concernsResize, () => import('./pod-resize-validator.ts')),
  {
    ...lazyPlugin(
      'MutatingAdmissionPolicy',
      ['admit'],
      isConfigured('mutatingadmissionpolicybindings'),
      () => import('./mutating-admission-policy.ts'),
    ),
    mayReinvoke: true,
  },
  {
    ...lazyPlugin('MutatingAdmissionWebhook', ['admit'], isConfigured('mutatingwebhookconfigurations'), async () => ({
      plugin: (await import('./webhooks.ts')).mutating,
    })),
    mayReinvoke: true,
  },
  // Runs again, because policies and webhooks may have added such fields.
  rarePodFields,
  lazyPlugin(
    'ValidatingAdmissionPolicy',
    ['validate'],
    isConfigured('validatingadmissionpolicybindings'),
    () => import('./validating-admission-policy.ts'),
  ),
  lazyPlugin('ValidatingAdmissionWebhook', ['validate'], isConfigured('validatingwebhookconfigurations'), async () => ({
    plugin: (await import('./webhooks.ts')).validating,
  })),
  unservedFields,
  lazyPlugin('ResourceQuota', ['validate'], concernsQuota, () => import('./resource-quota.ts')),
]
