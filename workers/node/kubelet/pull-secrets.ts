// The registry credentials of a pod. Like getPullSecretsForPod in pkg/kubelet/kubelet_pods.go.
import { decodeBase64 } from '../../apimachinery/base64.ts'
import { at, parseJson } from '../../apimachinery/json-value.ts'
import type { Pod, Secret } from '../../apis/core/types.ts'
import { secrets } from '../../apis/resources.ts'
import { credentialsFor } from '../../oci/docker-config.ts'
import { NotSyncedError, type WatchedObjects } from './watched-objects.ts'

/** Also names the Secrets that are missing. One of another type is skipped. */
export async function pullCredentials(
  objects: WatchedObjects,
  pod: Pod,
  repository: string,
): Promise<{ readonly credentials: readonly string[]; readonly missing: readonly string[] }> {
  const { uid = '', namespace = '' } = pod.metadata
  const found: string[] = []
  const missing: string[] = []
  for (const { name } of pod.spec.imagePullSecrets ?? []) {
    if (!name) continue
    const secret = await objects.get<Secret>(uid, secrets, namespace, name).catch((error: unknown) => {
      if (!(error instanceof NotSyncedError)) throw error
    })
    if (secret) found.push(...credentialsIn(secret, repository))
    else missing.push(name)
  }
  return { credentials: found, missing }
}

export function credentialsIn(secret: Secret, repository: string): string[] {
  return credentialsFor(authsOf(secret), repository)
}

function authsOf({ type, data }: Secret): unknown {
  const read = (key: string): unknown => parseJson(decodeBase64(data?.[key] ?? '') ?? '')
  if (type === 'kubernetes.io/dockerconfigjson') return at(read('.dockerconfigjson'), 'auths')
  return type === 'kubernetes.io/dockercfg' ? read('.dockercfg') : undefined
}
