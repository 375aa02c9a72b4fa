// Kernel parameters (sysctl) and their defaults.
import type { KernelState } from '../../simulation/host.ts'
import { ErrnoError } from '../fs/errno.ts'
import type { FileSystem } from '../fs/file-system.ts'
import { configFiles } from './config-files.ts'

const groups: Readonly<Record<string, string>> = {
  fs: 'aio-max-nr=65536 file-max=9223372036854775807 inotify.max_user_instances=128 inotify.max_user_watches=61440 nr_open=1048576',
  kernel:
    'dmesg_restrict=1 keys.root_maxbytes=25000000 keys.root_maxkeys=1000000 msgmax=8192 msgmnb=16384 panic=0 panic_on_oops=0 pid_max=4194304 shm_rmid_forced=0',
  'net.bridge': 'bridge-nf-call-arptables=1 bridge-nf-call-ip6tables=1 bridge-nf-call-iptables=1',
  'net.core': 'netdev_max_backlog=1000 rmem_max=212992 somaxconn=4096 wmem_max=212992',
  'net.ipv4':
    'conf.all.forwarding=0 conf.all.route_localnet=0 conf.all.rp_filter=0 conf.default.rp_filter=2 ip_forward=0 ip_local_port_range=32768\t60999 ip_nonlocal_bind=0 ip_unprivileged_port_start=1024 ping_group_range=0\t2147483647 tcp_fin_timeout=60 tcp_keepalive_intvl=75 tcp_keepalive_probes=9 tcp_keepalive_time=7200 tcp_max_syn_backlog=512 tcp_notsent_lowat=4294967295 tcp_rmem=4096\t131072\t6291456 tcp_slow_start_after_idle=1 tcp_syncookies=1 tcp_tw_reuse=2 tcp_wmem=4096\t16384\t4194304',
  'net.ipv6.conf': 'all.disable_ipv6=0 all.forwarding=0 default.disable_ipv6=0 default.forwarding=0 lo.disable_ipv6=0',
  'net.netfilter': 'nf_conntrack_max=262144 nf_conntrack_tcp_timeout_established=432000',
  vm: 'max_map_count=1048576 nr_hugepages=0 overcommit_memory=0 panic_on_oom=0 swappiness=60',
}

const defaults: ReadonlyMap<string, string> = new Map(
  Object.entries(groups).flatMap(([prefix, list]) =>
    list.split(' ').map((one) => `${prefix}.${one}`.split('=') as [string, string]),
  ),
)

type Parameters = Pick<KernelState, 'modules' | 'sysctl'>

function canonical(name: string): string {
  return name === 'net.ipv4.conf.all.forwarding' ? 'net.ipv4.ip_forward' : name
}

/** Undefined if there is no such parameter, or its module is not loaded. */
export function readParameter({ modules, sysctl }: Parameters, name: string): string | undefined {
  if (name.startsWith('net.bridge.') && !modules.includes('br_netfilter')) return undefined
  if (name.startsWith('net.netfilter.') && !modules.includes('nf_conntrack')) return undefined
  return defaults.has(name) ? (sysctl[canonical(name)] ?? defaults.get(name)) : undefined
}

export function writeParameter(kernel: Parameters, name: string, value: string): void {
  if (readParameter(kernel, name) === undefined) throw new ErrnoError('ENOENT')
  const numbers = value.trim().split(/\s+/)
  if (!numbers.every((one) => /^-?\d+$/.test(one))) throw new ErrnoError('EINVAL')
  kernel.sysctl = { ...kernel.sysctl, [canonical(name)]: numbers.join('\t') }
}

export function parameterNames(kernel: Parameters): string[] {
  return [...defaults.keys()].filter((name) => readParameter(kernel, name) !== undefined)
}

/** The files that boot and `sysctl --system` apply, in order. */
export function parameterFiles(fs: FileSystem): string[] {
  const files = configFiles(fs, ['/etc/sysctl.d', '/run/sysctl.d', '/usr/lib/sysctl.d'])
  return fs.access('/etc/sysctl.conf') ? [...files, '/etc/sysctl.conf'] : files
}
