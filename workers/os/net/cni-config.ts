// CNI configuration files, and what their plugins do for a pod. Like libcni and containerd's go-cni.

import { memoizeText } from '../../apimachinery/memoize.ts'
import { notSupported } from '../../apimachinery/not-supported.ts'
import type { FileSystem } from '../fs/file-system.ts'

const cniDirectory = '/etc/cni/net.d'
/** The node's pod CIDR, as the kubelet last sent it to the runtime. */
export const podCidrFile = '/var/lib/cni/pod-cidr'
export const flannelSubnetFile = '/run/flannel/subnet.env'
/** Unlike Calico, whose IPAM plugin asks the API server, calico-node lists the node's address blocks in a file. */
export const calicoBlocksFile = '/var/lib/calico/blocks'

export const presetNetworkName = 'containerd-net'

/** The runtime passes the node's pod CIDR through the `ipRanges` capability. */
const presetConfig = `${JSON.stringify(
  {
    cniVersion: '1.0.0',
    name: presetNetworkName,
    plugins: [
      {
        type: 'bridge',
        bridge: 'cni0',
        isDefaultGateway: true,
        hairpinMode: true,
        capabilities: { ipRanges: true },
        ipam: { type: 'host-local' },
      },
      { type: 'portmap', capabilities: { portMappings: true } },
    ],
  },
  undefined,
  2,
)}\n`

export const presetCniFiles = { [`${cniDirectory}/10-bridge.conflist`]: presetConfig }

type Subnet = { readonly subnet?: string }

type Plugin = {
  readonly type: string
  readonly bridge?: string
  readonly ipMasq?: boolean
  readonly capabilities?: { readonly ipRanges?: boolean }
  readonly ipam?: Subnet & { readonly type?: string; readonly ranges?: readonly (readonly Subnet[])[] }
}

export type CniConfig = { readonly name: string; readonly plugins: readonly [Plugin, ...Plugin[]] }

export type PodLinkPlan = {
  readonly subnets: readonly string[]
  /** Undefined: each pod gets a route. */
  readonly bridge?: string | undefined
  readonly masquerades?: boolean | undefined
}

/** Every node reads its configuration for each pod and each status check. */
const parseJson = memoizeText((text) => JSON.parse(text), 16)

/** The first file in lexical order, or undefined if there is none or it is invalid. */
export function readCniConfig(fs: FileSystem): CniConfig | undefined {
  const [file] = fs
    .tryReaddir(cniDirectory)
    .filter((name) => /\.(conf|conflist|json)$/.test(name))
    .sort()
  try {
    const json = parseJson(fs.readFile(`${cniDirectory}/${file}`))
    const plugins = file?.endsWith('list') ? json.plugins : [json]
    const isValid = plugins.length > 0 && plugins.every(({ type }: Plugin) => typeof type === 'string')
    return isValid ? { name: `${json.name}`, plugins } : undefined
  } catch {
    return undefined
  }
}

/** How to connect a pod, or the error of the plugin that fails. */
export function planPodLink(fs: FileSystem, { plugins }: CniConfig): PodLinkPlan | string {
  const [main] = plugins
  const failed = (reason: string, { type }: Plugin = main) => `plugin type="${type}" failed (add): ${reason}`
  for (const plugin of plugins) {
    const simulated =
      plugin === main ? /^(bridge|ptp|flannel|calico)$/ : /^(portmap|bandwidth|firewall|tuning|loopback)$/
    for (const type of [plugin.type, plugin.ipam?.type])
      if (type && !fs.access(`/opt/cni/bin/${type}`, 'x'))
        return failed(`failed to find plugin "${type}" in path [/opt/cni/bin]`, plugin)
    if (!simulated.test(plugin.type))
      return failed(notSupported('this plugin', 'Supported: bridge, ptp, flannel, calico'), plugin)
  }
  if (main.type === 'flannel') {
    const subnet = /^FLANNEL_SUBNET=(.*)/m.exec(fs.tryRead(flannelSubnetFile) ?? '')?.[1]
    return subnet
      ? { subnets: [subnet], bridge: 'cni0' }
      : failed(`failed to load flannel 'subnet.env' file: open ${flannelSubnetFile}: no such file or directory`)
  }
  if (main.type === 'calico') {
    const subnets = fs.tryRead(calicoBlocksFile)?.match(/\S+/g)
    return subnets
      ? { subnets }
      : failed(
          'stat /var/lib/calico/nodename: no such file or directory: check that the calico/node container is running',
        )
  }
  const { ipam, capabilities, ipMasq, bridge = 'cni0' } = main
  const subnet = capabilities?.ipRanges ? fs.tryRead(podCidrFile) : (ipam?.ranges?.[0]?.[0] ?? ipam)?.subnet
  if (ipam?.type !== 'host-local') return failed(notSupported('an IPAM plugin other than host-local'))
  if (!subnet) return failed('no IP ranges specified')
  return { subnets: [`${subnet}`], bridge: main.type === 'bridge' ? bridge : undefined, masquerades: ipMasq }
}

/** On a control-plane machine: the nodes on which a preset's NetworkPolicy agent has not yet run, one on each line. */
export const policyPendingFile = '/var/lib/cni/policy-agent-pending'
