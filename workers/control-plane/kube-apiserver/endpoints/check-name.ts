// Checks that the body and the URL name the same object.
import type { KubeObject } from '#workers/apimachinery/object.ts'
import { badRequestStatus } from '#workers/apimachinery/status-error.ts'
import { reject } from '../status-error.ts'
import type { RequestContext } from './request-context.ts'

/**
 * The object's namespace and name must match the URL. Like EnsureObjectNamespaceMatchesRequestNamespace and checkName.
 */
export function checkName({ info }: RequestContext, { metadata }: KubeObject): void {
  if (metadata.namespace && info.namespace && metadata.namespace !== info.namespace && info.resource !== 'namespaces')
    reject(badRequestStatus('the namespace of the provided object does not match the namespace sent on the request'))
  if (!metadata.name) {
    const message = `the name of the object (${info.name} based on URL) was undeterminable: name must be provided`
    reject(badRequestStatus(message))
  }
  if (metadata.name !== info.name) {
    const message = `the name of the object (${metadata.name}) does not match the name on the URL (${info.name})`
    reject(badRequestStatus(message))
  }
}
