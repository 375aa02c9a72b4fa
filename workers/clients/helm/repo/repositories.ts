// repositories.yaml and the cached index of each repository.
import { at, isObject, listAt, stringAt } from '#workers/apimachinery/json-value.ts'
import { printYaml } from '#workers/apimachinery/yaml-printer.ts'
import type { Metadata } from '../chart/chart.ts'
import { writeFile } from '../chart/directory.ts'
import { compareVersions, parseVersion } from '../chart/semver.ts'
import { parseYaml } from '../chart/values.ts'
import type { Context } from '../command.ts'
import { fail, wrap } from '../errors.ts'
import { repositoryCachePath, repositoryConfigPath } from '../paths.ts'
import { fetchUrl } from './fetch-url.ts'

export type Repository = { readonly name: string; readonly url: string }
export type IndexEntry = Metadata & { readonly urls?: readonly string[] }
/** The versions of each chart, newest first. */
export type Index = ReadonlyMap<string, readonly IndexEntry[]>

export function readRepositories(context: Context): Repository[] {
  const path = repositoryConfigPath(context)
  const [file] = parseYaml(context.host.fs.tryRead(path) ?? '', `failed loading file: ${path}: `)
  return listAt(file, 'repositories').map((one) => ({ name: stringAt(one, 'name'), url: stringAt(one, 'url') }))
}

export function writeRepositories(context: Context, repositories: readonly Repository[]): void {
  writeFile(
    context.host.fs,
    repositoryConfigPath(context),
    printYaml({ apiVersion: '', generated: '0001-01-01T00:00:00Z', repositories }),
  )
}

export function indexPath(context: Context, name: string): string {
  return `${repositoryCachePath(context)}/${name}-index.yaml`
}

/** Downloads the index, and caches it if the repository has a name. */
export async function fetchIndex(context: Context, { name, url }: Repository): Promise<Index> {
  if (!/^https?:\/\//.test(url))
    fail(
      url.startsWith('oci://')
        ? 'an OCI registry has no index; use its charts directly, as in "helm install NAME oci://…"'
        : `could not find protocol handler for: ${/^(\w+):/.exec(url)?.[1] ?? ''}`,
    )
  return wrap(`looks like "${url}" is not a valid chart repository or cannot be reached`, async () => {
    const text = await fetchUrl(context.host, `${url.replace(/\/+$/, '')}/index.yaml`)
    const index = parseIndex(text)
    if (name !== '') writeFile(context.host.fs, indexPath(context, name), text)
    return index
  })
}

export function cachedIndex(context: Context, { name }: Repository): Promise<Index> {
  return wrap("no cached repo found. (try 'helm repo update')", () =>
    parseIndex(context.host.fs.readFile(indexPath(context, name))),
  )
}

function parseIndex(text: string): Index {
  const [file] = parseYaml(text, '')
  if (stringAt(file, 'apiVersion') === '') fail('no API version specified')
  const entries = at(file, 'entries')
  const versionsOf = (list: unknown): IndexEntry[] =>
    listAt(list)
      .flatMap((entry) => {
        const version = parseVersion(stringAt(entry, 'version'))
        return version ? [{ version, entry: entry as IndexEntry }] : []
      })
      .sort((a, b) => compareVersions(b.version, a.version))
      .map(({ entry }) => entry)
  return new Map(Object.entries(isObject(entries) ? entries : {}).map(([name, list]) => [name, versionsOf(list)]))
}
