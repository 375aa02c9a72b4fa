// The images of Redis and memcached.
import type { ImageBehavior } from '../behavior.ts'
import { lazyProgram, serverAccount, serverEntrypoint } from '../entrypoint.ts'

export const redisImage: ImageBehavior = {
  repositories: ['docker.io/library/redis', 'registry.k8s.io/redis'],
  userland: 'debian',
  commands: {
    'redis-server': lazyProgram(async () => (await import('./server.ts')).redisServer),
    'redis-cli': lazyProgram(async () => (await import('./cli.ts')).redisCli),
    'docker-entrypoint.sh': serverEntrypoint('redis-server', () => '/data'),
  },
  files: { ...serverAccount('redis', '/data'), '/data': { uid: 999, gid: 999 } },
  memoryBytes: 9 << 20,
}

export const memcachedImage: ImageBehavior = {
  repositories: ['docker.io/library/memcached'],
  userland: 'debian',
  commands: {
    memcached: lazyProgram(async () => (await import('./memcached.ts')).memcached),
    'docker-entrypoint.sh': serverEntrypoint('memcached'),
  },
  memoryBytes: 3 << 20,
}
