import { debianVariants, type KnownImage } from '../known-image.ts'

export const metadata: readonly KnownImage[] = [
  {
    repository: 'docker.io/library/redis',
    volumes: ['/data'],
    releases: '8.4.0 8.2.3 7.4.7 7.2.12 7.0.15 6.2.21 5.0.14'.split(' '),
    versionVariable: 'REDIS_VERSION',
    megabytes: 52.4,
    smaller: { alpine: 17.3 },
    layers: 7,
    entrypoint: ['docker-entrypoint.sh'],
    cmd: ['redis-server'],
    workingDir: '/data',
    ports: ['6379/tcp'],
    versions: ['2.6', '8.4'],
    variants: debianVariants,
  },
  {
    repository: 'registry.k8s.io/redis',
    releases: ['2.8.19'],
    aliases: { v1: '2.8.19' },
    megabytes: 155.1,
    layers: 9,
    cmd: ['/usr/bin/redis-server', '/etc/redis/redis.conf'],
    ports: ['6379/tcp'],
    tags: ['e2e'],
  },
]
