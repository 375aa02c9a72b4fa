// What a provider's cloud-controller-manager is installed with, as the guide to running one has it. It is on the machines'
// own network, because without it no node takes the pods that make one for others.

import { simulatedRelease } from '../../recording/kubernetes-version.ts'
import type { KubeObject } from '../apimachinery/object.ts'
import type { Resource } from '../apimachinery/resource.ts'
import { clusterRoleBindings, configMaps, daemonSets, serviceAccounts } from '../apis/resources.ts'

const name = 'cloud-controller-manager'
const namespace = 'kube-system'
const labels = { 'k8s-app': name }

/** `address` is where the provider's API is. */
export function cloudControllerManager(
  address: string,
): readonly { readonly resource: Resource; readonly object: KubeObject }[] {
  const object = (apiVersion: string, kind: string, of: string, rest: object = {}): KubeObject => ({
    apiVersion,
    kind,
    metadata: { name: of, namespace },
    ...rest,
  })
  return [
    { resource: serviceAccounts, object: object('v1', 'ServiceAccount', name) },
    { resource: clusterRoleBindings, object: binding },
    {
      resource: configMaps,
      object: object('v1', 'ConfigMap', 'cloud-config', {
        data: { 'cloud.conf': `[Global]\nendpoint = http://${address}\n` },
      }),
    },
    { resource: daemonSets, object: { ...object('apps/v1', 'DaemonSet', name), spec } },
  ]
}

const binding = {
  apiVersion: 'rbac.authorization.k8s.io/v1',
  kind: 'ClusterRoleBinding',
  metadata: { name: `system:${name}` },
  roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name: 'cluster-admin' },
  subjects: [{ kind: 'ServiceAccount', name, namespace }],
}

const spec = {
  selector: { matchLabels: labels },
  template: {
    metadata: { labels },
    spec: {
      serviceAccountName: name,
      hostNetwork: true,
      containers: [
        {
          name,
          image: `registry.k8s.io/provider-harbour/${name}:${simulatedRelease}`,
          command: [
            `/${name}`,
            '--cloud-provider=harbour',
            '--cloud-config=/etc/cloud/cloud.conf',
            '--configure-cloud-routes=false',
            '--leader-elect=true',
          ],
          volumeMounts: [{ name: 'cloud-config', mountPath: '/etc/cloud', readOnly: true }],
        },
      ],
      volumes: [{ name: 'cloud-config', configMap: { name: 'cloud-config' } }],
      tolerations: [
        { key: 'node.cloudprovider.kubernetes.io/uninitialized', value: 'true', effect: 'NoSchedule' },
        { key: 'node-role.kubernetes.io/control-plane', operator: 'Exists', effect: 'NoSchedule' },
      ],
      nodeSelector: { 'node-role.kubernetes.io/control-plane': '' },
    },
  },
}
