// The flags of kube-apiserver.
import { notSupported } from '#workers/apimachinery/not-supported.ts'
import { parseComponentFlags } from '#workers/component-base/flags.ts'
import { failConfig } from '#workers/component-base/run.ts'
import { flagTable } from '#workers/lib/flags/flag-table.ts'
import type { Flags } from '#workers/lib/flags/pflag.ts'
import { ipv4Range, parseIp } from '#workers/lib/ip.ts'
import type { Host } from '#workers/simulation/host.ts'

const implemented = {
  ...flagTable(`admission-control-config-file encryption-provider-config encryption-provider-config-automatic-reload:bool
    advertise-address allow-privileged:bool anonymous-auth:bool=true api-audiences:list audit-log-maxbackup:int
    audit-log-maxsize:int audit-log-path audit-policy-file authorization-mode:list=AlwaysAllow bind-address=0.0.0.0
    client-ca-file default-not-ready-toleration-seconds:int=300 default-unreachable-toleration-seconds:int=300
    disable-admission-plugins:list enable-admission-plugins:list enable-bootstrap-token-auth:bool etcd-cafile etcd-certfile
    etcd-compaction-interval:duration=5m etcd-keyfile etcd-servers:list kubelet-certificate-authority
    kubelet-client-certificate kubelet-client-key kubelet-preferred-address-types:list=Hostname,InternalIP,ExternalIP
    proxy-client-cert-file proxy-client-key-file requestheader-allowed-names:list requestheader-client-ca-file
    secure-port:int=6443 service-account-issuer:array service-account-key-file:array service-account-signing-key-file
    service-cluster-ip-range=10.0.0.0/24 service-node-port-range=30000-32767 tls-cert-file tls-private-key-file`),
  ...flagTable(
    `requestheader-extra-headers-prefix=X-Remote-Extra- requestheader-group-headers=X-Remote-Group
    requestheader-username-headers=X-Remote-User`,
    { unsupported: true },
  ),
}

export async function readFlags(host: Host): Promise<Flags> {
  const flags = await parseComponentFlags(host, {
    name: 'kube-apiserver',
    implemented,
    catalog: () => import('./flag-catalog.ts'),
  })
  if (!['issuer', 'key-file', 'signing-key-file'].every((name) => flags.has(`service-account-${name}`)))
    failConfig(
      '--service-account-issuer, --service-account-key-file and --service-account-signing-key-file are required flags',
    )
  if (flags.all('etcd-servers').length === 0) failConfig('--etcd-servers must be specified')
  const ranges = flags.string('service-cluster-ip-range')
  if (ranges.includes(':')) failConfig(notSupported('--service-cluster-ip-range: IPv6'))
  if (!ipv4Range(ranges)) failConfig('service-cluster-ip-range[0] is not a valid cidr')
  const [address, ports] = [flags.string('advertise-address'), flags.string('service-node-port-range')]
  if (address !== '' && !parseIp(address))
    failConfig(`invalid argument "${address}" for "--advertise-address" flag: failed to parse IP`)
  const [low = 0, high = 0] = ports.split('-').map(Number)
  if (!(low > 0 && low <= high && high < 65_536))
    failConfig(`invalid argument "${ports}" for "--service-node-port-range" flag: unable to parse port range`)
  return flags
}
