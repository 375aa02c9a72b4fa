// Static pods from a web server, as a Pod or a PodList. Like pkg/kubelet/config/http.go.
import { defaultPod } from '#workers/apis/core/pod/defaults.ts'
import type { Pod } from '#workers/apis/core/types.ts'
import { readYaml } from '#workers/client-go/read-yaml.ts'
import { checkPeriod } from '#workers/component-base/flags.ts'
import { klog } from '#workers/component-base/klog.ts'
import { parseDuration } from '#workers/lib/flags/pflag.ts'
import { DownloadError, download } from '#workers/os/net/download.ts'
import type { Host } from '#workers/simulation/host.ts'
import type { KubeletConfig } from '../config.ts'
import { isAdmitted, podFrom } from './static-pods.ts'

/** Calls `onChange` when the manifest changes. The pods stay as they are while it is unreachable or invalid. */
export function pollStaticPods(
  host: Host,
  { fields, nodeName }: KubeletConfig,
  onChange: (pods: readonly Pod[]) => void,
): void {
  const url = String(fields['staticPodURL'])
  const periodMs = checkPeriod(
    'httpCheckFrequency',
    parseDuration((fields['httpCheckFrequency'] as string | undefined) ?? '') || 20_000,
  )
  const warn = (err: string): void => klog(host, 'W', 'http.go:79', 'Failed to read pods from URL', { err })
  let last: string | undefined
  const poll = async (): Promise<void> => {
    const text = await download(host, url)
    if (text === last) return
    last = text
    const pods = await podsIn(host, text, nodeName)
    if (pods) onChange(pods.filter((pod) => isAdmitted(host, pod, url)))
    else warn(`${url}: couldn't parse as single or multiple pods`)
  }
  klog(host, 'I', 'kubelet.go:382', 'Adding pod URL with HTTP header', { URL: url })
  host.spawn(async () => {
    for (;;) {
      try {
        await poll()
      } catch (error) {
        if (!(error instanceof DownloadError)) throw error
        warn(`${url}: ${error.notice ?? error.message}`)
      }
      await host.clock.sleep(periodMs)
    }
  })
}

async function podsIn(host: Host, text: string, nodeName: string): Promise<Pod[] | undefined> {
  if (text === '') return []
  const value = (await readYaml(host, text).catch(() => undefined)) as
    | { readonly kind?: unknown; readonly items?: unknown }
    | undefined
  const manifests =
    value?.kind === 'PodList' && Array.isArray(value.items)
      ? value.items.map((item: object) => ({ apiVersion: 'v1', kind: 'Pod', ...item }))
      : [text]
  const pods: Pod[] = []
  for (const manifest of manifests) {
    const pod = await podFrom(host, manifest, nodeName, defaultPod, 'http')
    if (!pod) return undefined
    pods.push(pod)
  }
  return pods
}
