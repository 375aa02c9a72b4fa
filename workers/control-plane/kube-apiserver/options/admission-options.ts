// Applies the admission flags when they differ from kubeadm's. Like pkg/kubeapiserver/options/admission.go.

import { forbidden } from '#workers/apimachinery/field-error.ts'
import { invalidStatus } from '#workers/apimachinery/status-error.ts'
import type { Container, Pod, PodSpec } from '#workers/apis/core/types.ts'
import { klog } from '#workers/component-base/klog.ts'
import { failConfig, withErrorPrefix } from '#workers/component-base/run.ts'
import type { Flags } from '#workers/lib/flags/pflag.ts'
import type { Host } from '#workers/simulation/host.ts'
import { reportNoEffect } from '#workers/simulation/unsupported.ts'
import type { AdmissionPlugin } from '../admission/admission.ts'
import { admissionPlugins } from '../admission/admission-plugins.ts'
import { defaultTolerationSeconds } from '../admission/default-toleration-seconds.ts'
import { optionalPlugins } from '../admission/optional/catalog.ts'
import { namespaceAutoProvision } from '../admission/optional/namespace-auto-provision.ts'
import { configuredPodSecurity } from '../admission/pod-security/configuration.ts'
import { reject } from '../status-error.ts'
import { readAdmissionConfig } from './admission-config.ts'
import { defaultPlugins } from './flag-catalog.ts'

const optional = [
  'AlwaysAdmit',
  'AlwaysPullImages',
  'NamespaceAutoProvision',
  'NodeRestriction',
  ...Object.keys(optionalPlugins),
]
const unsupported = ['AlwaysDeny', 'NamespaceExists', 'PodTolerationRestriction']

export function configuredPlugins(host: Host, flags: Flags): readonly AdmissionPlugin[] {
  const [enabled, disabled] = [
    pluginNames(flags, 'enable-admission-plugins'),
    pluginNames(flags, 'disable-admission-plugins'),
  ]
  const both = enabled.filter((name) => disabled.includes(name))
  if (both.length > 0)
    failConfig(`[${both.join(' ')}] in enable-admission-plugins and disable-admission-plugins overlapped`)
  const skip = (feature: string): void =>
    reportNoEffect(host, feature, (text) => klog(host, 'W', 'plugins.go:157', text))
  for (const name of enabled) if (unsupported.includes(name)) skip(`Admission plugin ${name}`)
  for (const name of disabled) if (name.startsWith('Certificate')) skip(`Disabling the admission plugin ${name}`)
  const tolerations = defaultTolerationSeconds(
    flags.int('default-not-ready-toleration-seconds'),
    flags.int('default-unreachable-toleration-seconds'),
  )
  const configs = readAdmissionConfig(host, flags.string('admission-control-config-file'))
  for (const name of configs.keys())
    if (defaultPlugins.includes(name) && name !== 'PodSecurity')
      skip(`The configuration of the admission plugin ${name}`)
  const init = (name: string, create: () => AdmissionPlugin) =>
    withErrorPrefix(`failed to apply admission: couldn't init admission plugin "${name}"`, create)
  const added = Object.entries(optionalPlugins)
    .filter(([name]) => enabled.includes(name))
    .map(([name, create]) => init(name, () => ({ name, ...create(configs.get(name), host) })))
  return [
    namespaceAutoProvision,
    alwaysPullImages,
    ...(flags.bool('allow-privileged') ? [] : [denyPrivileged]),
    ...admissionPlugins,
  ]
    .flatMap((plugin) => (plugin.name === 'Priority' ? [...added, plugin] : [plugin]))
    .filter(({ name }) =>
      optional.includes(name) ? enabled.includes(name) : !disabled.includes(name) || name.startsWith('Certificate'),
    )
    .map((plugin) => {
      const config = plugin.name === 'PodSecurity' && configs.get(plugin.name)
      if (config) return init(plugin.name, () => configuredPodSecurity(config))
      return plugin.name === tolerations.name ? tolerations : plugin
    })
}

function pluginNames(flags: Flags, flag: string): readonly string[] {
  const unknown = flags.all(flag).find((name) => ![...defaultPlugins, ...optional, ...unsupported].includes(name))
  return unknown === undefined ? flags.all(flag) : failConfig(`${flag} plugin "${unknown}" is unknown`)
}

const alwaysPullImages: AdmissionPlugin = {
  name: 'AlwaysPullImages',
  admit: ({ kind, operation, subresource }, object) => {
    if (kind.group !== '' || kind.plural !== 'pods' || operation !== 'CREATE' || subresource !== '') return object
    const spec: Partial<PodSpec> = (object as Partial<Pod>).spec ?? {}
    const pulled = (containers: readonly Container[] = []) =>
      containers.map((one) => ({ ...one, imagePullPolicy: 'Always' }))
    return {
      ...object,
      spec: {
        ...spec,
        containers: pulled(spec.containers),
        ...(spec.initContainers && { initContainers: pulled(spec.initContainers) }),
        ...(spec.volumes && {
          volumes: spec.volumes.map((one) =>
            one.image ? { ...one, image: { ...one.image, pullPolicy: 'Always' } } : one,
          ),
        }),
      },
    }
  },
}

/** Unlike Kubernetes, which checks --allow-privileged in validation: templates pass, and their pods are rejected. */
const denyPrivileged: AdmissionPlugin = {
  name: 'DenyPrivileged',
  validate: ({ kind, operation, subresource, name, object }) => {
    if (kind.group !== '' || kind.plural !== 'pods' || operation !== 'CREATE' || subresource !== '') return
    const errors = (['containers', 'initContainers'] as const).flatMap((list) =>
      ((object as Pod).spec[list] ?? []).flatMap(({ securityContext }, i) =>
        securityContext?.privileged
          ? [forbidden(`spec.${list}[${i}].securityContext.privileged`, 'disallowed by cluster policy')]
          : [],
      ),
    )
    if (errors.length > 0) reject(invalidStatus(kind, name, errors))
  },
}
