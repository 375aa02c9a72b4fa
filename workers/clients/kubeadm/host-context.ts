// Runs phases on a machine's file system.
import { readFile } from '../../component-base/files.ts'
import { parseIp } from '../../lib/ip.ts'
import type { Invocation } from './command.ts'
import { fail } from './kubeadm-error.ts'
import type { KubeadmConfig, PhaseContext } from './phases/context.ts'
import { defaultConfig } from './phases/context.ts'
import { requestedRelease } from './version.ts'

/** With --dry-run, written files stay in memory. */
export function hostContext(call: Invocation): PhaseContext {
  const { host, flags } = call
  const print = (line: string) => host.stdio.stdout(`${line}\n`)
  const unwritten = new Map<string, string>()
  const get = (path: string) => unwritten.get(path) ?? (host.fs.tryStat(path) ? readFile(host, path) : undefined)
  const set = (path: string, text: string): void => {
    if (flags.bool('dry-run')) {
      unwritten.set(path, text)
      return print(`[dryrun] Would write file "${path}"${path.endsWith('.yaml') ? ` with content:\n${text}` : ''}`)
    }
    host.fs.mkdir(path.replace(/\/[^/]*$/, ''), { recursive: true })
    host.fs.writeFile(path, text, { mode: path.endsWith('.crt') ? 0o644 : 0o600 })
  }
  return { config: configOf(call), files: { get, set }, nowMs: Math.floor(host.clock.unixMs()), print }
}

function configOf(call: Invocation): KubeadmConfig {
  const { host, flags } = call
  const advertiseAddress = flags.string('apiserver-advertise-address') || host.machine.address
  if (!parseIp(advertiseAddress))
    fail(`couldn't use "${advertiseAddress}" as "apiserver-advertise-address", must be ipv4 or ipv6 address`)
  const bindPort = flags.int('apiserver-bind-port') || defaultConfig.bindPort
  const endpoint = flags.string('control-plane-endpoint') || advertiseAddress
  return {
    ...defaultConfig,
    nodeName: flags.string('node-name') || host.machine.name,
    advertiseAddress,
    bindPort,
    controlPlaneEndpoint: endpoint.includes(':') ? endpoint : `${endpoint}:${bindPort}`,
    kubernetesVersion: requestedRelease(call),
    certificatesDir: flags.string('cert-dir') || defaultConfig.certificatesDir,
    kubeconfigDir: flags.string('kubeconfig-dir') || defaultConfig.kubeconfigDir,
    certSans: flags.all('apiserver-cert-extra-sans'),
    serviceSubnet: flags.string('service-cidr') || defaultConfig.serviceSubnet,
    podSubnet: flags.string('pod-network-cidr'),
    dnsDomain: flags.string('service-dns-domain') || defaultConfig.dnsDomain,
  }
}
