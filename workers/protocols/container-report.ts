// What the kubelet does with a container that the API does not show. It is reported as trace state under the topic `container`.

export type ContainerEvent =
  /** Reported until the streak of equal results reaches its threshold. */
  | {
      readonly type: 'probe'
      readonly kind: 'Startup' | 'Liveness' | 'Readiness'
      readonly hasPassed: boolean
      readonly streak: number
      readonly output: string
      /** The streak has reached the threshold. */
      readonly isDecisive?: boolean
    }
  /** `message` is that of the Killing event. */
  | { readonly type: 'stop'; readonly message: string; readonly graceSeconds: number }
  /** With no grace left, the runtime sends SIGKILL at once. */
  | { readonly type: 'signal'; readonly graceSeconds: number }
  /** The wait counts from the container's exit. */
  | { readonly type: 'back-off'; readonly waitMs: number }

export type ContainerReport = {
  readonly pod: { readonly name: string; readonly uid?: string | undefined }
  readonly container: string
  readonly event: ContainerEvent
}
