// kube-apiserver: serves the Kubernetes API, and is the only component that talks to etcd. It authenticates,
// authorizes, admits, validates and stores objects, and streams changes to watchers. Acting on objects is left to the
// controllers.
//
// It starts listening only after every watch cache has been filled.
import { releaseOf } from '../../apimachinery/release.ts'
import { kinds } from '../../apis/kinds.ts'
import { securePortOf } from '../../component-base/flags.ts'
import { klog } from '../../component-base/klog.ts'
import { ConfigError, component } from '../../component-base/run.ts'
import type { Flags } from '../../lib/flags/pflag.ts'
import type { KubeApi } from '../../protocols/kube-api.ts'
import type { Host, Program } from '../../simulation/host.ts'
import type { AdmissionPlugin } from './admission/admission.ts'
import { admissionPlugins } from './admission/admission-plugins.ts'
import { followApiServices } from './aggregation/aggregated-apis.ts'
import { startPostStartHooks } from './bootstrap/post-start-hooks.ts'
import { definitionHooks, followDefinitions } from './custom-resources/custom-resource-definitions.ts'
import { handle } from './endpoints/handler-chain.ts'
import { loadCredentials } from './options/credentials.ts'
import { readFlags } from './options/flags.ts'
import { ClusterIpAllocator, NodePortAllocator } from './registry/allocators.ts'
import { namespaceHooks } from './registry/namespace-deletion.ts'
import { followServices, serviceHooks } from './registry/service-allocation.ts'
import { Server } from './server.ts'
import { startCompactor } from './storage/compactor.ts'

export const kubeApiserver: Program = component(async (host) => {
  const flags = await readFlags(host)
  const address = flags.string('advertise-address') || host.address
  klog(host, 'I', 'options.go:263', `external host was not specified, using ${address}`)
  klog(host, 'I', 'server.go:150', `Version: ${releaseOf(host.disk, 'kube-apiserver')}`)
  const securePort = securePortOf(host, flags)
  const credentials = loadCredentials(host, flags)
  const plugins = await pluginsOf(host, flags)
  const isAudited = flags.has('audit-policy-file') || flags.has('audit-log-path')
  const auditor = isAudited
    ? (await host.load(() => import('./audit/auditor.ts'))).createAuditor(host, flags)
    : undefined
  const encryption = flags.string('encryption-provider-config')
    ? (await host.load(() => import('./encryption/encryption.ts'))).loadEncryption(host, flags)
    : undefined
  const range = flags.string('service-cluster-ip-range')
  const ips = new ClusterIpAllocator(range, host.choices)
  const ports = new NodePortAllocator(flags.string('service-node-port-range'), host.choices)
  const hooks = new Map([
    ['services', serviceHooks(ips, ports, (code) => server.parts.need(code))],
    ['namespaces', namespaceHooks],
    ['customresourcedefinitions', definitionHooks],
  ])
  const server = new Server(host, { flags, credentials, auditor, encryption, kinds, plugins, hooks })
  if (flags.bool('anonymous-auth') && !server.allowsAnonymous)
    klog(
      host,
      'W',
      'authentication.go:815',
      'AnonymousAuth is not allowed with the AlwaysAllow authorizer. Resetting AnonymousAuth to false. You should use a different authorizer',
    )
  klog(host, 'I', 'instance.go:239', 'Using reconciler: lease')
  try {
    await server.etcd.connect()
  } catch (error) {
    if (!(error instanceof ConfigError)) throw error
    klog(host, 'F', 'instance.go:232', `Error creating leases: error creating storage factory: ${error.message}`)
    return 255
  }
  const filled = host.signal()
  server.start(() => filled.notify())
  await filled.wait()
  followDefinitions(server)
  followApiServices(server)
  followServices(server, ips, ports)
  const bind = /^[1-9].*/.exec(flags.string('bind-address'))?.[0]
  const socket = `${bind ?? '[::]'}:${securePort}`
  host.network.listen<KubeApi>('kube-api', securePort, (exchange) => handle(server, securePort, exchange), bind)
  klog(host, 'I', 'secure_serving.go:211', `Serving securely on ${socket}`)
  startPostStartHooks(server, { clusterIp: ips.first, range, address, securePort }, ips)
  startCompactor(host, server.etcd, flags.duration('etcd-compaction-interval'))
  await untilStopped(host)
  klog(host, 'I', 'secure_serving.go:259', `Stopped listening on ${socket}`)
  return 0
})

async function pluginsOf(host: Host, flags: Flags): Promise<readonly AdmissionPlugin[]> {
  const isDefault =
    flags.bool('allow-privileged') &&
    flags.all('enable-admission-plugins').join() === 'NodeRestriction' &&
    !flags.given().some(([name]) => /^disable-admission|^admission-control|-toleration-seconds$/.test(name))
  if (isDefault) return admissionPlugins
  const { configuredPlugins } = await host.load(() => import('./options/admission-options.ts'))
  return configuredPlugins(host, flags)
}

async function untilStopped(host: Host): Promise<void> {
  const stopped = host.signal()
  host.onTerminate(() => stopped.notify())
  await stopped.wait()
}
