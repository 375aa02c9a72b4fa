// kustomize: builds manifests from a kustomization directory layer by layer, then runs the steps that depend on final names once.
// Like kustomize/api/internal/target/kusttarget.go. Not supported: Helm, exec plugins, URLs.

import { at, type JsonObject, stringAt } from '#workers/apimachinery/json-value.ts'
import { notSupportedPlural } from '#workers/apimachinery/not-supported.ts'
import { withAt } from '#workers/apimachinery/with-at.ts'
import { printYaml } from '#workers/apimachinery/yaml-printer.ts'
import type { Host } from '#workers/simulation/host.ts'
import { absolutePath } from '../config/kubeconfig.ts'
import { CommandError, fail, LimitError, within } from '../errors.ts'
import { readManifests } from '../resource/manifest-reader.ts'
import { annotated, joined, withGenerators, withTransformers } from './build-metadata.ts'
import { type Built, fromObject, remembering } from './built.ts'
import { withCrds } from './crds.ts'
import { defaultFields, type FieldConfig, fieldConfigOf, mergedFields, mergedSpecs, specOf } from './field-specs.ts'
import { type Folder, folderAt, normalized } from './folder.ts'
import { generate } from './generators.ts'
import { fileNames, objects, pairsAt, readKustomization, texts } from './kustomization.ts'
import { linking } from './links.ts'
import { builtInTypes, type MergeTypes, typesOf } from './merge-types.ts'
import { inOrder } from './order.ts'
import { applyJsonPatches, applyPatches, checkPatches } from './patches.ts'
import { checkCharts, type Plugin, pluginOf } from './plugins.ts'
import { withReferences } from './references.ts'
import { applyReplacements } from './replacements.ts'
import { documentsOf, objectsOf } from './resource-file.ts'
import { hashOf } from './resource-hash.ts'
import { affixed, appended, namespaced, withImage, withPairs, withReplicas } from './transformers.ts'
import { checkKeys, unquoted } from './typed-keys.ts'
import { marked, resolved, type Var, varOf, withVars } from './vars.ts'

/** The accumulated result of the layers so far. */
type Layers = { readonly built: readonly Built[]; readonly vars: readonly Var[]; readonly fields: FieldConfig }

/** A build's input and output, and the directories that it has traversed. */
type Place = {
  readonly host: Host
  readonly warn: (text: string) => void
  /** Whether files may be loaded from anywhere. */
  readonly isOpen: boolean
  readonly above: readonly string[]
  /** The directory, relative to the build root. */
  readonly folder: string
  /** The schema from the first kustomization that specifies one, outermost first. */
  readonly schema: { types?: MergeTypes }
}

const nothing: Layers = { built: [], vars: [], fields: defaultFields }
const maxDepth = 20
const maxObjects = 5000
const remote = /^(?:https?:|git@|ssh:|github\.com)/
const unreachable = notSupportedPlural('remote resources', 'fetch it with curl or git clone, and name the local copy')

/** The manifests as YAML; warnings go to `warn`. */
export function buildKustomization(host: Host, folder: string, warn: (text: string) => void, isOpen = false): string {
  if (remote.test(folder)) fail(`${folder}: ${unreachable}`)
  const path = absolutePath(host, folder).replace(/(.)\/+$/, '$1')
  if (host.disk.has(path)) fail(`must build at directory: '${folder}': file is not directory`)
  if (host.disk.list(`${path}/`).length === 0)
    fail(
      `must build at directory: not a valid directory: evalsymlink failure on '${folder}' : lstat ${path}: no such file or directory`,
    )
  const place: Place = { host, warn, isOpen, above: [], folder: '', schema: {} }
  const value = kustomizationIn(place, path)
  chooseTypes(place, path, value)
  const layers = buildFolder(place, path, value, nothing)
  const named = withReferences(layers.built.map(withHash), layers.fields.nameReference)
  const { built, unused } = resolved(named, layers.vars, layers.fields.varReference)
  if (unused.length > 0) warn(`${logTime(host)} well-defined vars that were never replaced: ${unused.join(',')}\n`)
  const ordered = inOrder(finished(built, value), at(value, 'sortOptions'))
  for (const object of ordered) checkKeys(object)
  return ordered.map((object) => printYaml(object)).join('---\n')
}

function withHash(one: Built): Built {
  if (!one.hashed) return one
  const name = `${stringAt(one.object, 'metadata', 'name')}-${hashOf(one.object)}`
  return { ...remembering(one), object: withAt(one.object, ['metadata', 'name'], name) }
}

function logTime(host: Host): string {
  return host.clock
    .timestamp()
    .replaceAll('-', '/')
    .replace('T', ' ')
    .replace(/(?:\..*)?Z$/, '')
}

/** Drops local-config objects, which exist only as inputs for others. */
function finished(built: readonly Built[], value: JsonObject): readonly JsonObject[] {
  const wanted = texts(value, 'buildMetadata')
  const kept = built
    .filter(({ object }) => ['', 'false'].includes(localConfigOf(object)))
    .map((one) => annotated(one, wanted))
  if (!wanted.includes('managedByLabel')) return kept
  const managed = { 'app.kubernetes.io/managed-by': `kustomize-${kustomizeVersion}` }
  return kept.map((object) => withPairs(object, managed, [{ path: 'metadata/labels', create: true }]))
}

const kustomizeVersion = 'v5.8.1'

function localConfigOf(object: JsonObject): string {
  const value = at(object, 'metadata', 'annotations', 'config.kubernetes.io/local-config')
  return value === undefined ? '' : String(value) || 'true'
}

function kustomizationIn({ host, warn }: Place, path: string): JsonObject {
  const files = fileNames.filter((name) => host.disk.has(`${path}/${name}`))
  if (files.length > 1) fail(`Found multiple kustomization files under: ${path}\n`)
  const [file] = files
  if (file === undefined)
    return fail(
      `unable to find one of 'kustomization.yaml', 'kustomization.yml' or 'Kustomization' in directory '${path}'`,
    )
  const { value, warnings } = readKustomization(host.disk.readText(`${path}/${file}`) ?? '', path)
  for (const text of warnings) warn(text)
  return value
}

/** The only Kubernetes version whose schema is bundled with kustomize. */
const builtInVersion = 'v1212'

/** Selects the schema that provides list merge keys for patches. */
function chooseTypes({ host, isOpen, schema }: Place, path: string, value: JsonObject): void {
  const { path: file, version } = pairsAt(value, 'openapi')
  const text = file === undefined ? undefined : folderAt(host, path, isOpen).readYaml(file)
  if (schema.types) return
  if (text !== undefined && version !== undefined) fail('builtin version and custom schema provided, cannot use both')
  if (text !== undefined) schema.types = typesOf(readManifests(text).documents[0]?.value ?? {})
  else if (version) {
    if (version.replaceAll('.', '') !== builtInVersion) fail('the specified OpenAPI version is not built in')
    schema.types = builtInTypes
  }
}

/** A component continues from its parent's layers; any other kustomization starts empty. */
function buildFolder(place: Place, path: string, value: JsonObject, before: Layers): Layers {
  const { host, above } = place
  if (above.length > maxDepth)
    throw new LimitError(
      `error: kustomizations are nested too deeply: the limit is ${maxDepth} levels, and ${path} is below that`,
    )
  checkPatches(value)
  const inside = { ...place, above: [...above, path] }
  const folder = folderAt(host, path, place.isOpen)
  let layers = before
  for (const resource of [...texts(value, 'resources'), ...texts(value, 'bases')])
    layers = within('accumulating resources: ', () => withResource(inside, folder, resource, layers))
  for (const file of texts(value, 'configurations'))
    layers = {
      ...layers,
      fields: mergedFields(
        layers.fields,
        fieldConfigOf(readManifests(folder.readYaml(file)).documents[0]?.value ?? {}),
      ),
    }
  const crds = texts(value, 'crds')
  if (crds.length > 0) layers = { ...layers, fields: withCrds(folder, crds, layers.fields) }
  const configuredIn = joined(place.folder, fileNames.find((name) => host.disk.has(`${path}/${name}`)) ?? '')
  checkCharts(value)
  let generated = generate(folder, value, layers.built)
  within('loading generator plugins: failed to load generator: ', () => {
    for (const plugin of pluginsIn(inside, folder, value, 'generators'))
      generated = generate(folder, plugin.value, generated)
  })
  layers = { ...layers, built: withGenerators(generated, configuredIn) }
  for (const component of texts(value, 'components'))
    layers = within('accumulating components: ', () => withComponent(inside, path, component, layers))
  if (layers.built.length > maxObjects) throw new LimitError(`error: too many resources: the limit is ${maxObjects}`)
  const types = place.schema.types ?? builtInTypes
  let changed = transformed(folder, value, layers, types)
  for (const field of ['transformers', 'validators'])
    for (const plugin of pluginsIn(inside, folder, value, field)) {
      const fields = { ...layers.fields, ...plugin.fields }
      changed = transformed(folder, plugin.value, { ...layers, built: changed, fields }, types)
    }
  const built = withTransformers(changed, value, configuredIn)
  const vars = objects(value, 'vars').map(varOf)
  return { ...layers, built: marked(built, vars), vars: withVars(layers.vars, vars) }
}

/** Configurations of plugins: in files, in folders with a kustomization, or in the field itself. */
function pluginsIn(place: Place, folder: Folder, value: JsonObject, field: string): readonly Plugin[] {
  const built = texts(value, field).flatMap((entry) =>
    entry.includes('\n')
      ? documentsOf(entry, field).flatMap(objectsOf).map(fromObject)
      : withResource(place, folder, entry, nothing).built,
  )
  return built.map(({ object }) => pluginOf(object))
}

/** Loads a resource file or a kustomization directory. A directory's error starts with why it could not be read as a file. */
function withResource(place: Place, folder: Folder, resource: string, layers: Layers): Layers {
  const { host, above } = place
  if (remote.test(resource)) fail(`accumulation err='accumulating resources from '${resource}': ${unreachable}'`)
  const path = normalized(folder.path, resource)
  if (host.disk.has(path)) return withFile(folder, path, resource, layers, joined(place.folder, resource))
  const missing = `evalsymlink failure on '${path}' : lstat ${path}: no such file or directory`
  const isFolder = host.disk.list(`${path}/`).length > 0
  const noFile = isFolder ? `'${path}' must resolve to a file` : missing
  return within(`accumulation err='accumulating resources from '${resource}': ${noFile}': `, () => {
    if (!isFolder) fail(`must build at directory: not a valid directory: ${missing}`)
    checkCycle(above, path)
    const value = within(`couldn't make target for path '${path}': `, () => kustomizationIn(place, path))
    chooseTypes(place, path, value)
    const below = { ...place, folder: joined(place.folder, resource) }
    if (stringAt(value, 'kind') === 'Component') fail(`expected kind != 'Component' for path '${path}'`)
    const added = within(`recursed accumulation of path '${path}': `, () => buildFolder(below, path, value, nothing))
    return within(`recursed merging from path '${path}': `, () => merged(layers, added))
  })
}

function checkCycle(above: readonly string[], path: string): void {
  const last = above.at(-1) ?? ''
  if (above.some((visited) => visited === path || visited.startsWith(`${path}/`)))
    fail(`cycle detected: candidate root '${path}' contains visited root '${last}'`)
}

function merged(layers: Layers, added: Layers): Layers {
  return {
    built: appended(layers.built, added.built),
    vars: withVars(layers.vars, added.vars),
    fields: mergedFields(layers.fields, added.fields),
  }
}

/** A resource that fails to load as a file might be a directory, so both errors are reported. */
function withFile(folder: Folder, path: string, resource: string, layers: Layers, origin: string): Layers {
  const noFolder = `must build at directory: '${path}': file is not directory`
  const orFolder = <T>(doing: string, act: () => T): T => {
    try {
      return act()
    } catch (error) {
      if (!(error instanceof CommandError)) throw error
      return fail(
        `accumulation err='${doing} from '${resource}': ${error.message.replace(/^error: /, '')}': ${noFolder}`,
      )
    }
  }
  const text = orFolder('accumulating resources', () => folder.read(resource))
  const documents = documentsOf(text, resource)
  const made = (object: JsonObject): Built => ({ ...fromObject(object), origin: { path: origin } })
  const added = orFolder('accumulating resources', () => appended([], documents.flatMap(objectsOf).map(made)))
  return { ...layers, built: orFolder('merging resources', () => appended(layers.built, added)) }
}

function withComponent(place: Place, folder: string, component: string, layers: Layers): Layers {
  const path = normalized(folder, component)
  if (place.host.disk.list(`${path}/`).length === 0)
    fail(
      `loader.New "must build at directory: not a valid directory: evalsymlink failure on '${path}' : lstat ${path}: no such file or directory"`,
    )
  try {
    checkCycle(place.above, path)
    const value = within(`couldn't make target for path '${path}': `, () => kustomizationIn(place, path))
    chooseTypes(place, path, value)
    const kind = stringAt(value, 'kind') || 'Kustomization'
    if (kind !== 'Component') fail(`expected kind 'Component' for path '${path}' but got '${kind}'`)
    const below = { ...place, folder: joined(place.folder, component) }
    return within(`recursed accumulation of path '${path}': `, () => buildFolder(below, path, value, layers))
  } catch (error) {
    if (!(error instanceof CommandError)) throw error
    return fail(`accumulateDirectory: ${JSON.stringify(error.message.replace(/^error: /, ''))}`)
  }
}

/** Runs in kustomize's fixed order, regardless of the order in the file. */
function transformed(
  folder: Folder,
  value: JsonObject,
  { built, fields }: Layers,
  types: MergeTypes,
): readonly Built[] {
  let all = applyPatches(folder, value, built, types)
  const each = (change: (object: JsonObject) => JsonObject): void => {
    all = all.map((one) => ({ ...one, object: change(one.object) }))
  }
  const [namespace, prefix, suffix] = ['namespace', 'namePrefix', 'nameSuffix'].map((field) => stringAt(value, field))
  if (namespace) all = namespaced(all, namespace, fields.namespace)
  if (prefix) all = all.map((one) => affixed(one, prefix, '', fields.namePrefix))
  if (suffix) all = all.map((one) => affixed(one, '', suffix, fields.nameSuffix))
  const write = (given: ReturnType<typeof pairsAt>, specs: FieldConfig['labels']): void => {
    const pairs = unquoted(given)
    all = all.map((one) => linking(one, withPairs(one.object, pairs, specs), Object.keys(pairs)))
  }
  for (const label of objects(value, 'labels')) write(pairsAt(label, 'pairs'), labelFields(label, fields))
  write(pairsAt(value, 'commonLabels'), fields.commonLabels)
  write(pairsAt(value, 'commonAnnotations'), fields.commonAnnotations)
  all = applyJsonPatches(folder, value, all, types)
  for (const replica of objects(value, 'replicas')) all = withReplicas(all, replica, fields.replicas)
  for (const image of [...objects(value, 'images'), ...objects(value, 'imageTags')])
    each((object) => withImage(object, image, fields.images))
  return applyReplacements(folder, value, all)
}

function labelFields(label: JsonObject, fields: FieldConfig): FieldConfig['labels'] {
  const own = mergedSpecs(objects(label, 'fields').map(specOf), fields.labels)
  if (at(label, 'includeSelectors') === true) return mergedSpecs(own, fields.commonLabels)
  const more = at(label, 'includeTemplates') === true ? fields.templateLabels : []
  return mergedSpecs(mergedSpecs(own, more), [{ path: 'metadata/labels', create: true }])
}
