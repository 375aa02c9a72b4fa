// Reads --admission-control-config-file. Like apiserver/pkg/admission/config.go.
import { at, isObject, type JsonObject, listAt, stringAt } from '#workers/apimachinery/json-value.ts'
import { withErrorPrefix } from '#workers/component-base/run.ts'
import { absolutePath, dirname } from '#workers/os/fs/path.ts'
import type { Host } from '#workers/simulation/host.ts'
import { checkFields, checkType, readConfigFile } from './config-file.ts'

/** The configuration of each plugin that has one, inline or in a file of its own. */
export function readAdmissionConfig(host: Host, path: string): ReadonlyMap<string, JsonObject> {
  if (path === '') return new Map()
  return withErrorPrefix(
    `failed to apply admission: unable to read admission control configuration from "${path}"`,
    () => {
      const file = readConfigFile(host, path)
      // The form from before AdmissionConfiguration, which these two plugins still accept.
      if (file['kind'] === undefined && (file['imagePolicy'] ?? file['podNodeSelectorPluginConfig']))
        return new Map([
          ['ImagePolicyWebhook', file],
          ['PodNodeSelector', file],
        ])
      checkType(file, 'AdmissionConfiguration', /^apiserver\.(config\.k8s\.io\/v1|k8s\.io\/v1alpha1)$/, ['plugins'])
      const configs = new Map<string, JsonObject>()
      for (const [i, plugin] of listAt(file, 'plugins').entries()) {
        checkFields(plugin, ['name', 'path', 'configuration'], `plugins[${i}].`)
        const own = stringAt(plugin, 'path')
        const config = at(plugin, 'configuration') ?? (own && readConfigFile(host, absolutePath(dirname(path), own)))
        if (isObject(config)) configs.set(stringAt(plugin, 'name'), config)
      }
      return configs
    },
  )
}
