// The types available to webhook and policy expressions: the request, its namespace, the authorizer and variables. Like
// BuildRequestType and BuildNamespaceType. The object is usually untyped.
import type { Environment } from '@marcbachmann/cel-js'
import { authorizerType } from '../cel/authorizer-library.ts'
import { newCelEnvironment } from '../cel/environment.ts'

type Fields = Readonly<Record<string, string>>

const request: Fields = {
  kind: 'kubernetes.GroupVersionKind',
  resource: 'kubernetes.GroupVersionResource',
  subResource: 'string',
  requestKind: 'kubernetes.GroupVersionKind',
  requestResource: 'kubernetes.GroupVersionResource',
  requestSubResource: 'string',
  name: 'string',
  namespace: 'string',
  operation: 'string',
  userInfo: 'kubernetes.UserInfo',
  dryRun: 'bool',
  options: 'dyn',
}
const texts = 'map<string, string>'
const time = 'google.protobuf.Timestamp'
const namespaceMetadata: Fields = {
  name: 'string',
  generateName: 'string',
  namespace: 'string',
  labels: texts,
  annotations: texts,
  UID: 'string',
  creationTimestamp: time,
  deletionGracePeriodSeconds: 'int',
  deletionTimestamp: time,
  generation: 'int',
  resourceVersion: 'string',
  finalizers: 'list<string>',
}

/** Types are listed before the types that refer to them. */
const types: readonly (readonly [name: string, fields: Fields])[] = [
  ['kubernetes.GroupVersionKind', { group: 'string', version: 'string', kind: 'string' }],
  ['kubernetes.GroupVersionResource', { group: 'string', version: 'string', resource: 'string' }],
  [
    'kubernetes.UserInfo',
    { username: 'string', uid: 'string', groups: 'list<string>', extra: 'map<string, list<string>>' },
  ],
  ['kubernetes.AdmissionRequest', request],
  ['kubernetes.NamespaceMetadata', namespaceMetadata],
  ['kubernetes.NamespaceSpec', { finalizers: 'list<string>' }],
  ['kubernetes.NamespaceStatus', { phase: 'string' }],
  [
    'kubernetes.Namespace',
    {
      metadata: 'kubernetes.NamespaceMetadata',
      spec: 'kubernetes.NamespaceSpec',
      status: 'kubernetes.NamespaceStatus',
    },
  ],
]

let known: Environment | undefined

type ObjectTypes = { readonly object: string | undefined; readonly params: string | undefined }

/** An environment for type checking, not evaluation. Without `declareTypes`, the object and the parameters are `dyn`. */
export function admissionEnvironment(
  hasParams: boolean,
  variables: Fields | undefined,
  declareTypes?: (environment: Environment) => ObjectTypes,
): Environment {
  known ??= completeEnvironment()
  const environment = known.clone()
  const { object = 'dyn', params = 'dyn' } = declareTypes?.(environment) ?? {}
  environment.registerVariable('object', object).registerVariable('oldObject', object)
  if (hasParams) environment.registerVariable('params', params)
  if (variables === undefined) return environment
  declare(environment, 'kubernetes.variables', variables)
  return environment.registerVariable('variables', 'kubernetes.variables')
}

function completeEnvironment(): Environment {
  const environment = newCelEnvironment()
  for (const [name, fields] of types) declare(environment, name, fields)
  return environment
    .registerVariable('request', 'kubernetes.AdmissionRequest')
    .registerVariable('namespaceObject', 'kubernetes.Namespace')
    .registerVariable('authorizer', authorizerType)
}

function declare(environment: Environment, name: string, fields: Fields): void {
  environment.registerType(name, { ctor: class {}, fields: { ...fields } })
  environment.registerOperator(`${name} == null`, () => false)
}
