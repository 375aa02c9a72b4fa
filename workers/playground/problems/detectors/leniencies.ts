// The notes that follow from the objects alone. Those that only a model knows of are in reported.ts.
import { retirementOf } from '#workers/apimachinery/retired-software.ts'
import { ignoresPolicies } from '#workers/well-known/ignores-policies.ts'
import { hasUncheckedUser } from '#workers/well-known/unchecked-user.ts'
import { containersOf } from '../apps.ts'
import { because } from '../causes/table.ts'
import { describeCommand, type Finding, keyFor } from '../finding.ts'
import { runsAsRoot } from '../official-images.ts'
import type { Survey } from '../survey.ts'

const policyPlugin = /kube-network-policies|calico|cilium|kube-router|antrea|weave-npc/

export function* minikubePolicyWarnings({ context, apps }: Survey): Iterable<Finding> {
  if (!context.list('Node').some(ignoresPolicies)) return
  if (apps.some(({ spec }) => spec.containers.some(({ image = '' }) => policyPlugin.test(image)))) return
  for (const policy of context.list('NetworkPolicy'))
    yield {
      ...because('minikube-network-policy', { policy: policy.metadata.name }),
      object: keyFor(policy),
      subject: policy.metadata.namespace ?? '',
      evidence: '',
      command: describeCommand(policy),
    }
}

export function* nonRootNotes(survey: Survey): Iterable<Finding> {
  for (const { object, specField, pods } of survey.apps)
    for (const pod of pods.filter(({ status }) => status?.phase !== 'Pending').slice(0, 1))
      for (const { container, field } of containersOf(pod.spec)) {
        const { runAsNonRoot, runAsUser } = { ...pod.spec.securityContext, ...container.securityContext }
        if (
          runAsNonRoot &&
          runAsUser === undefined &&
          !runsAsRoot(container.image ?? '') &&
          (survey.isStandIn(pod, container) || hasUncheckedUser(container.image ?? ''))
        )
          yield {
            ...because('assumed-non-root', { image: container.image ?? '' }),
            object: keyFor(object),
            field: `${specField}.${field}.image`,
            evidence: '',
            command: describeCommand(pod),
          }
      }
}

export function* retiredImageNotes({ apps }: Survey): Iterable<Finding> {
  for (const { object, spec, specField } of apps)
    for (const { container, field } of containersOf(spec))
      if (container.image && retirementOf(container.image))
        yield {
          ...because('retired-software', { subject: container.image }),
          object: keyFor(object),
          field: `${specField}.${field}.image`,
          evidence: container.image,
          command: describeCommand(object),
        }
}
