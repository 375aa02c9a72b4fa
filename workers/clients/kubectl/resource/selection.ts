// Selects a command's objects from arguments, selectors and files. Like cli-runtime's resource.Builder.

import { canonicalJson } from '#workers/apimachinery/canonical-json.ts'
import { jsonTypeOf } from '#workers/apimachinery/json-type.ts'
import { at, isObject, type JsonObject, listAt, stringAt } from '#workers/apimachinery/json-value.ts'
import { parseApiVersion } from '#workers/apimachinery/object.ts'
import { withAt } from '#workers/apimachinery/with-at.ts'
import { namespaces } from '#workers/apis/resources.ts'
import { isApiError } from '#workers/client-go/rest-client.ts'
import { isImageDescription } from '#workers/well-known/is-image-description.ts'
import type { Client } from '../client.ts'
import type { Context } from '../command.ts'
import { CommandError, ConnectionError, fail, failUsage } from '../errors.ts'
import { type ApiResource, noMatch } from './discovery.ts'
import { loadManifests } from './manifest-files.ts'
import type { ManifestDocument } from './manifest-reader.ts'
import { listNamespace, objectNamespace } from './scope.ts'
import { rejectUnsupportedKind } from './unsupported-kinds.ts'

/** One object that a command operates on. */
export type Info = {
  readonly resource: ApiResource
  readonly namespace: string
  readonly name: string
  /** As read from the file or the server. */
  readonly object: JsonObject
  /** The file that it came from; '' for an argument. */
  readonly source: string
  readonly document?: ManifestDocument
}

/** The targets named by arguments: whole resources or single objects. */
export type Wanted = {
  readonly resources: readonly ApiResource[]
  /** The names to look up in each resource. */
  readonly names: readonly string[]
  /** `deploy/web pod/x`. */
  readonly tuples: readonly { readonly resource: ApiResource; readonly name: string }[]
}

/** Reads arguments such as `pods,svc`, `pod a b` or `deploy/web pod/x`. */
export async function wantedFromArgs(client: Client, args: readonly string[], errors?: unknown[]): Promise<Wanted> {
  if (args.some((arg) => arg.includes('/'))) return { resources: [], names: [], tuples: await tuplesOf(client, args) }
  const [list, ...names] = args
  const types = list === undefined ? [] : [...new Set(list.split(','))]
  // Several kinds and a name expand to `pods/web svc/web`.
  if (types.length > 1 && types.includes('') && names.length > 0) failNoSingleName()
  const resources: ApiResource[] = []
  const categories = await categoriesOf(client, args)
  for (const type of types) {
    const category = categories.get(type) ?? []
    if (category.length > 0) resources.push(...category)
    else if (errors)
      await client.discovery.find(type).then(
        (found) => resources.push(found),
        (error: unknown) => {
          if (error instanceof ConnectionError) throw error
          errors.push(error)
        },
      )
    else resources.push(await client.discovery.find(type))
  }
  return { resources, names, tuples: [] }
}

/** The objects that the arguments name, each with its namespace. */
export function namedTargets(
  context: Context,
  { tuples, resources, names }: Wanted,
): Pick<Info, 'resource' | 'namespace' | 'name'>[] {
  return [...tuples, ...resources.flatMap((resource) => names.map((name) => ({ resource, name })))].map((target) => ({
    ...target,
    namespace: objectNamespace(context, target.resource),
  }))
}

/** Expands categories such as `all` among the types. */
export async function categoriesOf(
  client: Client,
  [types = '']: readonly string[],
): Promise<ReadonlyMap<string, readonly ApiResource[]>> {
  const found = new Map<string, readonly ApiResource[]>()
  for (const type of types.split(',')) if (type !== '') found.set(type, await client.discovery.category(type))
  return found
}

/** Files and arguments are mutually exclusive; the arguments are validated first. */
export async function rejectArgsWithFiles({ args, client }: Context): Promise<void> {
  if (args.length === 0) return
  if (args[0]?.includes('/')) fail('resource/name arguments cannot be provided when a path is specified')
  await categoriesOf(client(), args)
  fail('when paths, URLs, or stdin is provided as input, you may not specify resource arguments as well')
}

/** Selectors and names are mutually exclusive; the arguments are validated first. */
export async function rejectNamesWithSelector(client: Client, args: readonly string[]): Promise<void> {
  if (args.some((arg) => arg.includes('/')))
    fail('selectors and the all flag cannot be used when passing resource/name arguments')
  if (args.length < 2) return
  await categoriesOf(client, args)
  fail('name cannot be provided when a selector is specified')
}

function failNoSingleName(): never {
  return fail('arguments in resource/name form must have a single resource and name')
}

async function tuplesOf(client: Client, args: readonly string[]): Promise<{ resource: ApiResource; name: string }[]> {
  const tuples = []
  for (const arg of args) {
    const [type = '', name = '', ...more] = arg.split('/')
    if (!arg.includes('/'))
      fail(
        "there is no need to specify a resource type as a separate argument when passing arguments in resource/name form (e.g. 'kubectl get resource/<resource_name>' instead of 'kubectl get resource resource/<resource_name>'",
      )
    if (more.length > 0) fail('arguments in resource/name form may not have more than one slash')
    if (type === '' || name === '') failNoSingleName()
    tuples.push({ resource: await client.discovery.find(type), name })
  }
  return tuples
}

export type Selection = {
  readonly args: readonly string[]
  /** Also uses the command's file flags. */
  readonly files?: boolean
  readonly selector?: string
  readonly fieldSelector?: string
  readonly all?: boolean
  /** Uses objects from files as written, without contacting the server. */
  readonly local?: boolean
  /** Uses objects from files as written, and only resolves their kinds. */
  readonly unfetched?: boolean
  /** Decodes files into Go types, which cover only built-in kinds. */
  readonly typed?: boolean
  /** The error for an empty selection; defaults to the builder's message. */
  readonly missing?: () => never
}

export type Selected = {
  readonly infos: readonly Info[]
  readonly errors: readonly unknown[]
  /** Whether a single object was requested. */
  readonly singular: boolean
}

/** Fetches the objects named by arguments, selectors or files. Continues after an error. */
export async function selectObjects(context: Context, selection: Selection): Promise<Selected> {
  const files = selection.files ? context.flags.all('filename') : []
  const { args, selector = '', fieldSelector = '', all = false } = selection
  if (selection.local && args.length > 0) failLocalArguments()
  if (selection.local && files.length === 0) failNothing()
  if (files.length > 0) {
    await rejectArgsWithFiles({ ...context, args })
    return fromFiles(context, files, selection)
  }
  if (args.length === 0) {
    if (selection.missing) selection.missing()
    failNothing()
  }
  if (selector !== '' && all) fail("setting 'all' parameter but found a non empty selector. ")
  const client = context.client()
  if (selector !== '' || fieldSelector !== '' || all) await rejectNamesWithSelector(client, args)
  const wanted = await wantedFromArgs(client, args)
  const infos: Info[] = []
  const errors: unknown[] = []
  const targets = namedTargets(context, wanted)
  if (targets.length > 0) {
    for (const { resource, namespace, name } of targets)
      await gather(errors, async () => {
        const object = await getObject(client, resource, namespace, name)
        infos.push(infoOf(resource, object))
      })
    return { infos, errors, singular: targets.length === 1 }
  }
  if (selector === '' && fieldSelector === '' && !all) fail('resource(s) were provided, but no name was specified')
  for (const resource of wanted.resources)
    await gather(errors, async () => {
      const query = { labelSelector: selector || undefined, fieldSelector: fieldSelector || undefined }
      const found = await client.list<JsonObject>(resource, listNamespace(context), query)
      for (const object of found) infos.push(infoOf(resource, withType(resource, object)))
    })
  return { infos, errors, singular: false }
}

async function fromFiles(context: Context, files: readonly string[], selection: Selection): Promise<Selected> {
  const check = selection.typed ? await typeCheck(context) : undefined
  if (selection.local) return localInfos(context, files, check)
  const { infos, errors, singular } = await infosFromFiles(context, files, false, check)
  if (selection.unfetched) return { infos, errors, singular }
  const found: Info[] = []
  const problems = [...errors]
  for (const info of infos)
    await gather(problems, async () => {
      const object = await getObject(context.client(), info.resource, info.namespace, info.name)
      found.push({ ...info, object })
    })
  return { infos: found, errors: problems, singular }
}

/** Throws when an object of a file cannot be read. */
type Check = (object: JsonObject, source: string) => void

export async function typeCheck({ host }: Context): Promise<Check> {
  return (await host.load(() => import('./typed-manifest.ts'))).checkTyped
}

/** Objects from manifests as written, without resolving their kinds on a server. */
async function localInfos(context: Context, files: readonly string[], check?: Check): Promise<Selected> {
  const { documents, errors: problems, singular } = await loadManifests(context, files)
  const errors: unknown[] = [...problems]
  const infos: Info[] = []
  for (const { source, document } of documents)
    for (const object of flatten(document.value))
      await gather(errors, async () => {
        if (stringAt(object, 'kind') === '') failKindless(object, source)
        check?.(object, source)
        checkMetadata(object, source)
        infos.push({ ...infoOf(localResource(object), object), source, document })
      })
  return { infos, errors, singular }
}

function localResource(object: JsonObject): ApiResource {
  const kind = stringAt(object, 'kind')
  const names = { kind, plural: `${kind.toLowerCase()}s`, singular: kind.toLowerCase() }
  const served = { namespaced: true, shortNames: [], categories: [], verbs: [], subresources: [] }
  return { ...parseApiVersion(stringAt(object, 'apiVersion')), ...names, ...served }
}

/**
 * Objects from manifests with their resources and namespaces; only discovery is requested. `validates`: the command first
 * validates them against the server's schema, unless disabled.
 */
export async function infosFromFiles(
  context: Context,
  files: readonly string[],
  validates = false,
  check?: Check,
): Promise<{ infos: Info[]; errors: unknown[]; singular: boolean; hasDescriptions: boolean }> {
  const checked = validates && !['false', 'ignore'].includes(context.flags.string('validate'))
  const loaded = await loadManifests(context, files, checked)
  const descriptions = loaded.documents.filter(({ document }) => isImageDescription(document.value))
  const documents = loaded.documents.filter((one) => !descriptions.includes(one))
  const errors: unknown[] = [...loaded.errors]
  if (descriptions.length > 0) {
    const { takeDescriptions } = await context.host.load(() => import('./take-descriptions.ts'))
    errors.push(...(await takeDescriptions(context, descriptions)))
  }
  const infos: Info[] = []
  // Without a server, either the schema download or each object's kind lookup fails.
  if (documents.length > 0) context.client().discovery.attempts = checked ? 0 : 1
  for (const { source, document } of documents)
    await gather(errors, async () => {
      for (const object of flatten(document.value)) {
        check?.(object, source)
        infos.push(
          await infoFromManifest(context.client(), object, source, document).catch((error: unknown) => {
            if (checked || !(error instanceof ConnectionError)) throw error
            return fail(`unable to recognize "${source}": ${error.message}`)
          }),
        )
      }
    })
  return { infos, errors, singular: loaded.singular, hasDescriptions: descriptions.length > 0 }
}

/** Resolves the resource and target namespace of a manifest object. */
export async function infoFromManifest(
  client: Client,
  object: JsonObject,
  source: string,
  document?: ManifestDocument,
): Promise<Info> {
  const [apiVersion, kind] = [stringAt(object, 'apiVersion'), stringAt(object, 'kind')]
  if (kind === '') failKindless(object, source)
  checkMetadata(object, source)
  const name = stringAt(object, 'metadata', 'name')
  const own = stringAt(object, 'metadata', 'namespace')
  const resource = await client.discovery.ofKind(apiVersion, kind)
  if (!resource && apiVersion.endsWith('/v1')) rejectUnsupportedKind(kind, apiVersion.slice(0, -'/v1'.length))
  if (!resource) throw noMatch(name, own, source, apiVersion, kind)
  const base = { resource, name, source, ...(document ? { document } : {}) }
  // Like FilterNamespace.
  if (!resource.namespaced)
    return {
      ...base,
      namespace: '',
      object: own === '' ? object : withAt(object, ['metadata', 'namespace'], undefined),
    }
  const { namespace, namespaceGiven } = client.config
  if (own !== '' && namespaceGiven && own !== namespace)
    fail(
      `the namespace from the provided object "${own}" does not match the namespace "${namespace}". You must pass '--namespace=${own}' to perform this operation.`,
    )
  if (own !== '') return { ...base, namespace: own, object }
  return { ...base, namespace, object: withAt(object, ['metadata', 'namespace'], namespace) }
}

function failKindless(object: JsonObject, source: string): never {
  return fail(`unable to decode "${source}": Object 'Kind' is missing in '${canonicalJson(object)}'`)
}

/** Labels, annotations and names are read by kubectl itself, so their types are checked before anything is sent. */
function checkMetadata(object: JsonObject, source: string): void {
  const metadata = object['metadata'] ?? {}
  if (!isObject(metadata))
    fail(
      `unable to decode "${source}": json: cannot unmarshal ${jsonTypeOf(metadata)} into Go struct field metadataOnlyObject.metadata of type v1.ObjectMeta`,
    )
  const reject = (value: unknown, field: string): void => {
    if (value === undefined || value === null || typeof value === 'string') return
    const kind = jsonTypeOf(value)
    fail(
      `unable to decode "${source}": json: cannot unmarshal ${kind} into Go struct field ObjectMeta.metadata.${field} of type string`,
    )
  }
  for (const field of ['name', 'generateName', 'namespace']) reject(at(object, 'metadata', field), field)
  for (const field of ['labels', 'annotations']) {
    const map = metadata[field] ?? {}
    if (isObject(map)) for (const value of Object.values(map)) reject(value, field)
    else
      fail(
        `unable to decode "${source}": json: cannot unmarshal ${jsonTypeOf(map)} into Go struct field ObjectMeta.metadata.${field} of type map[string]string`,
      )
  }
}

function flatten(object: JsonObject): readonly JsonObject[] {
  if (!stringAt(object, 'kind').endsWith('List') || !Array.isArray(object['items'])) return [object]
  return listAt(object, 'items').filter(isObject).flatMap(flatten)
}

/** Gets an object; when it is missing because its namespace is, the error says so. Like resource.Helper.Get. */
export async function getObject(
  client: Client,
  resource: ApiResource,
  namespace: string,
  name: string,
): Promise<JsonObject> {
  try {
    return await client.get<JsonObject>(resource, namespace, name)
  } catch (error) {
    if (isApiError(error, 'NotFound') && resource.namespaced) await client.get(namespaces, '', namespace)
    throw error
  }
}

/** Clears the server-assigned resource version, so that a fetched object can be created elsewhere. Like resource.Helper's Create. */
export function toCreate(object: JsonObject): JsonObject {
  return stringAt(object, 'metadata', 'resourceVersion') === ''
    ? object
    : withAt(object, ['metadata', 'resourceVersion'], undefined)
}

export function infoOf(resource: ApiResource, object: JsonObject): Info {
  return {
    resource,
    object,
    namespace: stringAt(object, 'metadata', 'namespace'),
    name: stringAt(object, 'metadata', 'name'),
    source: '',
  }
}

/** Items of a list come without apiVersion and kind. */
export function withType({ group, version, kind }: ApiResource, object: JsonObject): JsonObject {
  return { apiVersion: group === '' ? version : `${group}/${version}`, kind, ...object }
}

/** Runs a step and collects its error, so that the other steps continue. */
export async function gather(errors: unknown[], step: () => Promise<void>): Promise<void> {
  try {
    await step()
  } catch (error) {
    // Without a server the others would fail in the same way.
    if (error instanceof ConnectionError) throw error
    errors.push(error)
  }
}

export function failNothing(): never {
  throw new CommandError(`error: You must provide one or more resources by argument or filename.
Example resource specifications include:
   '-f rsrc.yaml'
   '--filename=rsrc.json'
   '<resource> <name>'
   '<resource>'`)
}

function failLocalArguments(): never {
  throw new CommandError(`error: you must specify resources by --filename when --local is set.
Example resource specifications include:
   '-f rsrc.yaml'
   '--filename=rsrc.json'`)
}

/** Files must be given, and nothing else. */
export function requireFiles(context: Context): readonly string[] {
  const files = context.flags.all('filename')
  if (context.args.length > 0) failUsage(context.path, `Unexpected args: [${context.args.join(' ')}]`)
  if (files.length === 0) fail('must specify one of -f and -k')
  return files
}
