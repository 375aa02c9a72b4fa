// Flags that the scheduler and the controller managers share.
import { notSupported } from '../apimachinery/not-supported.ts'
import { loadCaBundle, loadKeyPair } from '../component-base/files.ts'
import { securePortOf } from '../component-base/flags.ts'
import { klog } from '../component-base/klog.ts'
import { failConfig, withErrorPrefix } from '../component-base/run.ts'
import type { Flags } from '../lib/flags/pflag.ts'
import type { Host } from '../simulation/host.ts'
import { type ClientConfig, inClusterConfig, loadKubeconfig } from './kubeconfig.ts'

export const controllerFlags = `authentication-kubeconfig authorization-kubeconfig bind-address=0.0.0.0 client-ca-file
  kubeconfig leader-elect:bool=true leader-elect-lease-duration:duration=15s leader-elect-renew-deadline:duration=10s
  leader-elect-resource-namespace=kube-system leader-elect-retry-period:duration=2s master requestheader-client-ca-file
  tls-cert-file tls-private-key-file`

export type LeaseSettings = {
  readonly namespace: string
  readonly name: string
  readonly leaseDurationMs: number
  readonly renewDeadlineMs: number
  readonly retryPeriodMs: number
}

export function leaseSettings(flags: Flags): LeaseSettings {
  const lease = {
    namespace: flags.string('leader-elect-resource-namespace'),
    name: flags.string('leader-elect-resource-name'),
    leaseDurationMs: flags.duration('leader-elect-lease-duration'),
    renewDeadlineMs: flags.duration('leader-elect-renew-deadline'),
    retryPeriodMs: flags.duration('leader-elect-retry-period'),
  }
  if (lease.leaseDurationMs <= lease.renewDeadlineMs) failConfig('leaseDuration must be greater than renewDeadline')
  if (lease.renewDeadlineMs <= 1.2 * lease.retryPeriodMs)
    failConfig('renewDeadline must be greater than retryPeriod*JitterFactor')
  if (lease.retryPeriodMs < 1) failConfig('retryPeriod must be greater than zero')
  return lease
}

/** Checks the files of the secure port and returns its number. It serves only health checks, which need no credentials. */
export async function prepareSecurePort(host: Host, flags: Flags): Promise<number> {
  if (!loadKeyPair(host, flags.string('tls-cert-file'), flags.string('tls-private-key-file')))
    klog(host, 'I', 'serving.go:386', 'Generated self-signed cert in-memory')
  for (const purpose of ['authentication', 'authorization']) {
    const path = flags.string(`${purpose}-kubeconfig`)
    if (path !== '')
      await loadKubeconfig(host, path).catch((error: Error) =>
        failConfig(`failed to get delegated ${purpose} kubeconfig: ${error.message}`),
      )
  }
  withErrorPrefix('unable to load client CA provider', () => loadCaBundle(host, flags.string('client-ca-file')))
  withErrorPrefix('unable to create request header authentication config', () =>
    loadCaBundle(host, flags.string('requestheader-client-ca-file')),
  )
  return securePortOf(host, flags)
}

/** Without a kubeconfig the pod's service account is used. */
export async function controllerClientConfig(
  host: Host,
  flags: Flags,
  path = flags.string('kubeconfig'),
): Promise<ClientConfig> {
  if (path !== '') return loadKubeconfig(host, path, flags.string('master'))
  return flags.has('master') ? failConfig(notSupported('--master without --kubeconfig')) : inClusterConfig(host)
}
