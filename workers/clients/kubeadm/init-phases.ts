// kubeadm init phase, for the phases that write files, and kubeadm kubeconfig user.

import { loadKubeconfig } from '../../client-go/kubeconfig.ts'
import type { Commands, Invocation } from './command.ts'
import { hostContext } from './host-context.ts'
import { fail } from './kubeadm-error.ts'
import { certificateSpecs, ensureCertificate, ensureServiceAccountKey, loadCertificate } from './phases/certs.ts'
import type { PhaseContext } from './phases/context.ts'
import { manifestDirectory } from './phases/context.ts'
import { controlPlaneComponents, writeManifest } from './phases/control-plane.ts'
import { localEtcdManifest } from './phases/etcd.ts'
import {
  embeddedCredentials,
  ensureKubeconfig,
  issueClient,
  kubeconfigNames,
  kubeconfigText,
} from './phases/kubeconfig.ts'

type Step = readonly [name: string, run: (context: PhaseContext) => void]

const endpointFlags = 'apiserver-advertise-address control-plane-endpoint kubernetes-version'

export const phaseCommands: Commands = {
  ...phase('certs', `${endpointFlags} apiserver-cert-extra-sans:list service-cidr service-dns-domain`, [
    ...certificateSpecs.map(
      (spec): Step => [spec.file.replace('/', '-'), (context) => ensureCertificate(context, spec)],
    ),
    ['sa', ensureServiceAccountKey],
  ]),
  ...phase(
    'kubeconfig',
    `${endpointFlags} apiserver-bind-port:int kubeconfig-dir node-name`,
    kubeconfigNames.map((name) => [name, (context) => ensureKubeconfig(context, name)]),
  ),
  ...phase(
    'control-plane',
    `${endpointFlags} apiserver-bind-port:int pod-network-cidr service-cidr`,
    controlPlaneComponents.map((name) => [name, (context) => writeManifest(context, name)]),
  ),
  ...phase('etcd', '', [['local', writeEtcdManifest]]),
  'kubeconfig user': {
    flags: 'client-name org:list token validity-period:duration=8760h',
    unsupported: 'config',
    run: printUserKubeconfig,
  },
}

function phase(name: string, flags: string, steps: readonly Step[]): Commands {
  const all: Step = [
    'all',
    (context) => {
      for (const [, run] of steps) run(context)
    },
  ]
  const entries = (steps.length > 1 ? [all, ...steps] : steps).map(([step, run]) => [
    `init phase ${name} ${step}`,
    {
      flags: `${flags} cert-dir dry-run:bool`,
      unsupported: 'config feature-gates image-repository=registry.k8s.io kubeconfig patches',
      run: (call: Invocation) => {
        run(hostContext(call))
        return call.host.disk.sync()
      },
    },
  ])
  return Object.fromEntries(entries)
}

function writeEtcdManifest({ config, files, print }: PhaseContext): void {
  print(`[etcd] Creating static Pod manifest for local etcd in "${manifestDirectory}"`)
  const members = [{ name: config.nodeName, address: config.advertiseAddress }]
  files.set(`${manifestDirectory}/etcd.yaml`, localEtcdManifest(config, { members, isExisting: false }))
}

async function printUserKubeconfig(call: Invocation): Promise<void> {
  const { host, flags } = call
  const context = hostContext(call)
  const commonName = flags.string('client-name') || fail('required flag(s) "client-name" not set')
  const { server } = await loadKubeconfig(host, '/etc/kubernetes/admin.conf')
  const credentials = flags.has('token')
    ? [`token: ${JSON.stringify(flags.string('token'))}`]
    : embeddedCredentials(
        issueClient(context, { commonName, organizations: flags.all('org') }, flags.duration('validity-period')),
      )
  host.stdio.stdout(kubeconfigText(loadCertificate(context, 'ca').pem, server, commonName, credentials))
}
