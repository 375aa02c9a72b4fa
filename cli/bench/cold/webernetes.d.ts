// The part of the peer's API that the benchmark uses. The package is installed only by `npm run bench -- --peer`.
declare module '@ngrok/webernetes' {
  export type ProcessContext = {
    listenHttp(port: number, handler: () => Promise<{ status: number; body: string }>): unknown
    waitUntilKilled(): Promise<number>
  }
  export class BaseImage {
    exec(context: ProcessContext, argv: readonly string[]): Promise<number>
  }
  export class Cluster {
    constructor(options: { nodes: number })
    readonly api: {
      readonly corev1: {
        listNamespacedPod(options: { namespace: string }): Promise<{ items: unknown[] }>
        listNode(): Promise<{ items: unknown[] }>
      }
    }
    registerImage(image: typeof BaseImage): void
    init(): Promise<void>
    informer(resource: 'pods', onChange: (type: string, pod: unknown) => void): unknown
    apply(resources: readonly object[]): Promise<unknown>
  }
}
