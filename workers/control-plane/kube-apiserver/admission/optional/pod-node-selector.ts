// Gives the pods of a namespace its node selector. Like plugin/pkg/admission/podnodeselector.
import { stringAt } from '#workers/apimachinery/json-value.ts'
import type { Labels } from '#workers/apimachinery/label-selector.ts'
import type { Pod } from '#workers/apis/core/types.ts'
import { forbid, type OptionalPlugin, writes } from './optional-plugin.ts'

const annotation = 'scheduler.alpha.kubernetes.io/node-selector'

export const podNodeSelector: OptionalPlugin = (config) => ({
  admit(attributes, object, lookup) {
    if (!writes(attributes, 'pods') || attributes.operation !== 'CREATE') return object
    const labelsOf = (text: string): Labels =>
      Object.fromEntries(
        text
          .split(',')
          .filter(Boolean)
          .map((term) => {
            const pair = term.split('=').map((part) => part.trim())
            return pair.length === 2 ? pair : forbid(attributes, `invalid selector: [${term}]`)
          }),
      )
    const configured = (key: string) => stringAt(config, 'podNodeSelectorPluginConfig', key)
    const namespace = lookup.get('namespaces', '', '', attributes.namespace)
    const required = labelsOf(namespace?.metadata.annotations?.[annotation] ?? configured('clusterDefaultNodeSelector'))
    const { spec } = object as Partial<Pod>
    const nodeSelector = { ...required, ...spec?.nodeSelector }
    if (Object.entries(required).some(([key, value]) => nodeSelector[key] !== value))
      forbid(attributes, 'pod node label selector conflicts with its namespace node label selector')
    const allowed = labelsOf(configured(attributes.namespace))
    if (Object.keys(allowed).length > 0 && Object.entries(nodeSelector).some(([key, value]) => allowed[key] !== value))
      forbid(attributes, 'pod node label selector labels conflict with its namespace whitelist')
    return Object.keys(required).length === 0 ? object : { ...object, spec: { ...spec, nodeSelector } }
  },
})
