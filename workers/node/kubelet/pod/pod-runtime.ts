// The kubelet's cached view of a pod in the runtime: its sandboxes and their containers.
import type { Container, PodSandbox } from '#workers/protocols/cri.ts'

export type SandboxRuntime = { readonly sandbox: PodSandbox; readonly containers: readonly Container[] }

/** Newest sandbox first. */
export type PodRuntime = { readonly sandboxes: readonly SandboxRuntime[] }

export const emptyRuntime: PodRuntime = { sandboxes: [] }

/** The labels and annotations by which the kubelet identifies its containers after a restart. */
export const runtimeLabels = {
  podName: 'io.kubernetes.pod.name',
  podNamespace: 'io.kubernetes.pod.namespace',
  podUid: 'io.kubernetes.pod.uid',
  containerName: 'io.kubernetes.container.name',
  restartCount: 'io.kubernetes.container.restartCount',
  image: 'io.kubernetes.container.image',
  gracePeriod: 'io.kubernetes.pod.terminationGracePeriod',
} as const

export function readySandbox({ sandboxes }: PodRuntime): PodSandbox | undefined {
  const newest = sandboxes[0]?.sandbox
  return newest?.state === 'SANDBOX_READY' ? newest : undefined
}

/** All instances (runs) of a container, newest first. */
export function runsOf({ sandboxes }: PodRuntime, name: string): Container[] {
  const runs: Container[] = []
  for (const { containers } of sandboxes)
    for (const container of containers) if (container.config.metadata.name === name) runs.push(container)
  return runs.length < 2 ? runs : runs.sort((a, b) => b.config.metadata.attempt - a.config.metadata.attempt)
}

/** The latest instance of a container. */
export function latestRun(runtime: PodRuntime, name: string): Container | undefined {
  let latest: Container | undefined
  for (const { containers } of runtime.sandboxes)
    for (const container of containers)
      if (
        container.config.metadata.name === name &&
        (latest === undefined || container.config.metadata.attempt > latest.config.metadata.attempt)
      )
        latest = container
  return latest
}

export function runningContainers({ sandboxes }: PodRuntime): Container[] {
  return sandboxes.flatMap(({ containers }) => containers.filter((one) => one.state === 'CONTAINER_RUNNING'))
}
