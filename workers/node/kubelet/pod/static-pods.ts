// Reads static pods from manifests on the node's disk. They run without an API server. Like pkg/kubelet/config/file.go.

import { keyOf } from '#workers/apimachinery/object.ts'
import { releaseOf } from '#workers/apimachinery/release.ts'
import type { Pod } from '#workers/apis/core/types.ts'
import { readYaml } from '#workers/client-go/read-yaml.ts'
import { klog } from '#workers/component-base/klog.ts'
import { type ManifestFile, type StaticPodReport, staticPodsTopic } from '#workers/protocols/static-pod-report.ts'
import type { Host } from '#workers/simulation/host.ts'
import { hashText } from '#workers/simulation/random.ts'
import { referencedResource } from './referenced-resource.ts'

const sourceAnnotation = 'kubernetes.io/config.source'
export const hashAnnotation = 'kubernetes.io/config.hash'
export const mirrorAnnotation = 'kubernetes.io/config.mirror'
const seenAnnotation = 'kubernetes.io/config.seen'

const maxManifestLength = 10 * 2 ** 20

export function isStaticPod({ metadata }: Pick<Pod, 'metadata'>): boolean {
  return ['file', 'http'].includes(metadata.annotations?.[sourceAnnotation] ?? '')
}

/** Reads the manifests and calls `onChange` with all pods, now and whenever a file changes. */
export async function watchStaticPods(
  host: Host,
  folder: string,
  nodeName: string,
  defaults: (pod: Pod) => Pod,
  onChange: (pods: readonly Pod[]) => void,
): Promise<void> {
  const known = new Map<string, ManifestFile & { readonly pod: Pod | undefined }>()
  let before: StaticPodReport['before']
  const read = async () => {
    // Every file counts, backups too, unless it is hidden or in a subdirectory.
    const paths = host.disk.list(`${folder}/`).filter((path) => /^\/*[^./][^/]*$/.test(path.slice(folder.length)))
    for (const path of [...known.keys()]) if (!paths.includes(path)) known.delete(path)
    for (const path of paths) {
      const content = host.disk.read(path)
      if (known.get(path)?.content === content) continue
      const pod = await podFrom(host, content, nodeName, defaults)
      known.set(path, { path, content, pod: pod && isAdmitted(host, pod, path) ? pod : undefined })
      if (!pod) (await host.load(() => import('./manifest-problem.ts'))).reportProblem(host, path, content)
    }
    const files = paths.flatMap((path) => known.get(path) ?? [])
    host.trace.state({ files, before, cause: host.cause } satisfies StaticPodReport, staticPodsTopic)
    before = files
    // Of two files that define the same pod, the last by name wins.
    onChange([...new Map(files.flatMap(({ pod }) => (pod ? [[keyOf(pod), pod] as const] : []))).values()])
  }
  host.disk.watch(`${folder}/`, () => host.clock.after(0, () => host.spawn(read)))
  await read()
}

/** Like PreventStaticPodAPIReferences, which is on from 1.34. Logs a rejection. */
export function isAdmitted(host: Host, pod: Pod, path: string): boolean {
  const resource = referencedResource(pod)
  if (!resource || Number(releaseOf(host.disk, 'kubelet').split('.')[1]) < 34) return true
  const err = `static pods may not reference ${resource}`
  klog(host, 'E', 'file.go:187', 'Could not process manifest file', { err, path })
  return false
}

/** Returns undefined if the content is not a valid Pod manifest. */
export async function podFrom(
  host: Host,
  content: unknown,
  nodeName: string,
  defaults: (pod: Pod) => Pod,
  source = 'file',
): Promise<Pod | undefined> {
  const manifest = await readManifest(host, content)
  if (!manifest) return undefined
  const { metadata, spec } = manifest
  const hash = md5Like(`${nodeName}/${JSON.stringify(manifest)}`)
  const pod: Pod = {
    ...manifest,
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      ...metadata,
      name: `${metadata.name}-${nodeName}`,
      namespace: metadata.namespace || 'default',
      uid: hash,
      annotations: {
        ...metadata.annotations,
        [hashAnnotation]: hash,
        [seenAnnotation]: host.clock.microTimestamp(),
        [sourceAnnotation]: source,
      },
    },
    spec: {
      ...spec,
      nodeName,
      tolerations: [...(spec.tolerations ?? []), { effect: 'NoExecute', operator: 'Exists' }],
    },
    status: { phase: 'Pending' },
  }
  return defaults(pod)
}

async function readManifest(host: Host, content: unknown): Promise<Pod | undefined> {
  let value = content
  if (typeof content === 'string') {
    if (content.length > maxManifestLength) return undefined
    try {
      value = await readYaml(host, content)
    } catch {
      return undefined
    }
  }
  if (typeof value !== 'object' || value === null) return undefined
  const { apiVersion, kind, metadata, spec } = value as {
    apiVersion?: unknown
    kind?: unknown
    metadata?: { name?: unknown }
    spec?: { containers?: unknown }
  }
  if (apiVersion !== 'v1' || kind !== 'Pod') return undefined
  if (typeof metadata?.name !== 'string' || !Array.isArray(spec?.containers)) return undefined
  return value as Pod
}

/** 32 hexadecimal digits, like upstream's MD5 hash of a manifest. */
function md5Like(text: string): string {
  return [1, 2, 3, 4].map((part) => hashText(`${part}${text}`).toString(16).padStart(8, '0')).join('')
}
