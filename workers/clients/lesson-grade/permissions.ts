// Lists everything that RBAC grants to a subject, and compares it with what a task allows.
import type { ClusterRole, PolicyRule, RoleBinding, Subject } from '../../apis/rbac/types.ts'
import type { ApiObject } from './snapshot.ts'

/** `resource` is written as for kubectl, such as `deployments.apps/scale`. `*` stands for every value. */
export type Permission = {
  readonly verb: string
  readonly resource: string
  readonly namespace: string
  readonly name: string
}

/** Every account has these roles. */
const publicRoles = /^system:(basic-user|public-info-viewer|([a-z-]+-)?discovery)$/
/** These apply to things that discovery does not list, such as users and signers. */
const unlistedVerbs = /^(\*|impersonate|approve|sign|attest|use)$/

/** `VERBS RESOURCES NAMESPACE [NAME]`, with commas between verbs and between resources. */
export function parsePermissions(text: string): Permission[] {
  const [verbs, resources, namespace, name = '*', extra] = text.trim().split(/\s+/)
  if (!verbs || !resources || !namespace || extra) throw new Error(`"${text}" is not VERBS RESOURCES NAMESPACE [NAME]`)
  return verbs
    .split(',')
    .flatMap((verb) => resources.split(',').map((resource) => ({ verb, resource, namespace, name })))
}

export function formatPermission({ verb, resource, namespace, name }: Permission): string {
  return `${verb} ${resource} ${namespace}${name === '*' ? '' : ` ${name}`}`
}

/** `subject` is a user, `NAMESPACE:ACCOUNT` or `group:NAME`. `types` are the names that `kubectl api-resources` prints. */
export function permissionsOf(subject: string, objects: readonly ApiObject[], types: readonly string[]): Permission[] {
  const bindings = objects.filter(({ kind }) => kind.endsWith('Binding')) as unknown as readonly RoleBinding[]
  return bindings
    .filter(({ metadata, subjects }) => subjects?.some((one) => includes(one, subject, metadata.namespace)))
    .flatMap((binding) => grantedBy(binding, objects, types))
}

/** Without `types`, every resource that a rule names is assumed to exist. */
export function grantedBy(
  { metadata: { namespace }, roleRef }: RoleBinding,
  objects: readonly ApiObject[],
  types?: readonly string[],
): Permission[] {
  if (roleRef.kind === 'ClusterRole' && publicRoles.test(roleRef.name)) return []
  const role = objects.find(
    ({ kind, metadata }) =>
      kind === roleRef.kind &&
      metadata.name === roleRef.name &&
      (kind === 'ClusterRole' || metadata.namespace === namespace),
  ) as ClusterRole | undefined
  return (role?.rules ?? []).flatMap((rule) => expand(rule, namespace ?? '*', types))
}

function includes({ kind, name, namespace }: Subject, subject: string, bindingNamespace: string | undefined): boolean {
  const [, prefix, rest] = /^([^:]+):(.+)$/.exec(subject) ?? []
  const isAccount = prefix !== undefined && prefix !== 'group'
  if (kind === 'ServiceAccount') return isAccount && `${namespace || bindingNamespace}:${name}` === subject
  if (kind === 'User') return name === (isAccount ? `system:serviceaccount:${subject}` : subject)
  const groups = isAccount ? ['system:serviceaccounts', `system:serviceaccounts:${prefix}`] : [rest]
  return name === 'system:authenticated' || groups.includes(name)
}

/** A rule also names combinations of group and resource that do not exist, which grant nothing. */
function expand(rule: PolicyRule, namespace: string, types?: readonly string[]): Permission[] {
  const resources = (rule.apiGroups ?? []).flatMap((group) =>
    (rule.resources ?? []).map((resource) => resource.replace(/^[^/]*/, (type) => (group ? `${type}.${group}` : type))),
  )
  const urls = namespace === '*' ? (rule.nonResourceURLs ?? []) : []
  const names = rule.resourceNames?.length ? rule.resourceNames : ['*']
  const exists = (resource: string): boolean =>
    !types || resource.includes('*') || types.includes(resource.replace(/\/.*/, ''))
  return rule.verbs.flatMap((verb) =>
    [...resources.filter((resource) => exists(resource) || unlistedVerbs.test(verb)), ...urls].flatMap((resource) =>
      names.map((name) => ({ verb, resource, namespace, name })),
    ),
  )
}

export function excess(granted: readonly Permission[], allowed: readonly Permission[]): Permission[] {
  const keys = ['verb', 'resource', 'namespace', 'name'] as const
  return granted.filter((one) => !allowed.some((limit) => keys.every((key) => [one[key], '*'].includes(limit[key]))))
}
