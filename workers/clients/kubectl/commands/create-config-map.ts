// kubectl create configmap.
import { generator } from '../creation.ts'
import { configMapData, dataFlags, readData, withAppendedHash } from '../data-sources.ts'
import { configMapKind } from '../resource/kinds.ts'

export const createConfigMap = generator({
  name: 'configmap',
  aliases: ['cm'],
  short: 'Create a config map from a local file, directory or literal value',
  usage: 'NAME [--from-file=[key=]source] [--from-literal=key1=value1] [--dry-run=server|client|none] [options]',
  resource: configMapKind,
  failure: 'failed to create configmap: ',
  flags: dataFlags,
  build(context, name) {
    return withAppendedHash(context, {
      kind: 'ConfigMap',
      apiVersion: 'v1',
      metadata: { name },
      ...configMapData(Object.entries(readData(context, 'ConfigMap'))),
    })
  },
})
