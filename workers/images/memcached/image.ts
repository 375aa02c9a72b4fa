import type { ImageBehavior } from '../behavior.ts'
import { lazyProgram, serverEntrypoint } from '../entrypoint.ts'

export const memcachedImage: ImageBehavior = {
  repositories: ['docker.io/library/memcached'],
  userland: 'debian',
  commands: {
    memcached: lazyProgram(async () => (await import('./server.ts')).memcached),
    'docker-entrypoint.sh': serverEntrypoint('memcached'),
  },
  memoryBytes: 3 << 20,
}
