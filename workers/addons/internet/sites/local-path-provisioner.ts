// Rancher's local-path-provisioner and its examples. Preset clusters already run it, under the same names.
import type { Download } from '../download.ts'
import { githubRepository } from '../github.ts'
import { fieldEnv, grant, manifest, object, rules, workload } from '../manifests.ts'

const namespace = 'local-path-storage'
const accountName = 'local-path-provisioner-service-account'
const nodePathMap = [{ node: 'DEFAULT_PATH_FOR_NON_LISTED_NODES', paths: ['/opt/local-path-provisioner'] }]

function provisioner(version: string): string {
  const container = {
    name: 'local-path-provisioner',
    image: `rancher/local-path-provisioner:v${version}`,
    imagePullPolicy: 'IfNotPresent',
    command: ['local-path-provisioner', '--debug', 'start', '--config', '/etc/config/config.json'],
    volumeMounts: [{ name: 'config-volume', mountPath: '/etc/config/' }],
    env: [fieldEnv('POD_NAMESPACE', 'metadata.namespace'), { name: 'CONFIG_MOUNT_PATH', value: '/etc/config/' }],
  }
  const pod = {
    serviceAccountName: accountName,
    containers: [container],
    volumes: [{ name: 'config-volume', configMap: { name: 'local-path-config' } }],
  }
  const role = rules(
    ['', 'nodes persistentvolumeclaims configmaps'],
    ['', 'persistentvolumes', 'get list watch create patch update delete'],
    ['', 'events', 'create patch'],
    ['storage.k8s.io', 'storageclasses'],
  )
  const account = `${namespace}/${accountName}`
  return manifest([
    object('Namespace', namespace),
    object('ServiceAccount', account),
    ...grant('local-path-provisioner-role', account, role, 'local-path-provisioner-bind'),
    workload('Deployment', `${namespace}/local-path-provisioner`, { app: 'local-path-provisioner' }, pod, {
      replicas: 1,
    }),
    object('StorageClass', 'local-path', {
      provisioner: 'rancher.io/local-path',
      volumeBindingMode: 'WaitForFirstConsumer',
      reclaimPolicy: 'Delete',
    }),
    object('ConfigMap', `${namespace}/local-path-config`, {
      data: { 'config.json': JSON.stringify({ nodePathMap }, undefined, 2) },
    }),
  ])
}

const claim = {
  accessModes: ['ReadWriteOnce'],
  storageClassName: 'local-path',
  resources: { requests: { storage: '128Mi' } },
}
const testPod = {
  containers: [
    { name: 'volume-test', image: 'nginx:stable-alpine', volumeMounts: [{ name: 'volv', mountPath: '/data' }] },
  ],
  volumes: [{ name: 'volv', persistentVolumeClaim: { claimName: 'local-path-pvc' } }],
}

export const localPathSites: readonly Download[] = githubRepository({
  name: 'rancher/local-path-provisioner',
  latest: '0.0.32',
  files: (version) => ({
    'deploy/local-path-storage.yaml': provisioner(version),
    'examples/pvc/pvc.yaml': manifest([object('PersistentVolumeClaim', 'local-path-pvc', { spec: claim })]),
    'examples/pod/pod.yaml': manifest([object('Pod', 'volume-test', { spec: testPod })]),
  }),
})
