// The commands of a staging script.
import { hereDocument, shellQuote } from '#common/lesson/shell-quote.ts'
import { stringAt } from '../../apimachinery/json-value.ts'
import { type KubeObject, parseApiVersion } from '../../apimachinery/object.ts'
import { printManifest } from '../../apimachinery/yaml-printer.ts'
import type { Release } from '../../clients/helm/release/release.ts'
import { groupBy } from '../../lib/group-by.ts'
import { addOnChart } from './add-ons.ts'
import { withoutDefaults } from './manifest-of.ts'

/** Client-side apply copies an object into an annotation of at most 256 KiB. */
const maxClientSideLength = 128 * 1024

export function withDocuments(command: string, documents: readonly unknown[]): string {
  const plain = JSON.parse(JSON.stringify(documents)) as unknown[]
  return hereDocument(`${command} -f -`, plain.map(printManifest).join('---\n'))
}

/** A replacement leaves nothing of the version before, in its fields or in `last-applied-configuration`. */
export function write(verb: 'apply' | 'replace --save-config', manifests: readonly KubeObject[]): string[] {
  const commandFor = (manifest: KubeObject): string => {
    // Helm's next upgrade would conflict with another manager.
    if (stringAt(manifest, 'metadata', 'annotations', 'meta.helm.sh/release-name'))
      return 'kubectl apply --server-side --force-conflicts --field-manager=helm'
    return JSON.stringify(manifest).length > maxClientSideLength ? 'kubectl apply --server-side' : `kubectl ${verb}`
  }
  return [...groupBy(manifests, commandFor)].map(([command, own]) =>
    retried(withDocuments(command, own.map(shortened))),
  )
}

/** The sender's cluster has accepted these objects, so a refusal is most likely that of a webhook which does not answer yet. */
function retried(command: string): string {
  return `for s in 2 4 8 16 0; do { ${command}\n} && break; sleep $s; done`
}

function shortened(manifest: KubeObject): unknown {
  const { namespace, ...metadata } = manifest.metadata
  return { ...withoutDefaults(manifest), metadata: { ...metadata, ...(namespace !== 'default' && { namespace }) } }
}

export function patch(object: KubeObject, fields: unknown): string {
  return retried(`kubectl patch ${reference(object)} --type=merge -p ${shellQuote(JSON.stringify(fields))}`)
}

export function remove(object: KubeObject): string {
  return `kubectl delete ${reference(object)} --wait=false`
}

export function reference({ apiVersion = '', kind = '', metadata: { name, namespace } }: KubeObject): string {
  const { group } = parseApiVersion(apiVersion)
  const type = group ? `${kind}.${group}` : kind
  return `${type.toLowerCase()} ${shellQuote(name)}${namespace && namespace !== 'default' ? ` -n ${namespace}` : ''}`
}

export function installChart(release: Release): string[] {
  const { name, namespace, chart, config = {} } = release
  const source = addOnChart(release)
  const flags = `--version ${shellQuote(chart.metadata.version)} -n ${namespace} --create-namespace`
  return source ? [withDocuments(`helm install ${shellQuote(name)} ${source} ${flags}`, [config])] : []
}

/** Helm also reads a release that is not compressed, and the link compresses it along with its objects. */
export function storeRelease(release: Release): string[] {
  if (addOnChart(release)) return []
  const { name, namespace, version, info } = release
  const secret = `${shellQuote(`sh.helm.release.v1.${name}.v${version}`)} -n ${namespace}`
  const labels = [`name=${name}`, 'owner=helm', `status=${info.status}`, `version=${version}`].map(shellQuote)
  return [
    hereDocument(
      `{ base64 -w0 | kubectl create secret generic ${secret} --type=helm.sh/release.v1 --from-file=release=/dev/stdin; }`,
      JSON.stringify(release),
    ),
    `kubectl label secret ${secret} ${labels.join(' ')}`,
  ]
}
