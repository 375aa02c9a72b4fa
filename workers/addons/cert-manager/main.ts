// cert-manager's controller, with the self-signed and CA issuers. Unlike cert-manager: there is no leader election.
import { notSupported } from '../../apimachinery/not-supported.ts'
import { ingresses } from '../../apis/networking/resources.ts'
import { secrets } from '../../apis/resources.ts'
import { isRetriable } from '../../client-go/controller.ts'
import { EventRecorder } from '../../client-go/event-recorder.ts'
import { InformerFactory } from '../../client-go/informer-factory.ts'
import { inClusterConfig } from '../../client-go/kubeconfig.ts'
import { reconcileLoop } from '../../client-go/reconcile-loop.ts'
import { RestClient } from '../../client-go/rest-client.ts'
import { addonFlags } from '../../component-base/addon-flags.ts'
import { klog } from '../../component-base/klog.ts'
import { component } from '../../component-base/run.ts'
import type { Http } from '../../protocols/http.ts'
import type { Program } from '../../simulation/host.ts'
import { revisionKey, syncCertificate } from './certificates.ts'
import { type Context, caSecretOf, setStatus } from './context.ts'
import { syncIngress } from './ingress-shim.ts'
import { issuerReadiness } from './signing.ts'
import { certificateRequests, certificates, clusterIssuers, issuers } from './types.ts'

const healthPort = 9403
const renewalCheckMs = 60_000

export const certManager: Program = component(async (host) => {
  const flags = addonFlags(host, {
    implemented: 'cluster-resource-namespace',
    harmless: 'acme-http01-solver-image leader-election-namespace max-concurrent-challenges:int v:int',
  })
  const client = new RestClient(host, { ...inClusterConfig(host), userAgent: 'cert-manager' })
  const factory = new InformerFactory(host, client)
  const context: Context = {
    host,
    client,
    recorder: new EventRecorder(host, client, 'cert-manager'),
    clusterNamespace: flags['cluster-resource-namespace'] ?? 'kube-system',
    cache: {
      certificates: factory.informer(certificates),
      requests: factory.informer(certificateRequests),
      issuers: factory.informer(issuers),
      clusterIssuers: factory.informer(clusterIssuers),
      secrets: factory.informer(secrets),
      ingresses: factory.informer(ingresses),
    },
  }
  host.onTerminate(() => host.exit(0))
  host.network.listen<Http>('http', healthPort, (exchange) =>
    exchange.respond({ status: 200, headers: {}, body: 'ok' }),
  )
  klog(host, 'I', 'controller.go:284', 'starting controllers; waiting for the CRDs of cert-manager.io', {})
  factory.start()
  await factory.waitForSync()
  const onError = ({ message }: Error) =>
    klog(host, 'E', 'controller.go:157', 're-queuing item due to error processing', { err: message })
  await reconcileLoop(host, { informers: Object.values(context.cache), periodMs: renewalCheckMs, onError }, () =>
    reconcile(context),
  )
})

/** An object that fails does not hold up the others. */
async function reconcile(context: Context): Promise<void> {
  const { cache } = context
  const unsigned = {
    isReady: false,
    reason: 'Unsupported',
    message: notSupported('A CertificateRequest without a Certificate'),
  }
  const tasks: (() => Promise<unknown>)[] = [
    ...[...cache.issuers.list(), ...cache.clusterIssuers.list()].map(
      (one) => () =>
        setStatus(
          context,
          one.metadata.namespace ? issuers : clusterIssuers,
          one,
          issuerReadiness(one, caSecretOf(context, one)),
        ),
    ),
    ...cache.ingresses.list().map((one) => () => syncIngress(context, one)),
    ...cache.certificates
      .list()
      .filter(({ spec }) => spec)
      .map((one) => () => syncCertificate(context, one)),
    ...cache.requests
      .list()
      .filter(({ metadata }) => !metadata.annotations?.[revisionKey])
      .map((one) => () => setStatus(context, certificateRequests, one, unsigned)),
  ]
  let failure: Error | undefined
  for (const task of tasks)
    await task().catch((error: unknown) => {
      if (!isRetriable(error)) throw error
      failure = error
    })
  if (failure) throw failure
}
