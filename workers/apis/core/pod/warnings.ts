// Warnings for pod settings that are valid but probably unintended. Like pkg/api/pod/warnings.go.
import { deepEqual } from '#workers/apimachinery/deep-equal.ts'
import { dns1123LabelErrors } from '#workers/apimachinery/name-validation.ts'
import type { Pod, PodTemplateSpec } from '../types.ts'
import { oldAnnotationRules } from './old-annotations.ts'
import { podSpecChecks } from './spec-checks.ts'

export function podWarnings(pod: Pod, old: Pod | undefined): string[] {
  if (old !== undefined && deepEqual(pod.spec, old.spec)) return []
  const grace = pod.spec.terminationGracePeriodSeconds ?? 0
  const negative =
    'spec.terminationGracePeriodSeconds: must be >= 0; negative values are invalid and will be treated as 1'
  const rules = oldAnnotationRules()
  return [
    ...((!old && rules?.appArmorWarnings(pod)) || []),
    ...(old ? [] : podNameWarnings(pod.metadata.name, "the Pod's hostname")),
    ...podSpecChecks().warnings(
      pod.spec,
      'spec',
      rules?.annotationWarnings(pod.metadata.annotations, pod.spec, 'metadata.annotations', false),
    ),
    ...(grace < 0 ? [negative] : []),
  ]
}

/** A pod's name becomes its host name, and is derived from its workload's name. */
export function podNameWarnings(name: string, use = 'Pod names and hostnames'): string[] {
  const problems = dns1123LabelErrors(name)
  if (problems.length === 0) return []
  const advice = `a DNS label is recommended: [${problems.join(' ')}]`
  return [`metadata.name: this is used in ${use}, which can result in surprising behavior; ${advice}`]
}

export function podTemplateWarnings(
  template: PodTemplateSpec,
  old: PodTemplateSpec | undefined,
  path = 'spec.template.spec',
): string[] {
  if (old !== undefined && deepEqual(template, old)) return []
  const grace = template.spec.terminationGracePeriodSeconds ?? 0
  const negative = `${path}.terminationGracePeriodSeconds: must be >= 0; negative values are invalid and will be treated as 1`
  const annotations = `${path.replace(/spec$/, 'metadata')}.annotations`
  return [
    ...podSpecChecks().warnings(
      template.spec,
      path,
      oldAnnotationRules()?.annotationWarnings(template.metadata?.annotations, template.spec, annotations, true),
    ),
    ...(grace < 0 ? [negative] : []),
  ]
}
