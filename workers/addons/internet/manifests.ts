// Builds the objects of served manifests.
import { printYaml } from '../../apimachinery/yaml-printer.ts'

export type Fields = Readonly<Record<string, unknown>>
type Labels = Readonly<Record<string, string>>

const kindsByVersion: Readonly<Record<string, string>> = {
  'apps/v1': 'DaemonSet Deployment ReplicaSet StatefulSet',
  'batch/v1': 'CronJob Job',
  'networking.k8s.io/v1': 'Ingress IngressClass NetworkPolicy',
  'rbac.authorization.k8s.io/v1': 'ClusterRole ClusterRoleBinding Role RoleBinding',
  'admissionregistration.k8s.io/v1': 'ValidatingWebhookConfiguration',
  'apiregistration.k8s.io/v1': 'APIService',
  'autoscaling/v2': 'HorizontalPodAutoscaler',
  'policy/v1': 'PodDisruptionBudget',
  'storage.k8s.io/v1': 'StorageClass',
}

export function manifest(objects: readonly Fields[]): string {
  return objects.map((one) => printYaml(one)).join('---\n')
}

/** `id` is `name` or `namespace/name`. */
export function object(kind: string, id: string, fields: Fields = {}, metadata: Fields = {}): Fields {
  const [apiVersion = 'v1'] = Object.entries(kindsByVersion).find(([, kinds]) => kinds.split(' ').includes(kind)) ?? []
  const [name, namespace] = id.split('/').reverse()
  return { apiVersion, kind, metadata: { name, ...(namespace && { namespace }), ...metadata }, ...fields }
}

/** A Deployment or another kind with a selector and a pod template. */
export function workload(kind: string, id: string, labels: Labels, pod: Fields, spec: Fields = {}): Fields {
  const selector = kind === 'ReplicationController' ? labels : { matchLabels: labels }
  return object(kind, id, { spec: { ...spec, selector, template: { metadata: { labels }, spec: pod } } }, { labels })
}

/** A rule for each `[group, resources, verbs]`, with the lists separated by spaces. */
export function rules(...rows: readonly (readonly [string, string, string?])[]): Fields {
  return {
    rules: rows.map(([group, resources, verbs = 'get list watch']) => ({
      apiGroups: [group],
      resources: resources.split(' '),
      verbs: verbs.split(' '),
    })),
  }
}

/** A role and its binding to a ServiceAccount (`namespace/name`). An `id` without a namespace makes cluster-wide ones. */
export function grant(id: string, account: string, role: Fields, bindingId = id): Fields[] {
  const kind = id.includes('/') ? 'Role' : 'ClusterRole'
  const [namespace, name] = account.split('/')
  const roleRef = { apiGroup: 'rbac.authorization.k8s.io', kind, name: id.replace(/.*\//, '') }
  return [
    object(kind, id, role),
    object(`${kind}Binding`, bindingId, { roleRef, subjects: [{ kind: 'ServiceAccount', name, namespace }] }),
  ]
}

export function fieldEnv(name: string, fieldPath: string): Fields {
  return { name, valueFrom: { fieldRef: { fieldPath } } }
}
