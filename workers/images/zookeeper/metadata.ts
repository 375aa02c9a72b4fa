import type { KnownImage } from '../known-image.ts'

export const metadata: readonly KnownImage[] = [
  {
    repository: 'registry.k8s.io/kubernetes-zookeeper',
    megabytes: 131.2,
    layers: 5,
    cmd: ['bash'],
  },
]
