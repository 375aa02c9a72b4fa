import type { KnownImage } from '../known-image.ts'

export const metadata: readonly KnownImage[] = [
  {
    repository: 'docker.io/library/registry',
    volumes: ['/var/lib/registry'],
    releases: '3.0.0 2.8.3 2.7.1 2.6.2'.split(' '),
    megabytes: 10.1,
    layers: 5,
    entrypoint: ['/entrypoint.sh'],
    cmd: ['/etc/docker/registry/config.yml'],
    ports: ['5000/tcp'],
    versions: ['2', '3.0'],
  },
]
