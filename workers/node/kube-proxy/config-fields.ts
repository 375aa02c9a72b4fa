// Every field of KubeProxyConfiguration v1alpha1.

import { ConfigFields, type Fields } from '../../component-base/config-fields.ts'
import { featureGateError } from '../../component-base/feature-gates.ts'
import { klog } from '../../component-base/klog.ts'
import { failConfig } from '../../component-base/run.ts'
import { ipv4Range } from '../../lib/ip.ts'
import type { Host } from '../../simulation/host.ts'

const fields = new ConfigFields(
  'KubeProxyConfiguration',
  {
    implemented: `clientConnection.kubeconfig clusterCIDR featureGates:object healthzBindAddress hostnameOverride
      iptables.masqueradeAll:bool ipvs.scheduler metricsBindAddress mode nftables.masqueradeAll:bool`,
    withoutEffect: `bindAddress=0.0.0.0 bindAddressHardFail:bool clientConnection.acceptContentTypes clientConnection.burst:int32=10
      clientConnection.contentType=application/vnd.kubernetes.protobuf clientConnection.qps:float32=5
      configSyncPeriod:duration=15m0s conntrack.maxPerCore:int32=32768 conntrack.min:int32=131072 conntrack.tcpBeLiberal:bool
      conntrack.tcpCloseWaitTimeout:duration=1h0m0s conntrack.tcpEstablishedTimeout:duration=24h0m0s
      conntrack.udpStreamTimeout:duration=0s conntrack.udpTimeout:duration=0s detectLocal.bridgeInterface
      detectLocal.interfaceNamePrefix enableProfiling:bool iptables.minSyncPeriod:duration=1s iptables.syncPeriod:duration=30s
      ipvs.excludeCIDRs:[]string ipvs.minSyncPeriod:duration=1s ipvs.strictARP:bool ipvs.syncPeriod:duration=30s
      ipvs.tcpFinTimeout:duration=0s ipvs.tcpTimeout:duration=0s ipvs.udpTimeout:duration=0s logging:object
      nftables.minSyncPeriod:duration=1s nftables.syncPeriod:duration=30s oomScoreAdj:int32=-999 portRange
      showHiddenMetricsForVersion windowsRunAsService:bool winkernel:object
      detectLocalMode=ClusterCIDR iptables.localhostNodePorts:bool=true iptables.masqueradeBit:int32=14
      nftables.masqueradeBit:int32=14 nodePortAddresses:[]string`,
  },
  ['nodePortAddresses=["0.0.0.0/0"]'],
)

/** Stops kube-proxy if a field is invalid, and reports the fields that have no effect. */
export function checkFields(host: Host, file: Fields): void {
  const typeError = fields.typeError(file)
  if (typeError) failConfig(`failed complete: failed to decode: ${typeError}`)
  const failure = addressError(file) ?? valueError(file) ?? featureGateError(Object.entries(file['featureGates'] ?? {}))
  if (failure) failConfig(`failed validate: ${failure}`)
  fields.report(host, file, (message) => klog(host, 'W', 'options.go:438', message))
}

function valueError({ nodePortAddresses, detectLocalMode }: Fields): string | undefined {
  const addresses = ((nodePortAddresses ?? []) as readonly unknown[]).map(String)
  const isValid = (one: string): boolean =>
    one === 'primary' ? addresses.length === 1 : ipv4Range(one) !== undefined || /^[\da-f]*:[\da-f:]*\/\d+$/i.test(one)
  const index = addresses.findIndex((one) => !isValid(one))
  if (index >= 0) {
    const reason = addresses[index] === 'primary' ? "can't use both 'primary' and CIDRs" : 'must be a valid CIDR'
    return `KubeProxyConfiguration.NodePortAddresses[${index}]: Invalid value: "${addresses[index]}": ${reason}`
  }
  return detectLocalMode &&
    !/^(ClusterCIDR|NodeCIDR|BridgeInterface|InterfaceNamePrefix)$/.test(String(detectLocalMode))
    ? `KubeProxyConfiguration.DetectLocalMode: Unsupported value: "${String(detectLocalMode)}"`
    : undefined
}

function addressError(file: Fields): string | undefined {
  for (const name of ['HealthzBindAddress', 'MetricsBindAddress']) {
    const value = file[name.replace(/^./, (letter) => letter.toLowerCase())] as string | undefined
    if (value && !/^(\d+(\.\d+){3}|\[::\])(:\d{1,5})?$/.test(value))
      return `KubeProxyConfiguration.${name}: Invalid value: ${JSON.stringify(value)}: must be IP:port`
  }
  return undefined
}
