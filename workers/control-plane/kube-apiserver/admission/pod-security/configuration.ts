// Pod Security with the cluster-wide defaults and the exemptions of a PodSecurityConfiguration.
import { at, type JsonObject, listAt } from '#workers/apimachinery/json-value.ts'
import { failConfig } from '#workers/component-base/run.ts'
import { checkFields, checkType } from '../../options/config-file.ts'
import type { AdmissionPlugin } from '../admission.ts'
import { concernsPodSecurity } from '../concerns.ts'
import { templateOf, validatePodSecurity } from '../pod-security.ts'

export function configuredPodSecurity(config: JsonObject): AdmissionPlugin {
  checkType(config, 'PodSecurityConfiguration', /^pod-security\.admission\.config\.k8s\.io\/v1(alpha1|beta1)?$/, [
    'defaults',
    'exemptions',
  ])
  checkFields(
    config['defaults'],
    ['enforce', 'audit', 'warn'].flatMap((mode) => [mode, `${mode}-version`]),
    'defaults.',
  )
  checkFields(config['exemptions'], ['usernames', 'runtimeClasses', 'namespaces'], 'exemptions.')
  const defaults: Record<string, string> = {}
  for (const [key, value] of Object.entries(config['defaults'] ?? {})) {
    const [pattern, rule] = key.endsWith('-version')
      ? [/^(latest|v1\.(0|[1-9]\d*))$/, 'must be "latest" or "v1.x"']
      : [/^(privileged|baseline|restricted)$/, 'must be one of privileged, baseline, restricted']
    if (value === '' || value === null) continue
    if (!pattern.test(String(value)))
      failConfig(`PodSecurity invalid: defaults.${key}: Invalid value: "${value}": ${rule}`)
    defaults[key] = String(value)
  }
  const isExempt = (list: string, name: unknown) => listAt(config, 'exemptions', list).includes(name)
  return {
    name: 'PodSecurity',
    validate(attributes, lookup) {
      if (!concernsPodSecurity(attributes, lookup, true)) return
      const isSkipped =
        attributes.kind.plural !== 'namespaces' &&
        (isExempt('namespaces', attributes.namespace) ||
          isExempt('usernames', attributes.context.user.name) ||
          isExempt('runtimeClasses', at(templateOf(attributes), 'spec', 'runtimeClassName')))
      if (!isSkipped) validatePodSecurity(attributes, lookup, defaults)
    },
  }
}
