// Argo CD is a stand-in, except for the command that creates the Secret without which its other pods cannot start.
import { encodeBase64 } from '../../apimachinery/base64.ts'
import { secrets } from '../../apis/resources.ts'
import { inClusterConfig } from '../../client-go/kubeconfig.ts'
import { RestClient } from '../../client-go/rest-client.ts'
import { standInProgram } from '../../protocols/registry.ts'
import type { Behavior, ImageBehavior } from '../behavior.ts'
import { standIn } from './server.ts'

const argocd: Behavior = (argv, context) => async (host) => {
  if (argv.slice(1).join(' ') !== 'admin redis-initial-password') return standIn()(argv, context)(host)
  const { namespace } = context.sandbox.metadata
  const secret = {
    apiVersion: 'v1',
    kind: 'Secret',
    metadata: { name: 'argocd-redis' },
    data: { auth: encodeBase64(host.random.hex(16)) },
  }
  try {
    await new RestClient(host, { ...inClusterConfig(host), userAgent: 'argocd' }).create(secrets, namespace, secret)
  } catch (error) {
    if (!(error instanceof Error)) throw error
    if (!error.message.includes('already exists')) {
      host.stdio.error(`${error.message}\n`)
      return 20
    }
  }
  return host.stdio.stdout(`The Redis password is in the Secret ${namespace}/argocd-redis.\n`)
}

export const argocdImage: ImageBehavior = {
  repositories: ['quay.io/argoproj/argocd', 'docker.io/argoproj/argocd'],
  userland: 'debian',
  commands: { [standInProgram]: argocd },
  standIn: 'image',
  memoryBytes: 1 << 20,
}
