import type { KnownImage } from '../known-image.ts'

export const metadata: readonly KnownImage[] = [
  // Source: github.com/kubernetes/examples, databases/cassandra. The real script runs under dumb-init.
  {
    repository: 'gcr.io/google-samples/cassandra',
    megabytes: 134.6,
    layers: 6,
    cmd: ['/run.sh'],
    ports: ['7000/tcp', '7001/tcp', '7199/tcp', '9042/tcp'],
  },
]
