// The shell that somebody gets on a machine of the cluster, and the programs that are there for people alone. Whoever comes first
// has the usual files laid out.
import { crictl } from '../crictl/main.ts'
import { layOutCertificates } from '../kubeadm/certificates.ts'
import { kubeadm } from '../kubeadm/main.ts'
import { ip } from '../node/debian/addresses.ts'
import { aaStatus, apparmorParser } from '../node/debian/apparmor.ts'
import { aptCache, aptGet, aptMark } from '../node/debian/apt.ts'
import { containerdByHand, kubeletByHand } from '../node/debian/by-hand.ts'
import { journalctl } from '../node/debian/journal.ts'
import { layOutFiles } from '../node/debian/machine-files.ts'
import { pgrep, pidof, ps } from '../node/debian/processes.ts'
import { df, free, lsmod, modprobe, nproc, swapoff, swapon, sysctl } from '../node/debian/resources.ts'
import { netstat, ss } from '../node/debian/sockets.ts'
import { systemctl } from '../node/debian/systemctl.ts'
import { iptables, iptablesSaveCommand } from '../node/kube-proxy/iptables.ts'
import { bash } from '../shell/main.ts'
import type { Host, Processes, Program } from '../simulation/host.ts'
import { withContainerLogs } from './container-log-files.ts'

const tools: ReadonlyMap<string, Program> = new Map(
  Object.entries({
    'aa-status': aaStatus,
    apparmor_parser: apparmorParser,
    apt: aptGet,
    'apt-cache': aptCache,
    'apt-get': aptGet,
    'apt-mark': aptMark,
    containerd: containerdByHand,
    crictl,
    df,
    free,
    ip,
    iptables,
    'iptables-save': iptablesSaveCommand,
    journalctl,
    kubeadm,
    kubelet: kubeletByHand,
    lsmod,
    modprobe,
    netstat,
    nproc,
    pgrep,
    pidof,
    ps,
    ss,
    swapoff,
    swapon,
    sysctl,
    systemctl,
  }),
)

export const machineShell: Program = async (host) => {
  layOutFiles(host)
  layOutCertificates(host)
  return bash(Object.create(host, { disk: { value: withContainerLogs(host) }, processes: { value: withTools(host) } }))
}

function withTools({ processes }: Host): Processes {
  return {
    has: (name) => tools.has(name) || processes.has(name),
    start(name, options) {
      const tool = tools.get(name)
      return tool ? processes.run(name, tool, options) : processes.start(name, options)
    },
    run: (name, program, options) => processes.run(name, program, options),
    exec: (argv, options) => processes.exec(argv, options),
    replace: (argv, options) => processes.replace(argv, options),
    list: () => processes.list(),
    kill: (pid, signal) => processes.kill(pid, signal),
    find: (pid) => processes.find(pid),
    control: (unit, action) => processes.control(unit, action),
    isActive: (unit) => processes.isActive(unit),
  }
}
