import type { KnownImage } from '../known-image.ts'

export const metadata: readonly KnownImage[] = [
  // Source: github.com/redis/docker-library-redis
  {
    repository: 'docker.io/library/redis',
    volumes: ['/data'],
    versionVariable: 'REDIS_VERSION',
    megabytes: 52.4,
    smaller: { alpine: 17.3 },
    layers: 7,
    entrypoint: ['docker-entrypoint.sh'],
    cmd: ['redis-server'],
    workingDir: '/data',
    ports: ['6379/tcp'],
  },
  // No known source. The guestbook tutorial needs a server on this port.
  {
    repository: 'registry.k8s.io/redis',
    version: '2.8.19',
    megabytes: 155.1,
    layers: 9,
    cmd: ['/usr/bin/redis-server', '/etc/redis/redis.conf'],
    ports: ['6379/tcp'],
  },
]
