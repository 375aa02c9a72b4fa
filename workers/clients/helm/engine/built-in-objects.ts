// `.Chart`, `.Files` and `.Capabilities`.
import { encodeBase64 } from '#workers/apimachinery/base64.ts'
import { isObject } from '#workers/apimachinery/json-value.ts'
import { goText } from '#workers/lib/go-template/text.ts'
import { withGoType } from '#workers/lib/go-template/values.ts'
import { basename } from '#workers/os/fs/path.ts'
import { emptyMetadata, type Metadata } from '../chart/chart.ts'
import { globMatcher } from '../chart/glob.ts'
import { parseVersion } from '../chart/semver.ts'
import type { Values } from '../chart/values.ts'
import { helmVersion } from '../version.ts'
import { toYaml } from './encoding-functions.ts'

export type Capabilities = { readonly kubeVersion: string; readonly apiVersions: readonly string[] }

/** What `helm template` assumes without a cluster: the group versions that client-go knows. */
export const defaultApiVersions: readonly string[] = [
  'v1',
  ...Object.entries({
    'admissionregistration.k8s.io': 'v1 v1alpha1 v1beta1',
    'apiextensions.k8s.io': 'v1 v1beta1',
    apps: 'v1 v1beta1 v1beta2',
    'authentication.k8s.io': 'v1 v1alpha1 v1beta1',
    'authorization.k8s.io': 'v1 v1beta1',
    autoscaling: 'v1 v2',
    batch: 'v1 v1beta1',
    'certificates.k8s.io': 'v1 v1alpha1 v1beta1',
    'coordination.k8s.io': 'v1 v1alpha2 v1beta1',
    'discovery.k8s.io': 'v1 v1beta1',
    'events.k8s.io': 'v1 v1beta1',
    extensions: 'v1beta1',
    'flowcontrol.apiserver.k8s.io': 'v1 v1beta1 v1beta2 v1beta3',
    'internal.apiserver.k8s.io': 'v1alpha1',
    'networking.k8s.io': 'v1 v1beta1',
    'node.k8s.io': 'v1 v1alpha1 v1beta1',
    policy: 'v1 v1beta1',
    'rbac.authorization.k8s.io': 'v1 v1alpha1 v1beta1',
    'resource.k8s.io': 'v1 v1alpha3 v1beta1 v1beta2',
    'scheduling.k8s.io': 'v1 v1alpha2 v1beta1',
    'storage.k8s.io': 'v1 v1alpha1 v1beta1',
    'storagemigration.k8s.io': 'v1beta1',
  }).flatMap(([group, versions]) => versions.split(' ').map((version) => `${group}/${version}`)),
]

export function capabilitiesObject({ kubeVersion, apiVersions }: Capabilities): Values {
  const [major, minor] = parseVersion(kubeVersion)?.numbers ?? []
  const text = (): string => kubeVersion
  const KubeVersion = withGoType(
    { Version: kubeVersion, Major: String(major), Minor: String(minor) },
    { name: 'common.KubeVersion', isStruct: true, text, methods: { GitVersion: text, String: text } },
  )
  const APIVersions = withGoType([...apiVersions], {
    name: 'common.VersionSet',
    methods: { Has: (version) => apiVersions.includes(goText(version)) },
  })
  return withGoType(
    { KubeVersion, APIVersions, HelmVersion: { ...helmVersion } },
    { name: '*common.Capabilities', isStruct: true },
  )
}

const emptyItem = { name: '', email: '', url: '', version: '', repository: '', condition: '', alias: '' }

/** `apiVersion` becomes `APIVersion`. */
function withGoNames(fields: object): Values {
  return Object.fromEntries(
    Object.entries(fields).map(([field, value]) => [
      field.replace(/^(api|url|.)/, (start) => start.toUpperCase()),
      Array.isArray(value) ? value.map((one) => (isObject(one) ? withGoNames({ ...emptyItem, ...one }) : one)) : value,
    ]),
  )
}

export function chartObject(metadata: Metadata, isRoot: boolean): Values {
  return withGoNames({ ...emptyMetadata, ...metadata, isRoot })
}

export function filesObject(entries: readonly (readonly [path: string, text: string])[]): Values {
  const files = new Map(entries)
  const read = (path: unknown): string => files.get(goText(path)) ?? ''
  const asYaml = (encode: (text: string) => string): string =>
    entries.length === 0
      ? '{}'
      : toYaml(Object.fromEntries(entries.map(([path, text]) => [basename(path), encode(text)])))
  return withGoType(Object.fromEntries(entries), {
    name: 'engine.files',
    methods: {
      Get: read,
      GetBytes: read,
      Lines: (path) => (read(path) === '' ? [] : read(path).replace(/\n$/, '').split('\n')),
      Glob: (pattern) => {
        const matches = globMatcher(goText(pattern))
        return filesObject(entries.filter(([path]) => matches(path)))
      },
      AsConfig: () => asYaml((text) => text),
      AsSecrets: () => asYaml(encodeBase64),
    },
  })
}
