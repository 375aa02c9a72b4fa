import type { KnownImage } from '../known-image.ts'

export const metadata: readonly KnownImage[] = [
  // Source: github.com/docker-library/mongo
  {
    repository: 'docker.io/library/mongo',
    volumes: ['/data/configdb', '/data/db'],
    versionVariable: 'MONGO_VERSION',
    megabytes: 284.1,
    layers: 8,
    entrypoint: ['docker-entrypoint.sh'],
    cmd: ['mongod'],
    ports: ['27017/tcp'],
  },
]
