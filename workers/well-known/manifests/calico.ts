// Compact manifests of Calico, for the simulated internet and for the operator.
import { crdManifest, serviceAccountManifest } from './fragments.ts'

export const calicoRelease = '3.31.3'

export const calicoCrds = ['IPPool', 'IPAMBlock']
  .map((kind) => crdManifest('crd.projectcalico.org', kind))
  .join('---\n')

const condition = (type: string, field = 'status') => `.status.conditions[?(@.type=='${type}')].${field}`

export const operatorCrds = [
  ...['Installation', 'APIServer', 'Goldmane', 'Whisker'].map((kind) => crdManifest('operator.tigera.io', kind)),
  crdManifest('operator.tigera.io', 'TigeraStatus', {
    columns: {
      Available: condition('Available'),
      Progressing: condition('Progressing'),
      Degraded: condition('Degraded'),
      Since: condition('Available', 'lastTransitionTime'),
    },
  }),
].join('---\n')

/** `poolEnv` is YAML for more environment variables of calico-node, without indentation. */
export function calicoWorkloads(namespace: string, version: string, poolEnv: string): string {
  const nodeAccount = serviceAccountManifest(namespace, 'calico-node', [
    ['', 'pods nodes namespaces', 'get list watch'],
    ['', 'configmaps', 'get'],
    ['', 'nodes/status', 'patch'],
    ['networking.k8s.io', 'networkpolicies', 'list watch'],
    ['crd.projectcalico.org', 'ippools ipamblocks', 'list watch create'],
  ])
  const controllersAccount = serviceAccountManifest(namespace, 'calico-kube-controllers', [
    ['', 'nodes', 'list watch'],
    ['crd.projectcalico.org', 'ipamblocks', 'list watch delete'],
  ])
  return `${nodeAccount}---
${controllersAccount}---
apiVersion: v1
kind: ConfigMap
metadata:
  name: calico-config
  namespace: ${namespace}
data:
  cni_network_config: |-
    {
      "name": "k8s-pod-network",
      "cniVersion": "0.3.1",
      "plugins": [
        { "type": "calico", "nodename": "__KUBERNETES_NODE_NAME__", "ipam": { "type": "calico-ipam" } },
        { "type": "portmap", "capabilities": { "portMappings": true } }
      ]
    }
---
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: calico-node
  namespace: ${namespace}
  labels: { k8s-app: calico-node }
spec:
  selector:
    matchLabels: { k8s-app: calico-node }
  template:
    metadata:
      labels: { k8s-app: calico-node }
    spec:
      hostNetwork: true
      priorityClassName: system-node-critical
      serviceAccountName: calico-node
      terminationGracePeriodSeconds: 0
      tolerations:
        - operator: Exists
      initContainers:
        - name: install-cni
          image: quay.io/calico/cni:v${version}
          command: [/opt/cni/bin/install]
          env:
            - { name: SLEEP, value: 'false' }
            - name: CNI_NETWORK_CONFIG
              valueFrom:
                configMapKeyRef: { name: calico-config, key: cni_network_config }
            - name: KUBERNETES_NODE_NAME
              valueFrom:
                fieldRef: { fieldPath: spec.nodeName }
          volumeMounts:
            - { name: cni-bin-dir, mountPath: /host/opt/cni/bin }
            - { name: cni-net-dir, mountPath: /host/etc/cni/net.d }
      containers:
        - name: calico-node
          image: quay.io/calico/node:v${version}
          env:
            - { name: DATASTORE_TYPE, value: kubernetes }
            - name: NODENAME
              valueFrom:
                fieldRef: { fieldPath: spec.nodeName }
${poolEnv.replace(/^/gm, ' '.repeat(12))}
          securityContext: { privileged: true }
          readinessProbe:
            exec:
              command: [/bin/calico-node, -felix-ready]
          volumeMounts:
            - { name: var-lib-calico, mountPath: /var/lib/calico }
      volumes:
        - name: cni-bin-dir
          hostPath: { path: /opt/cni/bin, type: DirectoryOrCreate }
        - name: cni-net-dir
          hostPath: { path: /etc/cni/net.d, type: DirectoryOrCreate }
        - name: var-lib-calico
          hostPath: { path: /var/lib/calico, type: DirectoryOrCreate }
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: calico-kube-controllers
  namespace: ${namespace}
  labels: { k8s-app: calico-kube-controllers }
spec:
  selector:
    matchLabels: { k8s-app: calico-kube-controllers }
  template:
    metadata:
      labels: { k8s-app: calico-kube-controllers }
    spec:
      priorityClassName: system-cluster-critical
      serviceAccountName: calico-kube-controllers
      tolerations:
        - { key: node-role.kubernetes.io/control-plane, effect: NoSchedule }
        - { key: node-role.kubernetes.io/master, effect: NoSchedule }
      containers:
        - name: calico-kube-controllers
          image: quay.io/calico/kube-controllers:v${version}
          readinessProbe:
            exec:
              command: [/usr/bin/check-status, -r]
`
}
