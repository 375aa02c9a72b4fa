// The boilerplate of add-on manifests.

export function namespaceManifest(name: string): string {
  return `apiVersion: v1
kind: Namespace
metadata:
  name: ${name}
  labels:
    pod-security.kubernetes.io/enforce: privileged
`
}

/** Each rule is an API group, resources and verbs; the lists are separated by spaces. */
export function serviceAccountManifest(
  namespace: string,
  name: string,
  rules: readonly (readonly [string, string, string])[],
  role = name,
): string {
  const list = (words: string) => `[${words.replaceAll(' ', ', ')}]`
  return `apiVersion: v1
kind: ServiceAccount
metadata:
  name: ${name}
  namespace: ${namespace}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: ${role}
rules:
${rules.map(([group, resources, verbs]) => `  - apiGroups: ["${group}"]\n    resources: ${list(resources)}\n    verbs: ${list(verbs)}\n`).join('')}---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: ${role}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: ${role}
subjects:
  - kind: ServiceAccount
    name: ${name}
    namespace: ${namespace}
`
}

type CrdOptions = {
  readonly version?: string
  readonly isNamespaced?: boolean
  /** The JSON path of each printer column. */
  readonly columns?: Readonly<Record<string, string>>
}

/** A CRD that accepts any fields. */
export function crdManifest(
  group: string,
  kind: string,
  { version = 'v1', isNamespaced, columns = {} }: CrdOptions = {},
): string {
  const plural = kind.toLowerCase().replace(/s$/, 'se').concat('s')
  const printed = Object.entries(columns).map(
    ([name, path]) =>
      `        - { name: ${name}, type: ${name === 'Since' ? 'date' : 'string'}, jsonPath: "${path}" }\n`,
  )
  return `apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: ${plural}.${group}
spec:
  group: ${group}
  names: { kind: ${kind}, plural: ${plural} }
  scope: ${isNamespaced ? 'Namespaced' : 'Cluster'}
  versions:
    - name: ${version}
      served: true
      storage: true
      subresources: { status: {} }
      schema:
        openAPIV3Schema: { type: object, x-kubernetes-preserve-unknown-fields: true }
${printed.length > 0 ? `      additionalPrinterColumns:\n${printed.join('')}` : ''}`
}
