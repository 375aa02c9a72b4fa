import type { KnownImage } from '../known-image.ts'

export const metadata: readonly KnownImage[] = [
  // Source: github.com/docker-library/busybox
  {
    repository: 'docker.io/library/busybox',
    megabytes: 2.2,
    layers: 1,
    cmd: ['sh'],
  },
  // Source: github.com/alpinelinux/docker-alpine
  {
    repository: 'docker.io/library/alpine',
    megabytes: 3.8,
    layers: 1,
    cmd: ['/bin/sh'],
  },
  // Source: github.com/docker-library/repo-info, repos/ubuntu
  {
    repository: 'docker.io/library/ubuntu',
    megabytes: 29.7,
    layers: 1,
    cmd: ['/bin/bash'],
  },
  // Source: github.com/docker-library/repo-info, repos/debian
  {
    repository: 'docker.io/library/debian',
    megabytes: 48.5,
    smaller: { slim: 28.2 },
    layers: 1,
    cmd: ['bash'],
  },
  // Source: github.com/kubernetes/release, images/build/debian-base
  {
    repository: 'registry.k8s.io/build-image/debian-base',
    megabytes: 28.2,
    layers: 1,
    forVersion: () => ({ cmd: ['/bin/sh'] }),
  },
  // Source: github.com/CentOS/sig-cloud-instance-images
  {
    repository: 'docker.io/library/centos',
    megabytes: 83.5,
    layers: 1,
    cmd: ['/bin/bash'],
  },
  // Source: github.com/radial/core-busyboxplus
  {
    repository: 'docker.io/radial/busyboxplus',
    megabytes: 4.2,
    layers: 3,
    cmd: ['/bin/sh'],
  },
  // No known source. It has the command of the official image.
  {
    repository: 'gcr.io/google-containers/busybox',
    megabytes: 0.7,
    layers: 1,
    cmd: ['sh'],
  },
]
