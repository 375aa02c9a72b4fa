// Selector and template validation for the workloads of the apps group.
import type { FieldError } from '../../apimachinery/field-error.ts'
import { firstErrors, forbidden, invalid, notSupported, required } from '../../apimachinery/field-error.ts'
import { matchesLabelSelector } from '../../apimachinery/label-selector.ts'
import type { LabelSelector } from '../../apimachinery/meta-types.ts'
import { validatePodTemplate } from '../core/pod/validation.ts'
import type { PodTemplateSpec } from '../core/types.ts'
import { validateLabelSelector } from '../object-meta-validation.ts'

/** The selector is required and must not be empty. `kind` is spelled as in upstream's message. */
export function validateSelector(selector: LabelSelector | undefined, kind: string): FieldError[] {
  if (selector === undefined) return [required('spec.selector')]
  const errors = validateLabelSelector(selector, 'spec.selector')
  if (isEmptySelector(selector))
    errors.push(invalid('spec.selector', selector, `empty selector is invalid for ${kind}`))
  return errors
}

/** Whether the selector is well formed. Like LabelSelectorAsSelector, which reports no field path. */
export function isValidSelector(selector: LabelSelector | undefined): boolean {
  return firstErrors(() => validateLabelSelector(selector, '')).length === 0
}

/** The selector must match the template's labels. An invalid selector is reported elsewhere. */
export function validateSelectsTemplate(selector: LabelSelector | undefined, template: PodTemplateSpec): FieldError[] {
  if (!isValidSelector(selector)) return []
  const labels = template.metadata?.labels
  if (matchesLabelSelector(selector, labels)) return []
  return [invalid('spec.template.metadata.labels', labels, '`selector` does not match template `labels`')]
}

/** For Deployments and ReplicaSets, the template is validated only if the selector is valid. */
export function validateSelectedTemplate(
  selector: LabelSelector | undefined,
  template: PodTemplateSpec,
  kind: string,
): FieldError[] {
  if (!isValidSelector(selector)) return [invalid('spec.selector', selector, 'invalid label selector')]
  return [...validateSelectsTemplate(selector, template), ...validateLastingTemplate(template, kind)]
}

/** Validates the template of long-running pods. `kind` is spelled as in upstream's message. */
export function validateLastingTemplate(template: PodTemplateSpec, kind: string): FieldError[] {
  const errors = validatePodTemplate(template, 'spec.template')
  const { restartPolicy, activeDeadlineSeconds } = template.spec
  if (restartPolicy !== 'Always') {
    errors.push(notSupported('spec.template.spec.restartPolicy', restartPolicy ?? '', ['Always']))
  }
  if (activeDeadlineSeconds !== undefined) {
    const detail = `activeDeadlineSeconds in ${kind} is not Supported`
    errors.push(forbidden('spec.template.spec.activeDeadlineSeconds', detail))
  }
  return errors
}

export function isEmptySelector(selector: LabelSelector): boolean {
  return Object.keys(selector.matchLabels ?? {}).length === 0 && (selector.matchExpressions ?? []).length === 0
}
