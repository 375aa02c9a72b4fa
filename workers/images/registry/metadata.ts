import type { KnownImage } from '../known-image.ts'
import { isKnownFrom } from '../version.ts'

export const metadata: readonly KnownImage[] = [
  // Source: github.com/distribution/distribution-library-image
  {
    repository: 'docker.io/library/registry',
    volumes: ['/var/lib/registry'],
    megabytes: 10.1,
    layers: 5,
    entrypoint: ['/entrypoint.sh'],
    cmd: ['/etc/docker/registry/config.yml'],
    ports: ['5000/tcp'],
    forVersion: (known) => (isKnownFrom(known, '3') ? { cmd: ['/etc/distribution/config.yml'] } : {}),
  },
]
