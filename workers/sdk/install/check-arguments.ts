// What `install` refuses before it applies anything.
import { isObject, stringAt } from '../../apimachinery/json-value.ts'
import type { InstallOptions, Source } from '../api.ts'
import { checkKeys, invalid } from '../invalid-argument.ts'

export function checkArguments(sources: readonly Source[], options: InstallOptions): void {
  checkKeys(options, ['namespace', 'standIns', 'onProgress'])
  const { namespace = 'default', standIns = false, onProgress } = options
  if (typeof namespace !== 'string' || !/^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$/.test(namespace))
    invalid('namespace', 'the name of a namespace', namespace)
  if (typeof standIns !== 'boolean') invalid('standIns', 'true or false', standIns)
  if (onProgress !== undefined && typeof onProgress !== 'function') invalid('onProgress', 'a function', onProgress)
  if (!Array.isArray(sources)) invalid('sources', 'an array', sources)
  for (const [index, source] of sources.entries())
    if (!isSource(source))
      invalid(`sources[${index}]`, '{ file, content }, { url } or { tool, directory, files }', source)
}

function isSource(source: unknown): boolean {
  if (!isObject(source)) return false
  const isContent = (value: unknown): boolean => typeof value === 'string' || ArrayBuffer.isView(value)
  if ('file' in source) return stringAt(source, 'file') !== '' && isContent(source['content'])
  if ('url' in source) return /^https?:\/\//.test(stringAt(source, 'url'))
  const { tool, files, values = [], set = [] } = source
  checkKeys(source, ['tool', 'directory', 'files', ...(tool === 'helm' ? ['values', 'set', 'release'] : [])])
  const lists = [isObject(files) && Object.values(files), values, set]
  return (
    (tool === 'helm' || tool === 'kustomize') &&
    stringAt(source, 'directory') !== '' &&
    lists.every((list) => Array.isArray(list) && list.every(isContent))
  )
}
