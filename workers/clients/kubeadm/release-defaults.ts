// What differs between minor releases of kubeadm. Like cmd/kubeadm/app/constants.
import { releaseOf } from '../../apimachinery/release.ts'
import { parseRelease, releasesOf } from '../../apimachinery/release-history.ts'
import type { Taint } from '../../apis/core/types.ts'
import type { Host } from '../../simulation/host.ts'
import { fail } from './kubeadm-error.ts'

export const controlPlaneRole = 'node-role.kubernetes.io/control-plane'
export const masterRole = 'node-role.kubernetes.io/master'

export type ImageTags = { readonly pause: string; readonly etcd: string; readonly coredns: string }

/** The first minor release with these tags, newest first. */
const tags: readonly (readonly [minor: number, pause: string, etcd: string, coredns: string])[] = [
  [37, '3.10.2', '3.7.0-0', 'v1.14.6'],
  [36, '3.10.2', '3.6.8-0', 'v1.14.2'],
  [35, '3.10.1', '3.6.6-0', 'v1.13.1'],
  [34, '3.10.1', '3.6.4-0', 'v1.12.1'],
  [33, '3.10', '3.5.21-0', 'v1.12.0'],
  [31, '3.10', '3.5.15-0', 'v1.11.3'],
  [29, '3.9', '3.5.12-0', 'v1.11.1'],
  [27, '3.9', '3.5.9-0', 'v1.10.1'],
  [26, '3.9', '3.5.6-0', 'v1.9.3'],
  [25, '3.8', '3.5.6-0', 'v1.9.3'],
  [24, '3.7', '3.5.6-0', 'v1.8.6'],
  [23, '3.6', '3.5.6-0', 'v1.8.6'],
  [22, '3.5', '3.5.0-0', 'v1.8.4'],
  [21, '3.4.1', '3.4.13-0', 'v1.8.0'],
  [19, '3.2', '3.4.13-0', '1.7.0'],
  [0, '3.2', '3.4.3-0', '1.6.7'],
]

export function imageTagsOf(minor: number): ImageTags {
  const [, pause = '', etcd = '', coredns = ''] = tags.find(([first]) => minor >= first) ?? []
  return { pause, etcd, coredns }
}

export function kubeadmRelease({ disk }: Host): string {
  return releaseOf(disk, 'kubeadm')
}

export function minorOf(release: string): number {
  return parseRelease(release)?.minor ?? fail(`couldn't parse Kubernetes version "${release}"`)
}

/** A version with or without its `v`, or a label such as `stable-1.35`. `own` is kubeadm's release. */
export function resolveRelease(text: string, own: string): string {
  const label = /^(?:stable|latest)(?:-1(?:\.(\d+))?)?$/.exec(text)
  const release = label ? releasesOf(Number(label[1] ?? minorOf(own)))[0] : text.replace(/^v?/, 'v')
  return release && parseRelease(release) ? release : fail(`couldn't parse Kubernetes version "${text}"`)
}

export function defaultImageRepository(own: string): string {
  const { minor = 0, patch = 0 } = parseRelease(own) ?? {}
  const firstPatch = ({ 22: 17, 23: 15, 24: 9 } as Record<number, number>)[minor] ?? Number.POSITIVE_INFINITY
  return minor >= 25 || patch >= firstPatch ? 'registry.k8s.io' : 'k8s.gcr.io'
}

/** The configuration API versions that a release reads; it writes the first. */
export function configVersionsOf(minor: number): readonly string[] {
  const versions = [minor >= 31 && 'v1beta4', minor >= 22 && minor < 37 && 'v1beta3', minor < 26 && 'v1beta2']
  return versions.flatMap((version) => (version ? `kubeadm.k8s.io/${version}` : []))
}

/** `master` was renamed to `control-plane` in steps, from 1.20 to 1.25. */
export function controlPlaneLabels(minor: number): readonly string[] {
  return [
    ...(minor < 24 ? [masterRole] : []),
    ...(minor >= 20 ? [controlPlaneRole] : []),
    ...(minor >= 21 ? ['node.kubernetes.io/exclude-from-external-load-balancers'] : []),
  ]
}

export function controlPlaneTaints(minor: number): readonly Taint[] {
  const keys = [...(minor < 25 ? [masterRole] : []), ...(minor >= 24 ? [controlPlaneRole] : [])]
  return keys.map((key) => ({ key, effect: 'NoSchedule' }))
}
