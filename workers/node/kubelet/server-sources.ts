// The state that the kubelet's server reports.
import type { Pod, PodStatus } from '../../apis/core/types.ts'
import type { RestClient } from '../../client-go/rest-client.ts'
import type { KubeletConfig } from './config.ts'
import type { PodRuntime } from './pod/pod-runtime.ts'

export type ServerSources = {
  pods(): readonly Pod[]
  runtimeOf(pod: Pod): PodRuntime
  statusOf(pod: Pod): PodStatus | undefined
  readonly nodeName: string
  readonly config: KubeletConfig
  /** For reviews of tokens and access. */
  readonly client: RestClient
}
