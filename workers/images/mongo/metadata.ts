import type { KnownImage } from '../known-image.ts'

export const metadata: readonly KnownImage[] = [
  {
    repository: 'docker.io/library/mongo',
    volumes: ['/data/configdb', '/data/db'],
    releases: '8.2.2 8.0.16 7.0.26 6.0.26 5.0.31 4.4.29'.split(' '),
    versionVariable: 'MONGO_VERSION',
    megabytes: 284.1,
    layers: 8,
    entrypoint: ['docker-entrypoint.sh'],
    cmd: ['mongod'],
    ports: ['27017/tcp'],
    versions: ['2.6', '8.2'],
    variants: ['noble', 'jammy', 'focal'],
  },
]
