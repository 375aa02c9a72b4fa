// The work that every simulator does in a cold run: `node RUN WORKERS PODS` prints a ColdRun as JSON.
import { cpuMsOf } from '../measure.ts'

/** CPU time of the boot, and from applying the Deployment until all its pods are Ready. */
export type ColdRun = { readonly bootMs: number; readonly podsMs: number }

export type PodState = {
  readonly metadata?: { readonly namespace?: string; readonly name?: string }
  readonly status?: { readonly conditions?: readonly { readonly type: string; readonly status: string }[] }
}

type StartPods = (pods: number) => Promise<void>

export function reportRun(boot: (workers: number) => Promise<StartPods>): void {
  // Not awaited: in a bundle, lazily loaded chunks import the entry module.
  void measure(boot).then((run) => process.stdout.write(JSON.stringify(run), () => process.exit(0)))
}

async function measure(boot: (workers: number) => Promise<StartPods>): Promise<ColdRun> {
  let startPods!: StartPods
  const bootMs = await cpuMsOf(async () => {
    startPods = await boot(Number(process.argv[2]))
  })
  return { bootMs, podsMs: await cpuMsOf(() => startPods(Number(process.argv[3]))) }
}

export function isReady(pod: unknown, namespace = 'default'): boolean {
  const { metadata, status } = pod as PodState
  const ready = status?.conditions?.find(({ type }) => type === 'Ready')
  return metadata?.namespace === namespace && ready?.status === 'True'
}

export function deployment(replicas: number, image: string): object {
  const labels = { app: 'bench' }
  return {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name: 'bench' },
    spec: {
      replicas,
      selector: { matchLabels: labels },
      template: { metadata: { labels }, spec: { containers: [{ name: 'web', image }] } },
    },
  }
}
