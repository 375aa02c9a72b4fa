import type { KnownImage } from '../known-image.ts'

export const metadata: readonly KnownImage[] = [
  // Source: github.com/docker-library/memcached
  {
    repository: 'docker.io/library/memcached',
    megabytes: 31.2,
    smaller: { alpine: 4.6 },
    layers: 6,
    entrypoint: ['docker-entrypoint.sh'],
    cmd: ['memcached'],
    ports: ['11211/tcp'],
    forVersion: () => ({ user: 'memcache' }),
  },
]
