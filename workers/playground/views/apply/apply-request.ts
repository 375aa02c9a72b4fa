// Recognizes the writes of `kubectl apply`.
import { clientSideManager } from '#workers/cluster/explain/merge.ts'
import type { KubeApiRequest } from '#workers/protocols/kube-api.ts'
import { parseRequestPath } from '../../request-path.ts'

export function isApplyRequest(request: KubeApiRequest): boolean {
  if (request.method !== 'PATCH' && request.method !== 'POST') return false
  const isApply = isServerSide(request) || queryParameter(request, 'fieldManager') === clientSideManager
  return isApply && parseRequestPath(request).subresource === ''
}

export function isServerSide({ headers }: KubeApiRequest): boolean {
  return headers['content-type'] === 'application/apply-patch+yaml'
}

export function queryParameter({ path }: KubeApiRequest, name: string): string | undefined {
  return new RegExp(`[?&]${name}=([^&]*)`).exec(path)?.[1]
}
