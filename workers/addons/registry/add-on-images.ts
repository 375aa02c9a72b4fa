// The images of add-ons that a booting cluster does not pull. Their programs are in the program catalog.

import { simulatedVersion } from '#common/recording/kubernetes-version.ts'
import type { KnownImage } from '../../images/known-image.ts'

export const addOnImages: readonly KnownImage[] = [
  // Source: github.com/kubernetes/minikube, deploy/storage-provisioner
  { repository: 'gcr.io/k8s-minikube/storage-provisioner', megabytes: 9.1, layers: 1, cmd: ['/storage-provisioner'] },
  // Wheelhouse's own, for its fictional cloud provider.
  {
    repository: 'registry.k8s.io/provider-harbour/cloud-controller-manager',
    megabytes: 19.8,
    layers: 4,
    entrypoint: ['/cloud-controller-manager'],
    versions: ['1.36', simulatedVersion],
  },
  // Source: github.com/kubernetes/ingress-nginx, rootfs. It calls user 101 by its name, www-data.
  {
    // Unlike the real image, the controller does not run under dumb-init.
    repository: 'registry.k8s.io/ingress-nginx/controller',
    megabytes: 110.4,
    layers: 15,
    cmd: ['/nginx-ingress-controller'],
    ports: ['80/tcp', '443/tcp'],
    user: '101',
    versions: ['1.0', '1.15'],
  },
  // Source: github.com/kubernetes/ingress-nginx, images/kube-webhook-certgen
  {
    repository: 'registry.k8s.io/ingress-nginx/kube-webhook-certgen',
    megabytes: 25.9,
    layers: 4,
    entrypoint: ['/kube-webhook-certgen'],
    user: '65532',
  },
  // Source: github.com/traefik/traefik-library-image. The real entrypoint is a script that runs traefik.
  { repository: 'docker.io/library/traefik', megabytes: 49.7, layers: 4, entrypoint: ['traefik'], ports: ['80/tcp'] },
  // Source: github.com/cert-manager/cert-manager, hack/containers. The real program is /app/cmd/controller/controller.
  {
    repository: 'quay.io/jetstack/cert-manager-controller',
    megabytes: 21.3,
    layers: 3,
    entrypoint: ['/usr/bin/cert-manager-controller'],
    user: '1000',
  },
]
