// Which arguments and mounted files the simulation interprets. A placeholder in one of them would change what runs.
import { parseImageReference } from '#workers/apimachinery/image-reference.ts'
import { at, listAt, stringAt } from '#workers/apimachinery/json-value.ts'
import { behaviorOf } from '#workers/images/images.ts'
import { templatePaths } from '../../references/table.ts'

/** Whether the entry `key` of the ConfigMap or Secret `name` is a script or a configuration that a container's program reads. */
export type IsProgramFile = (kind: string, name: string, key: string, text: string) => boolean

type Mount = { readonly kind: string; readonly source: unknown; readonly mount: unknown; readonly container: unknown }

const shell = /^(?:ba|da|a|z)?sh$/
/** The languages that the models of images read. */
const modeledFile = /\.(?:[cm]?js|sql|conf|cnf|acl|template|html?|css)$|(?:^|\/)package\.json$/

/** Whether a model runs the container's program. A stand-in reads nothing but the hosts in its settings. */
export function isModeled(container: unknown): boolean {
  const reference = parseImageReference(stringAt(container, 'image'))
  if (!reference) return false
  const behavior = behaviorOf(reference.repository)
  return behavior ? behavior.standIn !== 'image' : reference.repository.startsWith('registry.k8s.io/')
}

/** Every image has a shell, so the scripts of a stand-in run too. */
export function startsShell([program]: readonly unknown[]): boolean {
  return shell.test(String(program).replace(/.*\//, ''))
}

export function programFilesOf(objects: readonly unknown[]): IsProgramFile {
  const mounts = objects.flatMap(mountsOf)
  return (kind, name, key, text) =>
    mounts.some(({ kind: own, source, mount, container }) => {
      if (own !== kind || (stringAt(source, 'secretName') || stringAt(source, 'name')) !== name) return false
      const item = listAt(source, 'items').find((one) => stringAt(one, 'key') === key)
      const [file, subPath] = [stringAt(item, 'path') || key, stringAt(mount, 'subPath')]
      if (subPath && subPath !== file) return false
      const path = subPath ? stringAt(mount, 'mountPath') : `${stringAt(mount, 'mountPath').replace(/\/$/, '')}/${file}`
      const line = [...listAt(container, 'command'), ...listAt(container, 'args')].map(String)
      const isArgument = line[0] !== 'cat' && line.some((one) => one.replace(/^--?[\w-]+=/, '') === path)
      if (path.endsWith('.sh') || text.startsWith('#!/') || (isArgument && startsShell(line))) return true
      return isModeled(container) && (isArgument || modeledFile.test(path))
    })
}

function mountsOf(object: unknown): Mount[] {
  const spec = at(object, ...(templatePaths.get(stringAt(object, 'kind')) ?? ['none']), 'spec')
  return [...listAt(spec, 'initContainers'), ...listAt(spec, 'containers')].flatMap((container) =>
    listAt(container, 'volumeMounts').flatMap((mount) => {
      const volume = listAt(spec, 'volumes').find((one) => stringAt(one, 'name') === stringAt(mount, 'name'))
      return [volume, ...listAt(volume, 'projected', 'sources')].flatMap((one) => {
        const [configMap, secret] = [at(one, 'configMap'), at(one, 'secret')]
        if (!configMap && !secret) return []
        return { kind: secret ? 'Secret' : 'ConfigMap', source: secret ?? configMap, mount, container }
      })
    }),
  )
}
