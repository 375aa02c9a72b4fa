// The default admission plugins, in the order in which they run. A new plugin is one file in admission/ and one line
// here. Like pkg/kubeapiserver/options/plugins.go.

import { type AdmissionPlugin, latePlugin } from './admission.ts'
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

export const admissionPlugins: readonly AdmissionPlugin[] = [
  rarePodFields,
  latePlugin('RBACEscalation', ['admit'], concernsEscalation, () => import('../authorization/escalation.ts')),
  namespaceLifecycle,
  latePlugin('LimitRanger', ['admit', 'validate'], concernsLimits, () => import('./limit-ranger.ts')),
  serviceAccount,
  latePlugin('NodeRestriction', ['admit', 'validate'], concernsNodes, () => import('./node-restriction.ts')),
  taintNodesByCondition,
  latePlugin('PodSecurity', ['validate'], concernsPodSecurity, () => import('./pod-security.ts')),
  priority,
  defaultTolerationSeconds(),
  latePlugin('Certificates', ['validate'], concernsCertificates, () => import('./certificates.ts')),
  latePlugin('DefaultStorageClass', ['admit'], concernsClaims, () => import('./default-storage-class.ts')),
  latePlugin(
    'StorageObjectInUseProtection',
    ['admit'],
    concernsClaims,
    () => import('./storage-object-in-use-protection.ts'),
  ),
  latePlugin(
    'PersistentVolumeClaimResize',
    ['validate'],
    concernsClaims,
    () => import('./persistent-volume-claim-resize.ts'),
  ),
  latePlugin('DRAAdminAccess', ['validate'], concernsDevices, () => import('./device-admin-access.ts')),
  latePlugin('RuntimeClass', ['admit', 'validate'], concernsRuntime, () => import('./runtime-class.ts')),
  latePlugin('DefaultIngressClass', ['admit'], concernsIngresses, () => import('./default-ingress-class.ts')),
  podTopologyLabels,
  latePlugin('PodResizeValidator', ['validate'], concernsResize, () => import('./pod-resize-validator.ts')),
  {
    ...latePlugin(
      'MutatingAdmissionPolicy',
      ['admit'],
      isConfigured('mutatingadmissionpolicybindings'),
      () => import('./mutating-admission-policy.ts'),
    ),
    mayReinvoke: true,
  },
  {
    ...latePlugin('MutatingAdmissionWebhook', ['admit'], isConfigured('mutatingwebhookconfigurations'), async () => ({
      plugin: (await import('./webhooks.ts')).mutating,
    })),
    mayReinvoke: true,
  },
  // Runs again, because policies and webhooks may have added such fields.
  rarePodFields,
  latePlugin(
    'ValidatingAdmissionPolicy',
    ['validate'],
    isConfigured('validatingadmissionpolicybindings'),
    () => import('./validating-admission-policy.ts'),
  ),
  latePlugin('ValidatingAdmissionWebhook', ['validate'], isConfigured('validatingwebhookconfigurations'), async () => ({
    plugin: (await import('./webhooks.ts')).validating,
  })),
  latePlugin('ResourceQuota', ['validate'], concernsQuota, () => import('./resource-quota.ts')),
]
