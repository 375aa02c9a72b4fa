// What changed in 1.37. The expected values are from upstream's sources.
import { beforeAll, expect, it } from 'vitest'
import { TestRun } from '../playground/saved/testing/test-run.ts'

const apply = (apiVersion: string, kind: string, name: string, rest: string, flags = ''): string =>
  `printf -- '---\\n%s\\n' '{apiVersion: ${apiVersion}, kind: ${kind}, metadata: {name: ${name}}, ${rest}}' | kubectl apply -f - ${flags}`
const pod = (spec: string, path: string): string =>
  apply('v1', 'Pod', 'dry', `spec: {${spec}}`, `--dry-run=server -o jsonpath='{${path}}'`)
const statefulSet = (more: string): string =>
  apply(
    'apps/v1',
    'StatefulSet',
    'db',
    `spec: {replicas: 0, selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {containers: [{name: a, image: nginx}]}}, ${more}}`,
  )
const version = (name: string, more: string): string =>
  `{name: ${name}, ${more}, schema: {openAPIV3Schema: {type: object}}}`
const versions = [
  version('v2', 'served: true, storage: true'),
  version('v1', 'served: true, storage: false'),
  version('v3', 'served: false, storage: false'),
]
const definition = `spec: {group: example.com, scope: Cluster, names: {plural: boats, kind: Boat, shortNames: [bt]}, versions: [${versions}]}`

let run: TestRun
beforeAll(async () => {
  run = await TestRun.start(1)
}, 120_000)

it.each<[line: string, output: string | RegExp]>([
  [
    `${apply('apiextensions.k8s.io/v1', 'CustomResourceDefinition', 'boats.example.com', definition)}; sleep 2; kubectl get crd -o wide`,
    /NAME +SCOPE +VERSIONS +CREATED AT +GROUP +KIND +SHORTNAMES +ESTABLISHED\nboats.example.com +Cluster +v1,v2\(storage\) +\S+ +example.com +Boat +bt +true/,
  ],
  ['kubectl get crd', /^NAME +SCOPE +VERSIONS +CREATED AT\n/],
  [
    `${statefulSet('serviceName: db')}; kubectl describe sts db`,
    /Service Name: +db\nPod Management Policy: +OrderedReady\nReplicas:.*MaxUnavailable: +1\nPersistent Volume Claim Retention Policy:\n {2}WhenDeleted: +Retain\n {2}WhenScaled: +Retain\n/s,
  ],
  [
    statefulSet('serviceName: db, podManagementPolicy: Parallel'),
    'spec.podManagementPolicy: Invalid value: "Parallel": field is immutable',
  ],
  [statefulSet('serviceName: db, updateStrategy: {type: Recreate}'), "must be 'RollingUpdate' or 'OnDelete'"],
  [
    pod('containers: [{name: a, image: a}], volumes: [{name: v, emptyDir: {mode: 448}}]', '.spec.volumes[0]'),
    /^\{"emptyDir":\{\},"name":"v"\}$/,
  ],
  [
    pod(
      'resources: {requests: {cpu: 2}}, containers: [{name: a, image: a, resources: {limits: {cpu: 1, memory: 1Gi}}}]',
      '.spec.resources',
    ),
    '{"limits":{"cpu":"2","memory":"1Gi"},"requests":{"cpu":"2","memory":"1Gi"}}',
  ],
  [
    pod('resources: {}, containers: [{name: a, image: a, resources: {requests: {cpu: 1}}}]', '.status.qosClass'),
    'Burstable',
  ],
  ['kubectl run web --image=nginx --port=80 --expose', 'pod/web created\nservice/web created'],
  [
    'kubectl run a --image=a --port=80 --expose --dry-run=client -o yaml | grep -E "^(kind|---)"',
    'kind: Pod\n---\nkind: Service',
  ],
  ['kubectl run a --image=a --port=http', 'error: --port must be a number'],
  [
    'kubectl run a --image=a -f a --dry-run=client',
    'Flag --filename has been deprecated, it is ignored by kubectl run',
  ],
  ['kubectl exec web sh -- ls', 'exec [POD] [COMMAND] is not supported anymore'],
  ['kubectl get pdb.hpa', `the server doesn't have a resource type "pdb" in group "hpa"`],
  ['kubectl get pods -L a -o custom-columns=A:.a', '--label-columns option cannot be used with custom-columns'],
  ['kubectl get pods --proxy-url=http://proxy', '--proxy-url is not supported in this simulation'],
  [
    'kubectl explain svc.status -R --max-depth=2',
    /\n {2}loadBalancer\t<LoadBalancerStatus>\n {4}ingress\t<\[\]LoadBalancerIngress>\s*$/,
  ],
  ['kubectl explain svc --max-depth=2', '--max-depth requires --recursive'],
  ['kubectl get clustertrustbundles', 'the kind ClusterTrustBundle is not supported in this simulation'],
  [
    apply('resource.k8s.io/v1', 'DeviceTaintRule', 'a', 'spec: {}'),
    'the kind DeviceTaintRule is not supported in this simulation',
  ],
  [
    `mkdir bin; printf '#!/bin/sh\\necho $KUBECTL_PATH' > bin/kubectl-own; chmod +x bin/*; PATH=$PWD/bin:$PATH kubectl own`,
    '/usr/bin/kubectl',
  ],
  ['ssh control-plane kubeadm config images list --kubernetes-version 1.37.2', /coredns:v1\.14\.6.*etcd:3\.7\.0-0/s],
  [
    `printf 'apiVersion: kubeadm.k8s.io/v1beta3\\nkind: ClusterConfiguration' | ssh control-plane 'cat > a; kubeadm config images list --config a'`,
    'uses an old API spec: "kubeadm.k8s.io/v1beta3"',
  ],
])('case %#: %s', async (line, output) => {
  expect(await run.sh(line)).toMatch(output)
})

it('marks only the newest default StorageClass', async () => {
  const output = await run.sh(`${apply('storage.k8s.io/v1', 'StorageClass', 'newer', 'provisioner: example.com/a')}
kubectl annotate sc newer storageclass.kubernetes.io/is-default-class=true; kubectl get sc`)
  expect(output.match(/\S+ \(default\)/g)).toEqual(['newer (default)'])
})

it('reports whether a pod uses a claim', async () => {
  const claim =
    'spec: {storageClassName: local-path, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}'
  const user =
    'spec: {containers: [{name: a, image: nginx}], volumes: [{name: v, persistentVolumeClaim: {claimName: data}}]}'
  const condition = `sleep 20; kubectl get pvc data -o jsonpath='{.status.conditions[*].type} {..conditions[*].status} {..reason}'`
  await run.sh(`${apply('v1', 'PersistentVolumeClaim', 'data', claim)}; ${apply('v1', 'Pod', 'user', user)}`)
  expect(await run.sh(condition)).toBe('Unused False PodUsingPVC')
  expect(await run.sh(`kubectl delete pod user >/dev/null; ${condition}`)).toBe('Unused True NoPodsUsingPVC')
})

it('says why a pod has no sandbox', async () => {
  const spec =
    'spec: {containers: [{name: a, image: nginx, volumeMounts: [{name: v, mountPath: /v}]}], volumes: [{name: v, secret: {secretName: none}}]}'
  expect(await run.sh(`${apply('v1', 'Pod', 'stuck', spec)}; sleep 5; kubectl get pod stuck -o yaml`)).toMatch(
    /message: no pod sandbox exists\n.*\n +reason: PodSandboxNotReady/,
  )
})

it('selects the pods of top by any of their fields', async () => {
  const output =
    await run.sh(`kubectl apply -f https://github.com/kubernetes-sigs/metrics-server/releases/latest/download/components.yaml >/dev/null
kubectl -n kube-system patch deploy metrics-server --type=json -p '[{"op":"add","path":"/spec/template/spec/containers/0/args/-","value":"--kubelet-insecure-tls"}]'
sleep 90; kubectl top pod -A --field-selector spec.nodeName=control-plane`)
  expect(output).toContain('etcd-control-plane')
  expect(output).not.toContain('web')
})
