// kubectl-convert: rewrites manifests in another API version, with defaults filled in. Like k8s.io/kubernetes/pkg/kubectl/cmd/convert.
// Unlike Kubernetes: the target has to be a version that is still served.

import { type JsonObject, stringAt } from '#workers/apimachinery/json-value.ts'
import { notSupported } from '#workers/apimachinery/not-supported.ts'
import type { KubeObject } from '#workers/apimachinery/object.ts'
import { decode } from '#workers/apis/decode.ts'
import { apiVersionOf, type Kind } from '#workers/apis/define-kind.ts'
import { kinds } from '#workers/apis/kinds.ts'
import type { Program } from '#workers/simulation/host.ts'
import type { Context } from '../command.ts'
import { fail, throwAll } from '../errors.ts'
import { fileFlags, outputFlags, validateFlags } from '../flag-sets.ts'
import { pluginProgram } from '../main.ts'
import { objectPrinter } from '../printers/printer.ts'
import { shownName } from '../resource/discovery.ts'
import { type Info, requireFiles, selectObjects } from '../resource/selection.ts'
import { asTyped } from '../resource/typed-object.ts'
import { upgrades } from './old-versions.ts'

export const kubectlConvert: Program = pluginProgram({
  name: 'convert',
  short: 'Convert manifests between API versions.',
  usage: '-f FILENAME [options]',
  flags: {
    ...fileFlags,
    ...outputFlags,
    ...validateFlags,
    local: { type: 'bool', value: 'true', unsupported: true, help: 'Do not contact the API server' },
    'output-version': { type: 'string', value: '', help: 'The group and version to write, such as apps/v1' },
  },
  async run(given) {
    requireFiles(given)
    const context = given.flags.has('output') ? given : { ...given, flags: given.flags.with('output', 'yaml') }
    const print = objectPrinter(context) ?? fail('--output must not be empty')
    const { infos, errors } = await selectObjects(context, { args: [], files: true, local: true })
    throwAll(errors)
    if (infos.length === 0) fail('no objects passed to convert')
    const items: JsonObject[] = []
    const names: string[] = []
    for (const info of infos) {
      const { kind, object } = await convert(context, info)
      items.push(asTyped(object))
      names.push(shownName(kind, info.name))
    }
    const list = { apiVersion: 'v1', kind: 'List', metadata: {}, items }
    context.out(print(items.length === 1 ? (items[0] ?? list) : list, names.join('\n')))
  },
})

async function convert(
  { host, flags }: Context,
  { object, source }: Info,
): Promise<{ kind: Kind; object: KubeObject }> {
  const [apiVersion, name] = [stringAt(object, 'apiVersion'), stringAt(object, 'kind')]
  const versions = kinds.filter(({ kind }) => kind === name)
  const latest = versions.find(({ storedAs }) => !storedAs)
  const upgrade = latest && Object.hasOwn(upgrades, apiVersion) ? upgrades[apiVersion]?.[name] : undefined
  const from = upgrade ? latest : versions.find((kind) => apiVersionOf(kind) === apiVersion)
  if (!latest) fail(`unable to decode "${source}": no kind "${name}" is registered for version "${apiVersion}"`)
  if (!from) fail(notSupported(`converting ${name} from "${apiVersion}"`))
  const wanted = flags.string('output-version') || apiVersionOf(latest)
  const to = versions.find((kind) => apiVersionOf(kind) === wanted)
  if (!to && upgrades[wanted]?.[name]) fail(notSupported(`converting to the removed version "${wanted}"`))
  if (!to) fail(`${latest.group.split('.')[0] || 'core'}.${name} is not suitable for converting to "${wanted}"`)
  for (const { open } of [latest, from, to]) if (open) await host.load(open)
  const decoded = decode(from.schema, { ...(upgrade?.(object) ?? object), apiVersion: apiVersionOf(from) })
  if ('error' in decoded) fail(`unable to decode "${source}": ${decoded.error}`)
  const [unknown] = decoded.unknownFields
  if (unknown !== undefined && !['false', 'ignore'].includes(flags.string('validate')))
    fail(
      `error validating "${source}": unknown field "${unknown}"; if you choose to ignore these errors, turn validation off with --validate=false`,
    )
  const defaulted = from.defaults(decoded.value as KubeObject)
  const stored = from.conversion?.toStorage(defaulted) ?? defaulted
  return { kind: to, object: to.conversion?.fromStorage(stored) ?? stored }
}
