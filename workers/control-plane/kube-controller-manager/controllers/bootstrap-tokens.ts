// The bootstrap signer signs cluster-info with each token, and the token cleaner deletes expired tokens.
// Like pkg/controller/bootstrap.
import { decodeBase64 } from '#workers/apimachinery/base64.ts'
import { deepEqual } from '#workers/apimachinery/deep-equal.ts'
import { keyOf } from '#workers/apimachinery/object.ts'
import type { ConfigMap, Secret } from '#workers/apis/core/types.ts'
import { configMaps, secrets } from '#workers/apis/resources.ts'
import { isApiError } from '#workers/client-go/rest-client.ts'
import { WorkQueue } from '#workers/client-go/work-queue.ts'
import { signatureKey, signaturePrefix, signClusterInfo } from '#workers/well-known/bootstrap-signature.ts'
import type { ControllerContext } from '../controller-context.ts'

const clusterInfo = 'kube-public/cluster-info'

function isToken({ type, metadata }: Secret): boolean {
  return type === 'bootstrap.kubernetes.io/token' && metadata.namespace === 'kube-system'
}

function fieldOf({ data }: Secret, name: string): string {
  return decodeBase64(data?.[name] ?? '') ?? ''
}

/** Infinite for a token that does not expire. One with an invalid date has expired. */
function remainingMs(secret: Secret, nowMs: number): number {
  const expiration = fieldOf(secret, 'expiration')
  return expiration === '' ? Number.POSITIVE_INFINITY : Date.parse(expiration) - nowMs || 0
}

export function startBootstrapSigner(context: ControllerContext): void {
  const { host, informers } = context
  const client = context.client('bootstrap-signer')
  const queue = new WorkQueue(host, 'bootstrap_signer_queue')
  const [tokens, maps] = [informers.informer<Secret>(secrets), informers.informer<ConfigMap>(configMaps)]
  const onSecret = (secret: Secret): void => {
    if (isToken(secret)) queue.add(clusterInfo)
  }
  const onMap = (map: ConfigMap): void => {
    if (keyOf(map) === clusterInfo) queue.add(clusterInfo)
  }
  tokens.addHandler({ onAdd: onSecret, onUpdate: (_, secret) => onSecret(secret), onDelete: onSecret })
  maps.addHandler({ onAdd: onMap, onUpdate: (_, map) => onMap(map) })

  async function sign(): Promise<void> {
    const map = maps.get(clusterInfo)
    const kubeconfig = map?.data?.['kubeconfig']
    if (!map?.data || kubeconfig === undefined) return
    const data = Object.fromEntries(Object.entries(map.data).filter(([key]) => !key.startsWith(signaturePrefix)))
    for (const secret of tokens.list().filter(isToken)) {
      const id = fieldOf(secret, 'token-id')
      const isUsable =
        fieldOf(secret, 'usage-bootstrap-signing') === 'true' && remainingMs(secret, host.clock.unixMs()) > 0
      if (isUsable && secret.metadata.name === `bootstrap-token-${id}`)
        data[signatureKey(id)] = signClusterInfo(kubeconfig, `${id}.${fieldOf(secret, 'token-secret')}`)
    }
    if (!deepEqual(data, map.data)) await client.update<ConfigMap>(configMaps, { ...map, data })
  }

  context.run({ name: 'bootstrapsigner', queue, workers: 1, reconcile: sign })
}

export function startTokenCleaner(context: ControllerContext): void {
  const { host } = context
  const client = context.client('token-cleaner')
  const queue = new WorkQueue(host, 'token_cleaner')
  const tokens = context.informers.informer<Secret>(secrets)
  const onSecret = (secret: Secret): void => {
    if (isToken(secret)) queue.add(keyOf(secret))
  }
  tokens.addHandler({ onAdd: onSecret, onUpdate: (_, secret) => onSecret(secret) })

  async function clean(key: string): Promise<void> {
    const secret = tokens.get(key)
    const waitMs = secret ? remainingMs(secret, host.clock.unixMs()) : Number.POSITIVE_INFINITY
    if (!secret || waitMs === Number.POSITIVE_INFINITY) return
    if (waitMs > 0) return queue.addAfter(key, waitMs + 1)
    await client.delete(secrets, 'kube-system', secret.metadata.name).catch((error: Error) => {
      if (!isApiError(error, 'NotFound')) throw error
    })
  }

  context.run({ name: 'tokencleaner', queue, workers: 1, reconcile: clean })
}
