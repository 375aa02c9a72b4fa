import type { KnownImage } from '../known-image.ts'

export const metadata: readonly KnownImage[] = [
  // Source: github.com/kubernetes/examples, web/guestbook-go, for the port
  {
    repository: 'registry.k8s.io/guestbook',
    megabytes: 61.4,
    layers: 5,
    cmd: ['./guestbook'],
    ports: ['3000/tcp'],
  },
  // Source: github.com/GoogleCloudPlatform/kubernetes-engine-samples, quickstarts/guestbook
  {
    repository: 'gcr.io/google-samples/gb-frontend',
    megabytes: 215.7,
    layers: 14,
    cmd: ['apache2-foreground'],
    ports: ['80/tcp'],
  },
  // Source: github.com/GoogleCloudPlatform/kubernetes-engine-samples, quickstarts/guestbook
  {
    repository: 'us-docker.pkg.dev/google-samples/containers/gke/gb-frontend',
    megabytes: 215.7,
    layers: 14,
    cmd: ['apache2-foreground'],
    ports: ['80/tcp'],
  },
  // Source: github.com/GoogleCloudPlatform/kubernetes-engine-samples, quickstarts/guestbook
  {
    repository: 'gcr.io/google-samples/gb-redis-follower',
    megabytes: 36.9,
    layers: 6,
    cmd: ['/run.sh'],
    ports: ['6379/tcp'],
  },
  // Source: github.com/GoogleCloudPlatform/kubernetes-engine-samples, quickstarts/guestbook
  {
    repository: 'us-docker.pkg.dev/google-samples/containers/gke/gb-redis-follower',
    megabytes: 36.9,
    layers: 6,
    cmd: ['/run.sh'],
    ports: ['6379/tcp'],
  },
]
