// The immutable specs of the mandatory FlowSchemas and priority levels. Like MandatoryFlowSchemas and
// MandatoryPriorityLevelConfigurations in pkg/apis/flowcontrol/bootstrap.
import type { FlowSchemaSpec, PolicyRulesWithSubjects, PriorityLevelConfigurationSpec, Subject } from './types.ts'

export const groupSubject = (name: string): Subject => ({ kind: 'Group', group: { name } })
export const everybody = [groupSubject('system:unauthenticated'), groupSubject('system:authenticated')]

export const everything: Omit<PolicyRulesWithSubjects, 'subjects'> = {
  resourceRules: [{ apiGroups: ['*'], clusterScope: true, namespaces: ['*'], resources: ['*'], verbs: ['*'] }],
  nonResourceRules: [{ nonResourceURLs: ['*'], verbs: ['*'] }],
}

type Mandatory<T> = { readonly exempt: T; readonly 'catch-all': T }

export const mandatoryFlowSchemas: Mandatory<FlowSchemaSpec> = {
  exempt: {
    priorityLevelConfiguration: { name: 'exempt' },
    matchingPrecedence: 1,
    rules: [{ subjects: [groupSubject('system:masters')], ...everything }],
  },
  'catch-all': {
    priorityLevelConfiguration: { name: 'catch-all' },
    matchingPrecedence: 10_000,
    distinguisherMethod: { type: 'ByUser' },
    rules: [{ subjects: everybody, ...everything }],
  },
}

export const mandatoryPriorityLevels: Mandatory<PriorityLevelConfigurationSpec> = {
  exempt: { type: 'Exempt', exempt: { nominalConcurrencyShares: 0, lendablePercent: 0 } },
  'catch-all': {
    type: 'Limited',
    limited: { nominalConcurrencyShares: 5, lendablePercent: 0, limitResponse: { type: 'Reject' } },
  },
}

export function isMandatory(name: string): name is keyof Mandatory<unknown> {
  return name === 'exempt' || name === 'catch-all'
}
