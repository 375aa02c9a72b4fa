// A container's command line, and the files that the runtime adds to its image.

import { attempt, ErrnoError } from '#workers/os/fs/errno.ts'
import { findInPath } from '#workers/os/fs/executable.ts'
import type { FileSystem } from '#workers/os/fs/file-system.ts'
import type { ImageFiles } from '#workers/os/fs/image.ts'
import type { StoredImage } from '#workers/protocols/containerd.ts'
import type { ContainerConfig, PodSandbox, PodSandboxConfig } from '#workers/protocols/cri.ts'

/** Kubernetes' `command` replaces the entrypoint and drops the image's `Cmd`; `args` replaces only `Cmd`. */
export function argvOf(config: ContainerConfig, image: StoredImage): readonly string[] {
  const { Entrypoint = [], Cmd = [] } = image.config
  if (config.command.length > 0) return config.command.concat(config.args)
  return Entrypoint.concat(config.args.length > 0 ? config.args : Cmd)
}

/** The error of Go's exec.LookPath, as runc reports it. */
export function execProblem(fs: FileSystem, command: string, searchPath: string | undefined): string | undefined {
  const prefix = `exec: ${JSON.stringify(command)}:`
  if (!command.includes('/'))
    return findInPath(fs, command, searchPath) ? undefined : `${prefix} executable file not found in $PATH`
  const stat = attempt(() => fs.stat(command))
  if (stat instanceof ErrnoError) return `${prefix} stat ${command}: ${stat.message.toLowerCase()}`
  if (stat.type === 'directory') return `${prefix} is a directory`
  return fs.access(command, 'x') ? undefined : `${prefix} permission denied`
}

export function runtimeFiles(node: FileSystem, { config, ip }: PodSandbox): ImageFiles {
  return {
    '/etc/hostname': `${config.hostname}\n`,
    '/etc/hosts': hostsFile(node, config, ip),
    '/etc/resolv.conf': resolvConf(config),
  }
}

function resolvConf({ dns }: PodSandboxConfig): string {
  const lines = [
    ...(dns.searches.length > 0 ? [`search ${dns.searches.join(' ')}`] : []),
    ...dns.servers.map((server) => `nameserver ${server}`),
    ...(dns.options.length > 0 ? [`options ${dns.options.join(' ')}`] : []),
  ]
  return `${lines.join('\n')}\n`
}

/** Like the kubelet's nodeHostsFileContent and managedHostsFileContent. */
function hostsFile(node: FileSystem, { hosts, hostname, domain }: PodSandboxConfig, ip: string): string {
  const short = hostname.replace(`.${domain}`, '')
  const own =
    ip === ''
      ? `# Kubernetes-managed hosts file (host network).\n${node.tryRead('/etc/hosts') ?? ''}`
      : `# Kubernetes-managed hosts file.
127.0.0.1\tlocalhost
::1\tlocalhost ip6-localhost ip6-loopback
fe00::0\tip6-localnet
fe00::0\tip6-mcastprefix
fe00::1\tip6-allnodes
fe00::2\tip6-allrouters
${ip}\t${domain ? `${short}.${domain}\t${short}` : hostname}
`
  const aliases = hosts.map((alias) => `${alias.ip}\t${alias.hostnames.join('\t')}\n`).join('')
  return aliases === '' ? own : `${own}\n# Entries added by HostAliases.\n${aliases}`
}
