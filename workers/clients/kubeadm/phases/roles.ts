// Roles and bindings for the administrator and for joining nodes. Like cmd/kubeadm/app/phases/bootstraptoken.
import type { KubeObject } from '#workers/apimachinery/object.ts'
import type { Resource } from '#workers/apimachinery/resource.ts'
import type { PolicyRule, Subject } from '#workers/apis/rbac/types.ts'
import { clusterRoleBindings, clusterRoles, roleBindings, roles } from '#workers/apis/resources.ts'

export type ClusterObject = {
  readonly resource: Resource
  readonly object: KubeObject & Readonly<Record<string, unknown>>
}

const apiGroup = 'rbac.authorization.k8s.io'
const apiVersion = `${apiGroup}/v1`
const admins = 'kubeadm:cluster-admins'
const group = (name: string): Subject => ({ kind: 'Group', name })
const nodeRequests = 'system:certificates.k8s.io:certificatesigningrequests'

export const joiningNodes: Subject = group('system:bootstrappers:kubeadm:default-node-token')
export const joinedNodes: Subject = group('system:nodes')

/** Gives admin.conf its rights. It is created with super-admin.conf, which bypasses RBAC. */
export const adminBinding: ClusterObject = binding(admins, 'cluster-admin', group(admins))

export const bootstrapRoles: readonly ClusterObject[] = [
  clusterRole('kubeadm:get-nodes', [{ verbs: ['get'], apiGroups: [''], resources: ['nodes'] }]),
  binding('kubeadm:get-nodes', 'kubeadm:get-nodes', joiningNodes),
  binding('kubeadm:kubelet-bootstrap', 'system:node-bootstrapper', joiningNodes),
  binding('kubeadm:node-autoapprove-bootstrap', `${nodeRequests}:nodeclient`, joiningNodes),
  binding('kubeadm:node-autoapprove-certificate-rotation', `${nodeRequests}:selfnodeclient`, joinedNodes),
]

export function clusterRole(name: string, rules: readonly PolicyRule[]): ClusterObject {
  return { resource: clusterRoles, object: { apiVersion, kind: 'ClusterRole', metadata: { name }, rules } }
}

function binding(name: string, roleName: string, subject: Subject): ClusterObject {
  const roleRef = { apiGroup, kind: 'ClusterRole', name: roleName }
  const object = { apiVersion, kind: 'ClusterRoleBinding', metadata: { name }, roleRef, subjects: [subject] }
  return { resource: clusterRoleBindings, object }
}

/** `account` is a service account in kube-system. */
export function accountBinding(name: string, roleName: string, account: string): ClusterObject {
  return binding(name, roleName, { kind: 'ServiceAccount', name: account, namespace: 'kube-system' })
}

/** A Role with one rule, and its binding. */
export function boundRole(
  namespace: string,
  name: string,
  rule: PolicyRule,
  subjects: readonly Subject[],
): ClusterObject[] {
  const metadata = { name, namespace }
  const roleRef = { apiGroup, kind: 'Role', name }
  return [
    { resource: roles, object: { apiVersion, kind: 'Role', metadata, rules: [rule] } },
    { resource: roleBindings, object: { apiVersion, kind: 'RoleBinding', metadata, roleRef, subjects } },
  ]
}

export function configMapReaders(
  namespace: string,
  name: string,
  configMap: string,
  ...subjects: readonly Subject[]
): ClusterObject[] {
  const rule = { verbs: ['get'], apiGroups: [''], resources: ['configmaps'], resourceNames: [configMap] }
  return boundRole(namespace, name, rule, subjects)
}
