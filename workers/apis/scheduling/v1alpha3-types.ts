// Written by scripts/gen-api-types.mjs from api-facts.json. Objects are shared by reference and never changed.

export type TopologyConstraint = {
  readonly key: string
}

export type WorkloadPodGroupAllDisruptionMode = Readonly<Record<string, never>>

export type WorkloadPodGroupBasicSchedulingPolicy = Readonly<Record<string, never>>

export type WorkloadPodGroupDisruptionMode = {
  readonly all?: WorkloadPodGroupAllDisruptionMode | undefined
  readonly single?: WorkloadPodGroupSingleDisruptionMode | undefined
}

export type WorkloadPodGroupGangSchedulingPolicy = {
  readonly minCount?: number | undefined
}

export type WorkloadPodGroupResourceClaim = {
  readonly name: string
  readonly resourceClaimName?: string | undefined
  readonly resourceClaimTemplateName?: string | undefined
}

export type WorkloadPodGroupSchedulingConstraints = {
  readonly topology?: readonly TopologyConstraint[] | undefined
}

export type WorkloadPodGroupSchedulingPolicy = {
  readonly basic?: WorkloadPodGroupBasicSchedulingPolicy | undefined
  readonly gang?: WorkloadPodGroupGangSchedulingPolicy | undefined
}

export type WorkloadPodGroupSingleDisruptionMode = Readonly<Record<string, never>>
