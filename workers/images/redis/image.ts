import type { ImageBehavior } from '../behavior.ts'
import { lazyProgram, serverAccount, serverEntrypoint } from '../entrypoint.ts'

export const redisImage: ImageBehavior = {
  repositories: ['docker.io/library/redis'],
  userland: 'debian',
  commands: {
    'redis-server': lazyProgram(async () => (await import('./server.ts')).redisServer),
    'redis-cli': lazyProgram(async () => (await import('./cli.ts')).redisCli),
    'docker-entrypoint.sh': serverEntrypoint('redis-server', () => '/data'),
  },
  files: { ...serverAccount('redis', '/data'), '/data': { uid: 999, gid: 999 } },
  memoryBytes: 9 << 20,
}

/** The leader of the guestbook tutorial. Unlike the official image, its command names a configuration file. */
export const guestbookRedisImage: ImageBehavior = {
  ...redisImage,
  repositories: ['registry.k8s.io/redis'],
  files: { ...redisImage.files, '/etc/redis/redis.conf': 'port 6379\ndir /data\n' },
}
