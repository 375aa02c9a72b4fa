// Loads an audit policy and finds the rule for a request. Like apiserver/pkg/audit/policy.
import { readYamlDocuments } from '#workers/apimachinery/yaml-reader.ts'
import { failConfig } from '#workers/component-base/run.ts'
import type { User } from '../endpoints/request-context.ts'
import type { RequestInfo } from '../endpoints/request-info.ts'

const levels = ['None', 'Metadata', 'Request', 'RequestResponse']
const stages = ['RequestReceived', 'ResponseStarted', 'ResponseComplete', 'Panic']

type Strings = readonly string[]
type Fields = Readonly<Record<string, unknown>>
type GroupResources = { readonly group: unknown; readonly resources: Strings; readonly resourceNames: Strings }

export type AuditRule = {
  readonly level: string
  readonly users: Strings
  readonly userGroups: Strings
  readonly verbs: Strings
  readonly namespaces: Strings
  readonly nonResourceUrls: Strings
  readonly resources: readonly GroupResources[]
  readonly omitStages: Strings
  readonly omitManagedFields: boolean
}

/** Returns the rules with the policy's defaults applied. Throws a ConfigError. */
export function parsePolicy(text: string): readonly AuditRule[] {
  const { documents, errors } = readYamlDocuments(text)
  if (errors[0]) failConfig(`failed decoding: ${errors[0].message}`)
  const policy = (documents[0]?.value ?? {}) as Fields
  const { kind = '', apiVersion = '' } = policy
  if (kind !== 'Policy' || apiVersion !== 'audit.k8s.io/v1')
    failConfig(
      `failed decoding: no kind ${JSON.stringify(kind)} is registered for version ${JSON.stringify(apiVersion)}`,
    )
  const rules = listAt<Fields>(policy, 'rules', 'object').map((rule, index) =>
    parseRule(rule, `rules[${index}]`, policy),
  )
  return rules.length > 0 ? rules : failConfig('loaded illegal policy with 0 rules')
}

function parseRule(fields: Fields, path: string, policy: Fields): AuditRule {
  const omitted = (from: Fields, prefix: string) =>
    listAt(from, 'omitStages').map((stage, i) => oneOf(stage, stages, `${prefix}omitStages[${i}]`))
  const rule = {
    level: oneOf(fields['level'], levels, `${path}.level`),
    users: listAt(fields, 'users'),
    userGroups: listAt(fields, 'userGroups'),
    verbs: listAt(fields, 'verbs'),
    namespaces: listAt(fields, 'namespaces'),
    nonResourceUrls: listAt(fields, 'nonResourceURLs'),
    resources: listAt<Fields>(fields, 'resources', 'object').map((one) => ({
      group: one['group'] ?? '',
      resources: listAt(one, 'resources'),
      resourceNames: listAt(one, 'resourceNames'),
    })),
    omitStages: [...omitted(policy, ''), ...omitted(fields, `${path}.`)],
    omitManagedFields: (fields['omitManagedFields'] ?? policy['omitManagedFields']) === true,
  }
  if (rule.nonResourceUrls.length > 0 && rule.resources.length + rule.namespaces.length > 0)
    failConfig(
      `${path}.nonResourceURLs: Invalid value: ${JSON.stringify(rule.nonResourceUrls)}: rules cannot apply to both regular resources and non-resource URLs`,
    )
  return rule
}

function listAt<T = string>(fields: Fields, name: string, itemType = 'string'): readonly T[] {
  const value = fields[name] ?? []
  if (Array.isArray(value) && value.every((item) => item !== null && typeof item === itemType)) return value
  return failConfig(
    `failed decoding: json: cannot unmarshal ${JSON.stringify(value)} into Go struct field Policy.${name} of type []${itemType}`,
  )
}

function oneOf(value: unknown, supported: Strings, path: string): string {
  if (!value) failConfig(`${path}: Required value`)
  return (
    supported.find((one) => one === value) ??
    failConfig(`${path}: Unsupported value: ${JSON.stringify(value)}: supported values: "${supported.join('", "')}"`)
  )
}

/** The first matching rule decides. Undefined: the request is not logged. */
export function ruleFor(
  rules: readonly AuditRule[],
  info: RequestInfo,
  verb: string,
  user: User | undefined,
): AuditRule | undefined {
  const rule = rules.find(
    (one) =>
      allows(one.users, user?.name) &&
      (one.userGroups.length === 0 || one.userGroups.some((group) => user?.groups.includes(group))) &&
      allows(one.verbs, verb) &&
      matchesTarget(one, info),
  )
  return rule?.level === 'None' ? undefined : rule
}

function allows(list: Strings, value = ''): boolean {
  return list.length === 0 || list.includes(value)
}

function matchesTarget({ namespaces, resources, nonResourceUrls }: AuditRule, info: RequestInfo): boolean {
  if (nonResourceUrls.length > 0)
    return (
      !info.isResource &&
      nonResourceUrls.some((url) => (url.endsWith('*') ? info.path.startsWith(url.slice(0, -1)) : url === info.path))
    )
  if (namespaces.length + resources.length === 0) return true
  if (!info.isResource || !allows(namespaces, info.namespace)) return false
  const { resource, subresource } = info
  const patterns = [
    '*',
    `${resource}/*`,
    ...(subresource === '' ? [resource] : [`${resource}/${subresource}`, `*/${subresource}`]),
  ]
  const matches = (one: GroupResources) =>
    one.group === info.group &&
    allows(one.resourceNames, info.name) &&
    patterns.some((pattern) => allows(one.resources, pattern))
  return resources.length === 0 || resources.some(matches)
}
