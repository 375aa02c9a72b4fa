// kubeadm kubeconfig user. Like cmd/kubeadm/app/cmd/kubeconfig.go.
import { loadKubeconfig } from '../../client-go/kubeconfig.ts'
import type { Commands, Invocation } from './command.ts'
import { readSettings } from './config/settings.ts'
import { fail } from './kubeadm-error.ts'
import { NodeRun } from './node-run.ts'
import { loadCertificate } from './phases/certs.ts'
import { embeddedCredentials, issueClient, kubeconfigText } from './phases/kubeconfig.ts'

export const kubeconfigCommands: Commands = {
  'kubeconfig user': {
    flags: 'client-name config org:list token validity-period:duration=8760h',
    run: printKubeconfig,
  },
}

async function printKubeconfig(call: Invocation): Promise<void> {
  const { host, flags } = call
  const { context } = new NodeRun(call, readSettings(call))
  const commonName = flags.string('client-name') || fail('required flag(s) "client-name" not set')
  const server = flags.has('config')
    ? context.config.controlPlaneEndpoint
    : (await loadKubeconfig(host, '/etc/kubernetes/admin.conf')).server
  const subject = { commonName, organizations: flags.all('org') }
  const credentials = flags.has('token')
    ? [`token: ${JSON.stringify(flags.string('token'))}`]
    : embeddedCredentials(issueClient(context, subject, flags.duration('validity-period')))
  host.stdio.stdout(kubeconfigText(loadCertificate(context, 'ca').pem, server, commonName, credentials))
}
