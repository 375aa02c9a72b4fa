// The kubelet's own /metrics. Only what the simulation counts is listed.
import { featureGateMetrics } from '../../component-base/feature-gates.ts'
import { latestRun } from './pod/pod-runtime.ts'
import type { ServerSources } from './server-sources.ts'

export function kubeletMetrics(sources: ServerSources): string {
  const pods = sources.pods().map((pod) => ({ pod, runtime: sources.runtimeOf(pod) }))
  const running = pods.filter(({ runtime }) =>
    runtime.sandboxes.some(({ sandbox }) => sandbox.state === 'SANDBOX_READY'),
  )
  const containers = pods.flatMap(({ pod, runtime }) =>
    [...(pod.spec.initContainers ?? []), ...pod.spec.containers].filter(
      ({ name }) => latestRun(runtime, name)?.state === 'CONTAINER_RUNNING',
    ),
  )
  return [
    gauge('kubelet_node_name', "The node's name.", `{node="${sources.nodeName}"} 1`),
    gauge('kubelet_running_containers', 'Containers by state.', `{container_state="running"} ${containers.length}`),
    gauge('kubelet_running_pods', 'Pods with a running sandbox.', ` ${running.length}`),
    featureGateMetrics(),
  ].join('')
}

function gauge(name: string, help: string, sample: string): string {
  return `# HELP ${name} [ALPHA] ${help}\n# TYPE ${name} gauge\n${name}${sample}\n`
}
