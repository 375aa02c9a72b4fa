// Finds and reads the files behind `-f`: single files, directories, standard input.
import { shownText } from '../../../apimachinery/bytes-in-text.ts'
import { type Context, kustomizedFile } from '../command.ts'
import { absolutePath } from '../config/kubeconfig.ts'
import { CommandError, fail } from '../errors.ts'
import { isObject, stringAt } from '../json-value.ts'
import { type ManifestDocument, readError, readManifests } from './manifest-reader.ts'

export type LoadedDocument = { readonly source: string; readonly document: ManifestDocument }

const extensions = ['.json', '.yaml', '.yml']

export async function loadManifests(
  context: Context,
  files: readonly string[],
  checked = false,
): Promise<{
  readonly documents: readonly LoadedDocument[]
  readonly errors: readonly unknown[]
  readonly singular: boolean
}> {
  const recursive = context.flags.bool('recursive')
  const documents: LoadedDocument[] = []
  const errors: unknown[] = []
  if (files.length > 1 && files.includes(kustomizedFile)) fail('only one of -f or -k can be specified')
  const ofKustomization = (error: unknown): [] => {
    errors.push(error)
    return []
  }
  for (const file of files)
    for (const { source, text } of await (file === kustomizedFile
      ? texts(context, file, recursive).catch(ofKustomization)
      : texts(context, file, recursive))) {
      const read = readManifests(text)
      for (const document of read.documents) documents.push({ source, document })
      for (const error of read.errors) errors.push(new CommandError(`error: ${readError(error, source)}`))
    }
  if (checked) for (const { source, document } of documents) checkTypeGiven(source, document)
  // A single file means a single thing, whatever is in it.
  const [only = ''] = files
  const isFile = only === kustomizedFile || context.host.disk.has(absolutePath(context.host, only))
  return { documents, errors, singular: files.length === 1 && isFile }
}

/** Whoever follows a page of the documentation has the manifest in sight there. */
function unreachable(url: string): string {
  const name = /([^/?#]+\.(?:ya?ml|json))(?:[?#].*)?$/.exec(url)?.[1] ?? 'manifest.yaml'
  const rest = /metrics-server.*components\.yaml$/.test(url)
    ? 'metrics-server.yaml is among the examples of the editor'
    : `open it in your browser and copy it into a file (vi ${name}), then use -f ${name}`
  return `error: unable to read URL "${url}": the laptop of this cluster has no way to the internet: ${rest}`
}

async function texts(context: Context, file: string, recursive: boolean): Promise<{ source: string; text: string }[]> {
  if (file === kustomizedFile) return [{ source: context.flags.string('kustomize'), text: await context.kustomized() }]
  if (file === '-') return [{ source: 'STDIN', text: await context.readInput() }]
  if (/^https?:\/\//.test(file)) throw new CommandError(unreachable(file))
  const { disk } = context.host
  const path = absolutePath(context.host, file)
  const text = disk.readText(path)
  if (text !== undefined) return [{ source: file, text: shownText(text) }]
  const inside = disk.list(`${path}/`)
  if (inside.length === 0) throw new CommandError(`error: the path "${file}" does not exist`)
  const manifests = inside.filter(
    (name) =>
      extensions.some((extension) => name.endsWith(extension)) &&
      (recursive || !name.slice(path.length + 1).includes('/')),
  )
  if (manifests.length === 0)
    throw new CommandError(`error: error reading [${file}]: recognized file extensions are [${extensions.join(' ')}]`)
  const prefix = file.endsWith('/') ? file.slice(0, -1) : file
  return manifests.map((name) => ({
    source: prefix + name.slice(path.length),
    text: shownText(disk.readText(name) ?? ''),
  }))
}

/** What the schema check of kubectl says first. */
function checkTypeGiven(source: string, { value }: ManifestDocument): void {
  const items =
    Array.isArray(value['items']) && stringAt(value, 'kind').endsWith('List')
      ? value['items'].filter(isObject)
      : [value]
  for (const object of items) {
    const missing = ['apiVersion', 'kind']
      .filter((field) => stringAt(object, field) === '')
      .map((field) => `${field} not set`)
    const [first] = missing
    if (first !== undefined)
      fail(
        `error validating "${source}": error validating data: ${missing.length > 1 ? `[${missing.join(', ')}]` : first}; if you choose to ignore these errors, turn validation off with --validate=false`,
      )
  }
}
