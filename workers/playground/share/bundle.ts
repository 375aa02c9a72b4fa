// Everything of the user's that goes into a shared cluster, with placeholders for the values that are not known to be harmless.
import { decodeBase64, encodeBase64 } from '../../apimachinery/base64.ts'
import { at, type JsonObject, stringAt } from '../../apimachinery/json-value.ts'
import type { KubeObject } from '../../apimachinery/object.ts'
import { printManifest } from '../../apimachinery/yaml-printer.ts'
import type { Release } from '../../clients/helm/release/release.ts'
import { decodeRelease } from '../../clients/helm/release/storage.ts'
import type { ReleasedValues, SharedValues } from '../../contract/sharing.ts'
import { readCertificate } from '../../lib/x509/certificate.ts'
import { issueKeyPair, privateKeyPem } from '../../lib/x509/issue.ts'
import { newModulus } from '../../lib/x509/keys.ts'
import { equivalentAnnotation } from '../../protocols/helm.ts'
import { addOnChart } from './add-ons.ts'
import { isCarried, isHelmRecord } from './carried-objects.ts'
import { isSetByUser, manifestOf, without, withoutDefaults } from './manifest-of.ts'
import { byId, idOf, labelOf, type Present } from './present.ts'
import { mapEntries, mapFields, mapValues, type Visitor } from './values/map-fields.ts'
import { mapFile, objectsIn } from './values/map-file.ts'
import { replaceValues } from './values/replace-values.ts'
import { revisionOf, templateOf, workloadsIn } from './workloads.ts'

export type Bundle = Pick<Present, 'images' | 'clusterDescription' | 'faults' | 'files'> & {
  /** By `idOf`, oldest first. */
  readonly manifests: Readonly<Record<string, KubeObject>>
  /** The pod templates of the revisions that have pods, by the `idOf` of their ReplicaSet or ControllerRevision. */
  readonly templates: Readonly<Record<string, JsonObject>>
  /** The latest revision of each Helm release. */
  readonly releases: readonly Release[]
}

export type Bundled = {
  readonly bundle: Bundle
  readonly values: SharedValues
  /** The Secrets whose certificate is new. */
  readonly reissued: readonly string[]
}

const privateKey = /^\s*-----BEGIN [A-Z ]*PRIVATE KEY-----/

/** `installed` are the objects of a new cluster with the same add-ons. */
export function bundleOf(present: Present, released: ReleasedValues, installed: readonly KubeObject[] = []): Bundled {
  const { objects, images, clusterDescription, faults, files } = present
  const stored = byId(objects)
  const carried = objects
    .filter(isCarried)
    .toSorted((a, b) => (a.metadata.creationTimestamp ?? '').localeCompare(b.metadata.creationTimestamp ?? ''))
  const revisions = [...workloadsIn(objects).values()]
    .filter(({ object }) => isCarried(object))
    .flatMap(({ pods }) => pods.flatMap((pod) => revisionOf(pod, stored) ?? []))
  const manifests = carried.map((object) => [idOf(object), portableManifest(object, stored, carried)] as const)
  // A schema has no credentials, and can have megabytes.
  const isSchema = ([, { kind }]: (typeof manifests)[number]): boolean => kind === 'CustomResourceDefinition'
  const original: Bundle = {
    manifests: Object.fromEntries(manifests.filter((one) => !isSchema(one))),
    templates: Object.fromEntries(revisions.map((revision) => [idOf(revision), templateOf(revision)])),
    releases: releasesIn(objects),
    images,
    clusterDescription,
    faults,
    files,
  }
  const drafts = files.flatMap(({ text }) => objectsIn(text))
  const { subject: replaced, values } = replaceValues(original, mapBundle, { ...present, released, installed, drafts })
  const secrets = manifests.filter(([, { kind }]) => kind === 'Secret')
  const keys = [...new Set(secrets.flatMap(([, secret]) => entriesOf(secret).map(([, text]) => text)))]
  const renewed = secrets.map(
    ([id, secret]) => [id, withNewKeys(secret, replaced.manifests[id] ?? secret, keys)] as const,
  )
  const shared = { ...Object.fromEntries(manifests), ...replaced.manifests, ...Object.fromEntries(renewed) }
  return {
    bundle: {
      ...replaced,
      manifests: shared,
      releases: replaced.releases.map((release) => ({ ...release, manifest: releaseManifest(release, shared) })),
    },
    values,
    reissued: secrets.flatMap(([, secret]) => (certificateOf(secret) ? labelOf(secret).replace('Secret ', '') : [])),
  }
}

function mapBundle(bundle: Bundle, visitor: Visitor): Bundle {
  const { manifests, templates, releases, files } = bundle
  return {
    ...bundle,
    manifests: mapEntries(manifests, (_, manifest) => mapFields(manifest, visitor)),
    templates: mapEntries(templates, (id, template) => {
      // A revision's name is that of its workload, and a hash.
      const name = id.replace(/^.*\/|-[^-]*$/g, '')
      const workload = Object.values(manifests).find((one) => one.metadata.name === name && at(one, 'spec', 'template'))
      return mapFields({ kind: workload?.kind, metadata: { name }, template }, visitor).template
    }),
    releases: releases.map((release) => ({
      ...release,
      config: mapValues(release.config, visitor, { owner: `Helm ${release.name}`, field: '' }),
    })),
    files: files.map((file) => ({ ...file, text: mapFile(file.name, file.text, visitor) })),
  }
}

function portableManifest(
  object: KubeObject,
  stored: ReadonlyMap<string, KubeObject>,
  carried: readonly KubeObject[],
): KubeObject {
  const manifest = manifestOf(object)
  const volume = stored.get(` PersistentVolume ${stringAt(object, 'spec', 'volumeName')}`)
  // The claim is provisioned again, on the node that its annotation names.
  if (object.kind === 'PersistentVolumeClaim' && volume && !isCarried(volume))
    return { ...manifest, spec: without(manifest.spec, (key) => key === 'volumeName') }
  const clusterIP = object.kind === 'Service' ? stringAt(object, 'spec', 'clusterIP') : ''
  const isMentioned = (other: KubeObject): boolean => other !== object && JSON.stringify(other).includes(clusterIP)
  if (/\d/.test(clusterIP) && (isSetByUser(object, 'clusterIP') || carried.some(isMentioned)))
    return { ...manifest, spec: { ...(manifest.spec as JsonObject), clusterIP } }
  return manifest
}

/** Without what an upgrade brings again: the chart's files and its default values. */
function releasesIn(objects: readonly KubeObject[]): Release[] {
  const all = objects
    .filter(isHelmRecord)
    .flatMap(decodeRelease)
    .sort((a, b) => a.version - b.version)
  return [...new Map(all.map((release) => [`${release.namespace}/${release.name}`, release])).values()]
    .filter(({ info }) => info.status !== 'uninstalled')
    .map(({ labels: _, hooks: __, manifest: ___, info, chart, ...release }) => {
      const { apiVersion, name, version, appVersion, annotations } = chart.metadata
      const metadata = {
        apiVersion,
        name,
        version,
        appVersion,
        annotations: without(annotations, (key) => key !== equivalentAnnotation),
      }
      return {
        ...release,
        // The description of a failure quotes manifests.
        info: { ...info, notes: undefined, description: info.status === 'deployed' ? info.description : '' },
        chart: { ...chart, metadata, templates: [], files: [], schema: null, values: null },
      } as Release
    })
}

/** It is made of the shared objects, so that it has no earlier value. An add-on is installed again, and needs none. */
function releaseManifest(release: Release, manifests: Bundle['manifests']): string {
  const isOwn = ({ metadata: { annotations } }: KubeObject): boolean =>
    annotations?.['meta.helm.sh/release-name'] === release.name &&
    annotations['meta.helm.sh/release-namespace'] === release.namespace
  const own = addOnChart(release) ? [] : Object.values(manifests).filter(isOwn)
  return own.map((one) => `---\n${printManifest(JSON.parse(JSON.stringify(withoutDefaults(one))))}`).join('')
}

function entriesOf(secret: KubeObject): (readonly [key: string, text: string])[] {
  return Object.entries(at(secret, 'data') ?? {}).map(([key, value]) => [key, decodeBase64(String(value)) ?? ''])
}

/** Only if the Secret also has a key. */
function certificateOf(secret: KubeObject): ReturnType<typeof readCertificate> {
  const data = new Map(entriesOf(secret))
  return privateKey.test(data.get('tls.key') ?? '') ? readCertificate(data.get('tls.crt') ?? '') : undefined
}

/** A new key depends only on the position of the old one in `values`, so equal keys stay equal. */
function withNewKeys(original: KubeObject, replaced: KubeObject, values: readonly string[]): KubeObject {
  const keys = entriesOf(original).filter(([, text]) => privateKey.test(text))
  if (keys.length === 0) return replaced
  const seeds = new Map(keys.map(([key, text]) => [key, `shared key ${values.indexOf(text)}`]))
  const made = [...seeds].map(([key, seed]) => [key, privateKeyPem(newModulus(seed))])
  const certificate = certificateOf(original)
  if (certificate) made.push(['tls.crt', issueKeyPair(certificate, seeds.get('tls.key') ?? '').certificate])
  const data = Object.fromEntries(made.map(([key, text = '']) => [key, encodeBase64(text)]))
  return { ...replaced, data: { ...(at(replaced, 'data') as JsonObject), ...data } } as KubeObject
}
