// Installs the documents of a file as the tool that they were written for would: Helm, Argo CD, or Flux with SOPS.
// Unlike Helm, it goes on after a hook has failed, so that one run shows the problems of the other documents too.
import { encodeBase64 } from '#workers/apimachinery/base64.ts'
import { isObject, type JsonObject, listAt, stringAt, withAt } from '#workers/apimachinery/json-value.ts'
import type { DocumentResult } from '#workers/contract/documents.ts'
import { hookWeight, installPhases, isDeletedOnSuccess } from '#workers/well-known/install-hooks.ts'
import type { Client } from '../client.ts'
import { sendDelete } from '../deletion.ts'
import { isEmptyList, type ManifestDocument } from '../resource/manifest-reader.ts'
import { getObject, type Info, infoFromManifest } from '../resource/selection.ts'

type Applier = {
  connect(): Client
  apply(document: ManifestDocument, serverSide: boolean): Promise<DocumentResult>
}

/** Helm's default `--timeout`. */
const hookTimeoutMs = 300_000
const pollMs = 2000
/** Client-side apply copies an object into an annotation of at most 256 KiB. This leaves room for escapes. */
const maxClientSideLength = 128 * 1024

const isDefinition = ({ value }: ManifestDocument): boolean => value['kind'] === 'CustomResourceDefinition'
const runsToCompletion = ({ value }: ManifestDocument): boolean => value['kind'] === 'Job' || value['kind'] === 'Pod'

export async function installDocuments(
  applier: Applier,
  all: readonly ManifestDocument[],
  text: string,
): Promise<DocumentResult[]> {
  const isFromHelm = /^# Source: \S+\/(templates|crds)\//m.test(text)
  const documents = all.filter(({ value }) => !isEmptyList(value)).map(prepare)
  const [before = [], main = [], after = []] = (['before', 'main', 'after'] as const).map((phase) =>
    documents.filter(({ value }) => installPhases(value).includes(phase)),
  )
  const results = new Map<ManifestDocument, DocumentResult>()
  let hasNewDefinition = false
  const apply = async (document: ManifestDocument): Promise<boolean> => {
    // A new kind takes a moment to be served.
    if (hasNewDefinition && !isDefinition(document)) {
      await applier.connect().host.clock.sleep(pollMs)
      // If the server cannot be reached, the document's own request reports that.
      await applier
        .connect()
        .discovery.fresh()
        .catch(() => undefined)
    }
    const serverSide =
      (isFromHelm || isDefinition(document)) && JSON.stringify(document.value).length > maxClientSideLength
    const result = await applier.apply(document, serverSide)
    results.set(document, result)
    const isStored = result.outcome !== 'invalid' && result.outcome !== 'failed'
    hasNewDefinition = isStored && isDefinition(document)
    return isStored
  }
  const first = isFromHelm ? main.filter((one) => isDefinition(one) || one.value['kind'] === 'Namespace') : []
  for (const document of first) await apply(document)
  await runHooks(applier, before, apply)
  for (const document of main) if (!first.includes(document)) await apply(document)
  await runHooks(applier, after, apply)
  return [...results.values()]
}

/** Like helm/pkg/action/hooks.go, except that among hooks of one weight, Jobs and pods come last whatever their names. */
async function runHooks(
  applier: Applier,
  hooks: readonly ManifestDocument[],
  apply: (document: ManifestDocument) => Promise<boolean>,
): Promise<void> {
  const ordered = [...hooks].sort(
    (a, b) => hookWeight(a.value) - hookWeight(b.value) || Number(runsToCompletion(a)) - Number(runsToCompletion(b)),
  )
  const temporary: Info[] = []
  let haveSucceeded = true
  for (const hook of ordered) {
    const info =
      (await apply(hook)) && (await infoFromManifest(applier.connect(), hook.value, '').catch(() => undefined))
    if (!info) haveSucceeded = false
    else if (runsToCompletion(hook)) haveSucceeded &&= await succeeds(applier.connect(), info)
    // A finished Job affects nothing, and stays as the evidence that it ran.
    else if (isDeletedOnSuccess(hook.value) && !isDefinition(hook)) temporary.push(info)
  }
  // A hook may have deleted the object itself.
  for (const info of haveSucceeded ? temporary : [])
    await sendDelete(applier.connect(), info, {}).catch(() => undefined)
}

async function succeeds(client: Client, { resource, namespace, name }: Info): Promise<boolean> {
  for (let waitedMs = 0; waitedMs < hookTimeoutMs; waitedMs += pollMs) {
    await client.host.clock.sleep(pollMs)
    const object = await getObject(client, resource, namespace, name).catch(() => undefined)
    // `ttlSecondsAfterFinished` has removed it.
    if (!object) return true
    const conditions = listAt(object, 'status', 'conditions').filter((one) => stringAt(one, 'status') === 'True')
    const states = [stringAt(object, 'status', 'phase'), ...conditions.map((one) => stringAt(one, 'type'))]
    if (states.includes('Failed')) return false
    if (states.includes('Succeeded') || states.includes('Complete')) return true
  }
  return false
}

function prepare(document: ManifestDocument): ManifestDocument {
  const value = withoutEncryption(document.value)
  const prefix = stringAt(value, 'metadata', 'name') === '' && stringAt(value, 'metadata', 'generateName')
  // Such a document is created rather than applied. A fixed suffix lets the file be installed again.
  return { ...document, value: prefix ? withAt(value, ['metadata', 'name'], `${prefix}${document.index}`) : value }
}

/** SOPS leaves keys readable, so references to them can still be checked. */
function withoutEncryption(object: JsonObject): JsonObject {
  const { sops, ...fields } = object
  if (!isObject(sops)) return object
  const replace = (value: unknown, text: string): unknown => {
    if (Array.isArray(value)) return value.map((item) => replace(item, text))
    if (isObject(value))
      return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, replace(item, text)]))
    return typeof value === 'string' && value.startsWith('ENC[') ? text : value
  }
  // The API server parses the credentials of a registry.
  const text = stringAt(object, 'type').startsWith('kubernetes.io/docker') ? '{"auths":{}}' : 'stand-in'
  const encodedField = object['kind'] === 'Secret' ? 'data' : 'binaryData'
  return Object.fromEntries(
    Object.entries(fields).map(([key, value]) => [
      key,
      replace(value, key === encodedField ? encodeBase64(text) : text),
    ]),
  )
}
