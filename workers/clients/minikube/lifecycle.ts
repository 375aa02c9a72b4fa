// minikube start, stop and delete.
import { notSupported } from '../../apimachinery/not-supported.ts'
import { Failure } from '../../lib/cobra/exit.ts'
import type { FlagSpec } from '../../lib/cobra/flag-spec.ts'
import { attempt } from '../../os/fs/errno.ts'
import {
  type Command,
  type Context,
  clusterNodes,
  fail,
  kubectl,
  noEffectFlags,
  warnNoEffect,
} from '../../os/local-cluster/context.ts'
import { addContext, removeContext } from '../../os/local-cluster/kubeconfig.ts'
import {
  adaptCluster,
  addWorkers,
  deleteCluster,
  isOwnTopology,
  maxNodes,
  ownCluster,
  pausedMarker,
  requireAdaptable,
  requireOwnTopology,
  startCluster,
} from '../../os/local-cluster/lifecycle.ts'
import { checkPorts, type NodePort, publishPorts } from '../../os/local-cluster/ports.ts'
import { addonNames, listAddons, savedAddonsPath, setAddon } from './addons.ts'
import { setPaused } from './pause.ts'
import { activeProfile, minikubeHome, profileOf, setConfig, writeHomeFile } from './profile.ts'
import upstream from './upstream-flags.json' with { type: 'json' }

/** Deprecated flags, which the real help omits. */
const hiddenStartFlags = 'enable-default-cni:bool network-plugin vm-driver'
/** These are applied or rejected, because the following steps of a tutorial depend on them. */
const decisiveStartFlags =
  /^(addons|download-only|dry-run|extra-config|feature-gates|no-kubernetes|nodes|output|ports)$/

export const start: Command = {
  use: 'start',
  short: 'Start the cluster, or adapt one that minikube did not create',
  argCount: [0, 0],
  flags: [
    { name: 'addons', type: 'list', value: '', usage: 'Add-ons to enable' },
    { name: 'nodes', short: 'n', type: 'int', value: '1', usage: 'The number of nodes' },
    {
      name: 'ports',
      type: 'list',
      value: '',
      usage: 'Ports to publish on the laptop, as [ADDRESS:]PORT:NODE_PORT[/udp]',
    },
    ...noEffectFlags(`${upstream.start} ${hiddenStartFlags}`).filter(({ name }) => !decisiveStartFlags.test(name)),
    ...['extra-config', 'feature-gates'].map(
      (name): FlagSpec => ({
        name,
        type: 'string',
        value: '',
        unsupported: true,
        usage: "Edit the component's configuration on its node instead",
      }),
    ),
  ],
  async run(context) {
    const { flags, out, host, driver } = context
    const name = profileOf(context)
    const isOwn = isOwnTopology(context, 'minikube')
    if (flags.number('nodes') > maxNodes) fail(notSupported(`--nodes above ${maxNodes}`))
    if (!isOwn) await requireAdaptable(context, 'minikube')
    const ports = portsOf(context)
    checkPorts(context, ports)
    if (isOwn) {
      out(`* Starting "${name}" primary control-plane node in "${name}" cluster\n`)
      if (driver?.nodes().some(({ isOn, fs }) => isOn && fs.access(pausedMarker))) await setPaused(context, 'unpause')
      await startCluster(context, 'minikube', name)
      attempt(() => driver?.nodes()[0]?.fs.unlink(savedAddonsPath))
      // Guides sign their users' certificates with these.
      for (const file of ['ca.crt', 'ca.key'])
        writeHomeFile(context, file, driver?.nodes()[0]?.fs.tryRead(`/etc/kubernetes/pki/${file}`) ?? '')
    }
    const nodes = await clusterNodes(context)
    if (!isOwn) {
      out(`* Using the running simulated cluster: ${nodes.map((node) => node.name).join(', ')}\n`)
      await addContext(context, 'minikube', name)
      for (const line of await adaptCluster(context, 'minikube', name)) out(`! ${line}\n`)
    }
    const missing = flags.number('nodes') - nodes.length
    if (missing > 0 && !driver?.nodes().length) warnNoEffect(host, '--nodes', 'Add nodes on the page.')
    else
      for (const node of await addWorkers(context, 'minikube', name, missing))
        out(`* Started "${node}" worker node in "${name}" cluster\n`)
    // This decides whether NetworkPolicies are enforced.
    if (isOwn && flags.string('cni'))
      await kubectl(context, 'annotate', '--overwrite', 'node', nodes[0].name, `wheelhouse/cni=${flags.string('cni')}`)
    publishPorts(context, nodes[0].address, ports)
    for (const addon of flags.list('addons')) await tryAddon(context, addon)
    out(`* Done! kubectl is now configured to use "${name}" cluster\n`)
  },
}

/** As in minikube, ports can be published only when the cluster is created. */
function portsOf(context: Context): readonly NodePort[] {
  const existing = ownCluster(context, 'minikube')
  const isNew = !(existing?.isClaimed && existing.name === profileOf(context)) && isOwnTopology(context, 'minikube')
  return context.flags.list('ports').flatMap((text): NodePort[] => {
    const [, address = '0.0.0.0', port, containerPort, transport] =
      /^(?:([\d.]+):)?(\d+):(\d+)(?:\/(tcp|udp))?$/.exec(text) ?? []
    if (isNew && port)
      return [
        {
          transport: transport === 'udp' ? 'udp' : 'tcp',
          address,
          port: Number(port),
          containerPort: Number(containerPort),
        },
      ]
    warnNoEffect(context.host, `--ports=${text}`, 'It applies to a new minikube cluster, in the form PORT:NODE_PORT.')
    return []
  })
}

async function tryAddon(context: Context, name: string): Promise<void> {
  if (!addonNames.includes(name))
    return warnNoEffect(context.host, `The add-on "${name}"`, `Supported add-ons: ${addonNames.join(', ')}`)
  await setAddon(context, name, true).catch((error: unknown) => {
    if (!(error instanceof Failure)) throw error
    context.host.stdio.error(`! Enabling '${name}' returned an error: ${error.message}\n`)
  })
}

const allFlag: FlagSpec = { name: 'all', type: 'bool', value: 'false', usage: 'All profiles' }

/** The cluster that --all or the profile selects. */
function selected(context: Context): string | undefined {
  const name = ownCluster(context, 'minikube')?.name
  return context.flags.bool('all') || name === profileOf(context) ? name : undefined
}

export const stop: Command = {
  use: 'stop',
  short: 'Stop the cluster, and keep its data',
  argCount: [0, 0],
  flags: [allFlag],
  async run(context) {
    const driver = requireOwnTopology(context, 'minikube', 'stopping the cluster')
    const name = selected(context) ?? fail(`Profile "${profileOf(context)}" not found.`)
    const nodes = driver.nodes()
    const addons = await listAddons(context, '--request-timeout=2s').catch((error: unknown) => {
      if (!(error instanceof Failure)) throw error
      return ''
    })
    attempt(() => nodes[0]?.fs.writeFile(savedAddonsPath, addons))
    for (const node of nodes.toReversed()) {
      context.out(`* Stopping node "${node.name}"  ...\n`)
      driver.setPower(node.name, false)
    }
    await removeContext(context, name)
    context.out(`* ${nodes.length} node${nodes.length > 1 ? 's' : ''} stopped.\n`)
  },
}

export const remove: Command = {
  use: 'delete',
  short: 'Delete the cluster with its data',
  argCount: [0, 0],
  flags: [allFlag, { name: 'purge', type: 'bool', value: 'false', usage: 'Also delete ~/.minikube' }],
  async run(context) {
    const { out, flags, host } = context
    requireOwnTopology(context, 'minikube', 'deleting the cluster')
    const name = selected(context)
    if (name) {
      out(`* Deleting "${name}" ...\n`)
      await deleteCluster(context, 'minikube', name)
      if (name === activeProfile(context)) setConfig(context, 'profile', undefined)
      out(`* Removed all traces of the "${name}" cluster.\n`)
    } else out(`* "${profileOf(context)}" profile does not exist.\n`)
    if (flags.bool('purge')) attempt(() => host.fs.removeAll(minikubeHome(context)))
  },
}
