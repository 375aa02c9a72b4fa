import type { KnownImage } from '../known-image.ts'

export const metadata: readonly KnownImage[] = [
  // Source: github.com/kow3ns/kubernetes-zookeeper, which keeps Ubuntu's command and user
  {
    repository: 'registry.k8s.io/kubernetes-zookeeper',
    megabytes: 131.2,
    layers: 5,
    cmd: ['bash'],
  },
]
