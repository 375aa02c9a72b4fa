// One cold run of @ngrok/webernetes, which runs in real time.
import { setTimeout as sleep } from 'node:timers/promises'
import { BaseImage, Cluster, type ProcessContext } from '@ngrok/webernetes'
import { deployment, isReady, type PodState, reportRun } from './run.ts'

/** Its controllers, scheduler, proxy and DNS server. */
const systemPods = 8

class WebServer extends BaseImage {
  static readonly imageName = 'bench/web'
  static readonly imageVersion = '1.0'
  readonly defaultCommand = ['web']
  override exec(context: ProcessContext): Promise<number> {
    context.listenHttp(80, async () => ({ status: 200, body: '' }))
    return context.waitUntilKilled()
  }
}

reportRun(async (workers) => {
  const cluster = new Cluster({ nodes: workers })
  cluster.registerImage(WebServer)
  await cluster.init()
  while (!(await isBooted(cluster))) await sleep(100)
  const nodes = (await cluster.api.corev1.listNode()).items.length
  if (nodes !== workers) throw new Error(`this version of webernetes started ${nodes} nodes instead of ${workers}`)
  return async (pods) => {
    const ready = new Set<string | undefined>()
    const allReady = new Promise<void>((resolve) =>
      cluster.informer('pods', (_type, pod) => {
        if (isReady(pod) && ready.add((pod as PodState).metadata?.name).size >= pods) resolve()
      }),
    )
    await cluster.apply([deployment(pods, 'bench/web:1.0')])
    await allReady
  }
})

async function isBooted(cluster: Cluster): Promise<boolean> {
  const { items } = await cluster.api.corev1.listNamespacedPod({ namespace: 'kube-system' })
  return items.length >= systemPods && items.every((pod) => isReady(pod, 'kube-system'))
}
