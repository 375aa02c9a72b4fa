// kubeadm version and kubeadm config images list.
import { parseRelease, releaseOf } from '../../apimachinery/release.ts'
import type { Commands, Invocation } from './command.ts'
import { fail } from './kubeadm-error.ts'

export const versionCommands: Commands = {
  version: { flags: 'o|output', run: printVersion },
  'config images list': {
    flags: 'image-repository=registry.k8s.io kubernetes-version',
    unsupported: 'config feature-gates kubeconfig o|output=text',
    run: listImages,
  },
}

/** --kubernetes-version, or kubeadm's own release. */
export function requestedRelease({ host, flags }: Invocation): string {
  return checkRelease(flags.string('kubernetes-version') || releaseOf(host.disk, 'kubeadm'))
}

export function checkRelease(text: string): string {
  const release = text.replace(/^v?/, 'v')
  return parseRelease(release) ? release : fail(`couldn't parse Kubernetes version "${text}"`)
}

function printVersion({ host, flags }: Invocation): void {
  const gitVersion = releaseOf(host.disk, 'kubeadm')
  const clientVersion = { major: '1', minor: gitVersion.split('.')[1], gitVersion, platform: 'linux/amd64' }
  const texts = new Map([
    ['', `kubeadm version: ${gitVersion}`],
    ['short', gitVersion],
    ['json', JSON.stringify({ clientVersion }, null, 2)],
    [
      'yaml',
      `clientVersion:\n  gitVersion: ${gitVersion}\n  major: "1"\n  minor: "${clientVersion.minor}"\n  platform: linux/amd64`,
    ],
  ])
  const format = flags.string('output')
  host.stdio.stdout(`${texts.get(format) ?? fail(`invalid output format: ${format}`)}\n`)
}

function listImages(call: Invocation): void {
  const repository = call.flags.string('image-repository')
  const own = ['apiserver', 'controller-manager', 'scheduler', 'proxy'].map(
    (name) => `kube-${name}:${requestedRelease(call)}`,
  )
  const dns = `${repository === 'registry.k8s.io' ? 'coredns/' : ''}coredns:v1.12.1`
  for (const image of [...own, dns, 'pause:3.10.1', 'etcd:3.6.4-0']) call.host.stdio.stdout(`${repository}/${image}\n`)
}
