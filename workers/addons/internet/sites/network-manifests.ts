// Compact equivalents of the manifests of flannel, Calico and MetalLB.
import { calicoCrds, calicoWorkloads, operatorCrds } from '#workers/well-known/manifests/calico.ts'
import { crdManifest, namespaceManifest, serviceAccountManifest } from '#workers/well-known/manifests/fragments.ts'

const fieldEnv = (name: string, path: string) => `            - name: ${name}
              valueFrom:
                fieldRef: { fieldPath: ${path} }`

export function flannelManifest(version: string): string {
  const account = serviceAccountManifest('kube-flannel', 'flannel', [
    ['', 'pods', 'get'],
    ['', 'nodes', 'get list watch'],
    ['', 'nodes/status', 'patch'],
  ])
  return `${namespaceManifest('kube-flannel')}---
${account}---
apiVersion: v1
kind: ConfigMap
metadata:
  name: kube-flannel-cfg
  namespace: kube-flannel
data:
  cni-conf.json: |
    {
      "name": "cbr0",
      "cniVersion": "0.3.1",
      "plugins": [
        { "type": "flannel", "delegate": { "hairpinMode": true, "isDefaultGateway": true } },
        { "type": "portmap", "capabilities": { "portMappings": true } }
      ]
    }
  # Network must contain the cluster's pod CIDR.
  net-conf.json: |
    {
      "Network": "10.244.0.0/16",
      "Backend": {
        "Type": "vxlan"
      }
    }
---
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: kube-flannel-ds
  namespace: kube-flannel
  labels: { app: flannel }
spec:
  selector:
    matchLabels: { app: flannel }
  template:
    metadata:
      labels: { app: flannel, tier: node }
    spec:
      hostNetwork: true
      priorityClassName: system-node-critical
      serviceAccountName: flannel
      tolerations:
        - { operator: Exists, effect: NoSchedule }
      initContainers:
        - name: install-cni-plugin
          image: ghcr.io/flannel-io/flannel-cni-plugin:v1.8.0-flannel1
          command: [cp, -f, /flannel, /opt/cni/bin/flannel]
          volumeMounts:
            - { name: cni-plugin, mountPath: /opt/cni/bin }
        - name: install-cni
          image: ghcr.io/flannel-io/flannel:v${version}
          command: [cp, -f, /etc/kube-flannel/cni-conf.json, /etc/cni/net.d/10-flannel.conflist]
          volumeMounts:
            - { name: cni, mountPath: /etc/cni/net.d }
            - { name: flannel-cfg, mountPath: /etc/kube-flannel }
      containers:
        - name: kube-flannel
          image: ghcr.io/flannel-io/flannel:v${version}
          command: [/opt/bin/flanneld]
          args:
            - --ip-masq
            - --kube-subnet-mgr
          env:
${fieldEnv('POD_NAME', 'metadata.name')}
${fieldEnv('POD_NAMESPACE', 'metadata.namespace')}
          securityContext:
            capabilities: { add: [NET_ADMIN, NET_RAW] }
          volumeMounts:
            - { name: run, mountPath: /run/flannel }
            - { name: flannel-cfg, mountPath: /etc/kube-flannel }
      volumes:
        - name: run
          hostPath: { path: /run/flannel, type: DirectoryOrCreate }
        - name: cni-plugin
          hostPath: { path: /opt/cni/bin, type: DirectoryOrCreate }
        - name: cni
          hostPath: { path: /etc/cni/net.d, type: DirectoryOrCreate }
        - name: flannel-cfg
          configMap: { name: kube-flannel-cfg }
`
}

export function calicoManifest(version: string, cidr?: string): string {
  // Guides tell their readers to uncomment these two lines.
  const pool = `- name: CALICO_IPV4POOL_CIDR\n  value: "${cidr ?? '192.168.0.0/16'}"`
  const env = `- { name: CALICO_IPV4POOL_IPIP, value: Always }\n${cidr ? pool : `# The default is kubeadm's pod CIDR, or else this:\n${pool.replace(/^/gm, '# ')}`}`
  return `${calicoCrds}---\n${calicoWorkloads('kube-system', version, env)}`
}

const operator = `${namespaceManifest('tigera-operator')}---
${serviceAccountManifest('tigera-operator', 'tigera-operator', [
  ['apiextensions.k8s.io', 'customresourcedefinitions', 'create'],
  ['', 'namespaces configmaps serviceaccounts', 'get create'],
  ['rbac.authorization.k8s.io', 'clusterroles clusterrolebindings', 'create bind escalate'],
  ['apps', 'daemonsets deployments', 'list watch create'],
  ['crd.projectcalico.org', 'ippools', 'create'],
  ['operator.tigera.io', 'installations apiservers goldmanes whiskers', 'list watch'],
  ['operator.tigera.io', 'tigerastatuses tigerastatuses/status', 'list watch create update delete'],
])}---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: tigera-operator
  namespace: tigera-operator
  labels: { k8s-app: tigera-operator }
spec:
  selector:
    matchLabels: { name: tigera-operator }
  template:
    metadata:
      labels: { name: tigera-operator, k8s-app: tigera-operator }
    spec:
      hostNetwork: true
      serviceAccountName: tigera-operator
      tolerations:
        - operator: Exists
      containers:
        - name: tigera-operator
          image: quay.io/tigera/operator:v1.40.3
          command: [operator]
`

const installation = `apiVersion: operator.tigera.io/v1
kind: Installation
metadata:
  name: default
spec:
  calicoNetwork:
    ipPools:
      - name: default-ipv4-ippool
        blockSize: 26
        # This must lie within the cluster's pod CIDR.
        cidr: 192.168.0.0/16
        encapsulation: VXLANCrossSubnet
        natOutgoing: Enabled
`

export function calicoFiles(version: string): Readonly<Record<string, string>> {
  const crds = `${operatorCrds}---\n${calicoCrds}`
  // Up to 3.29, the CRDs came with the operator's manifest.
  const hasCrds = Number(version.split('.')[1]) < 30
  return {
    'manifests/calico.yaml': calicoManifest(version),
    'manifests/operator-crds.yaml': crds,
    'manifests/tigera-operator.yaml': hasCrds ? `${crds}---\n${operator}` : operator,
    'manifests/custom-resources.yaml': installation,
  }
}

export function metalLbManifest(version: string): string {
  const namespace = 'metallb-system'
  const crd = (kind: string, columns: Readonly<Record<string, string>>) =>
    crdManifest('metallb.io', kind, { version: 'v1beta1', isNamespaced: true, columns })
  const common = [
    ['', 'services', 'list watch'],
    ['', 'events', 'create patch'],
    ['metallb.io', 'ipaddresspools l2advertisements', 'list watch'],
  ] as const
  const workload = (kind: string, name: string, podSpec: string, container: string) => `apiVersion: apps/v1
kind: ${kind}
metadata:
  name: ${name}
  namespace: ${namespace}
  labels: { app: metallb, component: ${name} }
spec:
  selector:
    matchLabels: { app: metallb, component: ${name} }
  template:
    metadata:
      labels: { app: metallb, component: ${name} }
    spec:
      serviceAccountName: ${name}
${podSpec}      containers:
        - name: ${name}
          image: quay.io/metallb/${name}:v${version}
          args: [--port=7472]
          readinessProbe:
            httpGet: { path: /metrics, port: 7472 }
${container}`
  return [
    namespaceManifest(namespace),
    crd('IPAddressPool', { Addresses: '.spec.addresses' }),
    crd('L2Advertisement', { IPAddressPools: '.spec.ipAddressPools' }),
    serviceAccountManifest(
      namespace,
      'controller',
      [...common, ['', 'services/status', 'update']],
      `${namespace}:controller`,
    ),
    serviceAccountManifest(
      namespace,
      'speaker',
      [...common, ['', 'nodes', 'list watch'], ['discovery.k8s.io', 'endpointslices', 'list watch']],
      `${namespace}:speaker`,
    ),
    workload('Deployment', 'controller', '', ''),
    workload(
      'DaemonSet',
      'speaker',
      '      hostNetwork: true\n      tolerations:\n        - { key: node-role.kubernetes.io/control-plane, effect: NoSchedule }\n',
      `          env:\n${fieldEnv('METALLB_NODE_NAME', 'spec.nodeName')}\n`,
    ),
  ].join('---\n')
}
