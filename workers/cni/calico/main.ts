// The programs of Calico's images.
import { notSupported } from '../../apimachinery/not-supported.ts'
import type { Node } from '../../apis/core/types.ts'
import { nodes } from '../../apis/resources.ts'
import { InformerFactory } from '../../client-go/informer-factory.ts'
import { agent, serveHealth } from '../../client-go/network-agent.ts'
import { reconcileLoop } from '../../client-go/reconcile-loop.ts'
import { withFlags } from '../../component-base/addon-flags.ts'
import { attempt, ErrnoError } from '../../os/fs/errno.ts'
import { binary } from '../../os/fs/executable.ts'
import type { Http } from '../../protocols/http.ts'
import type { Host, Program } from '../../simulation/host.ts'
import { calicoNode, healthPort } from './node.ts'
import { tigeraOperator } from './operator.ts'
import { type IpamBlock, ipamBlocks, log, logError } from './resources.ts'

const controllersHealthPort = 9440

async function probe({ network, stdio }: Host, port: number, path: string): Promise<number> {
  const request = { method: 'GET', path, headers: {}, body: '' }
  const status = await network.call<Http>('http', `127.0.0.1:${port}`, request).then(
    ({ status }) => status,
    () => 0,
  )
  if (status !== 200) stdio.stderr(`calico is not ready: ${path} reports ${status || 'nothing'}\n`)
  return status === 200 ? 0 : 1
}

/** The one binary of calico/node is also its probe, init step and shutdown hook. */
const node: Program = async (host) => {
  const [flag] = host.args
  if (flag === undefined) return calicoNode(host)
  if (/^-(felix|bird6?)-(live|ready)$/.test(flag))
    return probe(host, healthPort, flag.endsWith('live') ? '/liveness' : '/readiness')
  // These mount the BPF filesystem and note the time of a shutdown, which nothing here reads.
  if (flag === '-init' || flag === '-shutdown') return 0
  host.stdio.error(`${notSupported(`calico-node ${flag}`)}\n`)
  return 1
}

/** Copies the plugins and the configuration onto the node. */
const install: Program = async (host) => {
  const { env, fs } = host
  const values: Readonly<Record<string, string>> = {
    KUBERNETES_NODE_NAME: env['KUBERNETES_NODE_NAME'] ?? host.machine.name,
    CNI_MTU: env['CNI_MTU'] ?? '1500',
    KUBECONFIG_FILEPATH: '/etc/cni/net.d/calico-kubeconfig',
  }
  const config = env['CNI_NETWORK_CONFIG']?.replace(/__([A-Z_]+?)__/g, (whole, key: string) => values[key] ?? whole)
  const path = `/host/etc/cni/net.d/${env['CNI_CONF_NAME'] ?? '10-calico.conflist'}`
  const error = attempt(() => {
    for (const name of ['calico', 'calico-ipam', 'bandwidth', 'loopback', 'portmap']) {
      fs.writeFile(`/host/opt/cni/bin/${name}`, binary('cni-plugin'))
      fs.chmod(`/host/opt/cni/bin/${name}`, 0o755)
    }
    if (config) fs.writeFile(path, `${config}\n`)
  })
  if (error instanceof ErrnoError || !config) {
    logError(host, error instanceof ErrnoError ? `${error.path}: ${error.message}` : 'CNI_NETWORK_CONFIG is not set')
    return 1
  }
  log(host, 'INFO', `cni-installer: Created ${path}`)
  if (env['SLEEP'] !== 'false') await host.signal().wait()
  return 0
}

/** Releases the address blocks of deleted nodes. */
const kubeControllers = agent('calico-kube-controllers', logError, async (host, client) => {
  const informers = new InformerFactory(host, client)
  const [knownNodes, blocks] = [informers.informer<Node>(nodes), informers.informer<IpamBlock>(ipamBlocks)]
  serveHealth(host, controllersHealthPort, (path) => blocks.hasSynced || path === '/liveness', '127.0.0.1')
  informers.start()
  await informers.waitForSync()
  log(host, 'INFO', 'Starting controller ControllerType="Node"')
  return reconcileLoop(
    host,
    { informers: [knownNodes], onError: ({ message }) => logError(host, message) },
    async () => {
      for (const { metadata, spec } of blocks.list())
        if (spec.affinity && !knownNodes.get(spec.affinity.slice('host:'.length)))
          await client.delete(ipamBlocks, '', metadata.name)
    },
  )
})

/** After 3.32, the components are subcommands of one binary. */
const combined: Program = async (host) => {
  const line = host.args.join(' ')
  if (line === 'component cni install') return install(host)
  if (line === 'component kube-controllers') return kubeControllers(host)
  if (/^component kube-controllers kube-controllers-health -[lr]$/.test(line))
    return probe(host, controllersHealthPort, line.endsWith('l') ? '/liveness' : '/readiness')
  if (/^component node health( --(felix|bird6?)-(live|ready))+$/.test(line))
    return probe(host, healthPort, line.includes('-ready') ? '/readiness' : '/liveness')
  if (/^component node (init( --best-effort)?|shutdown)$/.test(line)) return 0
  host.stdio.error(`${notSupported(`calico ${line}`)}\n`)
  return 1
}

export const programs: Readonly<Record<string, Program>> = {
  calico: combined,
  'calico-check-status': withFlags({ implemented: 'l|l:bool r|r:bool' }, (host) =>
    probe(host, controllersHealthPort, host.args[0] === '-l' ? '/liveness' : '/readiness'),
  ),
  'calico-install': withFlags({}, install),
  'calico-kube-controllers': withFlags({}, kubeControllers),
  'calico-node': node,
  'tigera-operator': withFlags({ harmless: 'manage-crds:bool' }, tigeraOperator),
}
