// The input of an authorizer: who wants to do what. Like Attributes in apiserver/pkg/authorization/authorizer.
import type { User } from '../endpoints/request-context.ts'

export type Attributes = {
  readonly user: User
  readonly isResource: boolean
  /** As in RBAC rules, such as `get` or `deletecollection`. For a non-resource path, the lowercase HTTP method. */
  readonly verb: string
  readonly group: string
  readonly resource: string
  readonly subresource: string
  readonly namespace: string
  /** '' for a collection. */
  readonly name: string
  readonly path: string
  /** Field selector of a list or watch, as it was sent. */
  readonly fieldSelector: string
}
