import { expect, it } from 'vitest'
import { storageTypeOf } from './stand-in-storage.ts'

it.each([
  ['disk', 'gp3 standard-rwo managed-csi longhorn fast-profile ebs.csi.aws.com rook-ceph.rbd.csi.ceph.com'],
  ['shared', 'efs-sc nfs-client azurefile-csi standard-rwx file.csi.azure.com cluster.local/nfs-provisioner'],
  ['local', 'local-storage microk8s-hostpath openebs.io/local topolvm.io k8s.io/minikube-hostpath'],
])('infers %s storage from %s', (type, names) => {
  expect(names.split(' ').filter((name) => storageTypeOf(name) !== type)).toEqual([])
})
