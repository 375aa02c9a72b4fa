// Authorization checks in CEL. Like apiserver/pkg/cel/library/authz.go. Unlike Kubernetes: selectors do not affect the decision,
// and no reason is reported.
import type { Environment } from '@marcbachmann/cel-js'

export const authorizerType = 'kubernetes.authorization.Authorizer'
const pathCheck = 'kubernetes.authorization.PathCheck'
const groupCheck = 'kubernetes.authorization.GroupCheck'
const resourceCheck = 'kubernetes.authorization.ResourceCheck'
const decision = 'kubernetes.authorization.Decision'

type Resource = {
  readonly group: string
  readonly resource: string
  readonly subresource?: string
  readonly namespace?: string
  readonly name?: string
}
/** A verb on a resource or on a non-resource path. */
export type Question = { readonly verb: string } & (Resource | { readonly path: string })
/** `account` is a service account to check instead of the requesting user. */
export type Authorize = (question: Question, account?: { readonly namespace: string; readonly name: string }) => boolean

/** The value of `authorizer`. */
export class CelAuthorizer {
  readonly requestResource: ResourceCheck
  readonly authorize: Authorize
  constructor(authorize: Authorize, requested: Resource) {
    this.authorize = authorize
    this.requestResource = new ResourceCheck(authorize, requested)
  }
}

class PathCheck {
  readonly authorize: Authorize
  readonly path: string
  constructor(authorize: Authorize, path: string) {
    this.authorize = authorize
    this.path = path
  }
}

class GroupCheck {
  readonly authorize: Authorize
  readonly group: string
  constructor(authorize: Authorize, group: string) {
    this.authorize = authorize
    this.group = group
  }
}

class ResourceCheck {
  readonly authorize: Authorize
  readonly asked: Resource
  constructor(authorize: Authorize, asked: Resource) {
    this.authorize = authorize
    this.asked = asked
  }
}

class Decision {
  readonly allowed: boolean
  constructor(allowed: boolean) {
    this.allowed = allowed
  }
}

const types = [
  [pathCheck, PathCheck],
  [groupCheck, GroupCheck],
  [resourceCheck, ResourceCheck],
  [decision, Decision],
  [authorizerType, CelAuthorizer],
] as const

export function addAuthorizer(environment: Environment): void {
  for (const [type, ctor] of types) {
    const fields: Record<string, string> = type === authorizerType ? { requestResource: resourceCheck } : {}
    environment.registerType(type, { ctor, fields })
    environment.registerOperator(`${type} == null`, () => false)
  }
  const add = (signature: string, handler: (...values: never[]) => unknown) =>
    environment.registerFunction(signature, handler as (...values: unknown[]) => unknown)
  add(
    `${authorizerType}.path(string): ${pathCheck}`,
    (of: CelAuthorizer, path: string) => new PathCheck(of.authorize, path),
  )
  add(`${authorizerType}.group(string): ${groupCheck}`, (of: CelAuthorizer, name: string) => {
    return new GroupCheck(of.authorize, name)
  })
  add(
    `${authorizerType}.serviceAccount(string, string): ${authorizerType}`,
    ({ authorize, requestResource }: CelAuthorizer, namespace: string, name: string) =>
      new CelAuthorizer((question) => authorize(question, { namespace, name }), requestResource.asked),
  )
  add(`${groupCheck}.resource(string): ${resourceCheck}`, ({ authorize, group }: GroupCheck, resource: string) => {
    return new ResourceCheck(authorize, { group, resource })
  })
  for (const part of ['subresource', 'namespace', 'name'])
    add(`${resourceCheck}.${part}(string): ${resourceCheck}`, ({ authorize, asked }: ResourceCheck, value: string) => {
      return new ResourceCheck(authorize, { ...asked, [part]: value })
    })
  for (const selector of ['fieldSelector', 'labelSelector'])
    add(`${resourceCheck}.${selector}(string): ${resourceCheck}`, (check: ResourceCheck) => check)
  add(`${pathCheck}.check(string): ${decision}`, ({ authorize, path }: PathCheck, verb: string) => {
    return new Decision(authorize({ verb, path }))
  })
  add(`${resourceCheck}.check(string): ${decision}`, ({ authorize, asked }: ResourceCheck, verb: string) => {
    return new Decision(authorize({ ...asked, verb }))
  })
  add(`${decision}.allowed(): bool`, ({ allowed }: Decision) => allowed)
  add(`${decision}.errored(): bool`, () => false)
  add(`${decision}.error(): string`, () => '')
  add(`${decision}.reason(): string`, () => {
    throw new Error('the authorizer does not tell its reasons')
  })
}
