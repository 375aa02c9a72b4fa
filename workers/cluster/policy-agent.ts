// Presets enforce NetworkPolicy. Their agent, kube-network-policies, is installed when the first policy is created, so
// that a cluster without policies has no pods, watches or boot time for it. On a real cluster it would have run all along,
// so the installer enforces the policies itself for a node that cannot start the agent now, as when containerd is stopped.

import type { KubeObject } from '../apimachinery/object.ts'
import {
  clusterRoleBindings,
  clusterRoles,
  daemonSets,
  nodes as nodeResource,
  serviceAccounts,
} from '../apis/resources.ts'
import { InformerFactory } from '../client-go/informer-factory.ts'
import { loadKubeconfig } from '../client-go/kubeconfig.ts'
import { networkPolicyFilter } from '../client-go/network-policy-filter.ts'
import { isApiError, RestClient } from '../client-go/rest-client.ts'
import { policyPendingFile, presetNetworkName, readCniConfig } from '../os/net/cni-config.ts'
import type { Host } from '../simulation/host.ts'
import type { Machine } from '../simulation/machine.ts'
import { ignoresPolicies } from '../well-known/ignores-policies.ts'

/** It is installed only once, so that deleting it turns enforcement off. */
const marker = '/var/lib/cni/policy-agent-installed'
/** A healthy node starts the agent well within this time. */
const startMs = 10_000
const kubeconfig = '/etc/kubernetes/admin.conf'
const name = 'network-policy-agent'
const namespace = 'kube-system'
const apiGroup = 'rbac.authorization.k8s.io'
const labels = { 'k8s-app': name }
const verbs = ['list', 'watch']

const objects = [
  [serviceAccounts, { apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name, namespace } }],
  [
    clusterRoles,
    {
      apiVersion: `${apiGroup}/v1`,
      kind: 'ClusterRole',
      metadata: { name },
      rules: [
        { apiGroups: [''], resources: ['pods', 'namespaces'], verbs },
        { apiGroups: ['networking.k8s.io'], resources: ['networkpolicies'], verbs },
      ],
    },
  ],
  [
    clusterRoleBindings,
    {
      apiVersion: `${apiGroup}/v1`,
      kind: 'ClusterRoleBinding',
      metadata: { name },
      roleRef: { apiGroup, kind: 'ClusterRole', name },
      subjects: [{ kind: 'ServiceAccount', name, namespace }],
    },
  ],
  [
    daemonSets,
    {
      apiVersion: 'apps/v1',
      kind: 'DaemonSet',
      metadata: { name, namespace, labels },
      spec: {
        selector: { matchLabels: labels },
        template: {
          metadata: { labels },
          spec: {
            hostNetwork: true,
            priorityClassName: 'system-node-critical',
            serviceAccountName: name,
            tolerations: [{ operator: 'Exists' }],
            containers: [
              {
                name: 'kube-network-policies',
                image: 'registry.k8s.io/networking/kube-network-policies:v1.1.3',
                args: ['/bin/netpol', '--hostname-override=$(NODE_NAME)', '--v=2'],
                env: [{ name: 'NODE_NAME', valueFrom: { fieldRef: { fieldPath: 'spec.nodeName' } } }],
                securityContext: { privileged: true },
              },
            ],
          },
        },
      },
    },
  ],
] as const

/** Runs on a control-plane machine. It does nothing where the user has chosen another network plugin, or a default minikube. */
export async function installPolicyAgent(host: Host, machines: readonly Machine[]): Promise<void> {
  if (host.disk.has(marker) || !host.disk.has(kubeconfig) || readCniConfig(host.fs)?.name !== presetNetworkName) return
  host.disk.write(marker, '')
  try {
    const admin = await adminClient(host)
    if ((await admin.list<KubeObject>(nodeResource, '')).items.some(ignoresPolicies)) return host.disk.remove(marker)
    for (const [resource, object] of objects)
      await admin.create<KubeObject>(resource, resource.namespaced ? namespace : '', object).catch((error: unknown) => {
        if (!isApiError(error, 'AlreadyExists')) throw error
      })
  } catch {
    // The next policy tries again.
    return host.disk.remove(marker)
  }
  const nodes = machines.filter((machine) => machine.on && machine.disk.has('/etc/kubernetes/kubelet.conf'))
  await host.clock.sleep(startMs)
  const pending = nodes.filter(lacksAgent)
  if (pending.length > 0) await enforceFor(host, pending)
}

/** Continues after a checkpoint. */
export async function resumePolicyAgent(host: Host, machines: readonly Machine[]): Promise<void> {
  const names = host.disk.readText(policyPendingFile)?.split('\n') ?? []
  await enforceFor(
    host,
    machines.filter(({ name }) => names.includes(name)),
  )
}

async function adminClient(host: Host): Promise<RestClient> {
  return new RestClient(host, { ...(await loadKubeconfig(host, kubeconfig)), userAgent: 'kube-addon-manager', qps: 0 })
}

function lacksAgent({ stack }: Machine): boolean {
  return !stack.policies.has('kube-network-policies')
}

/** Ends when the agent has started on all of the nodes, or when someone changes or deletes its DaemonSet. */
async function enforceFor(host: Host, nodes: readonly Machine[]): Promise<void> {
  const informers = new InformerFactory(host, await adminClient(host))
  const sets = informers.informer<KubeObject>(daemonSets)
  const filters = nodes.map((node) => ({ node, filter: networkPolicyFilter(informers, node) }))
  host.disk.write(policyPendingFile, nodes.map((node) => node.name).join('\n'))
  informers.start()
  await informers.waitForSync()
  for (const { node, filter } of filters)
    node.stack.policies.set('kube-addon-manager', (packet) => (host.alive && lacksAgent(node) ? filter(packet) : []))
  while (nodes.some(lacksAgent) && sets.get(`${namespace}/${name}`)?.metadata.generation === 1)
    await host.clock.sleep(1000)
  host.disk.remove(policyPendingFile)
}
