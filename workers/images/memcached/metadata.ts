import { debianVariants, type KnownImage } from '../known-image.ts'

export const metadata: readonly KnownImage[] = [
  {
    repository: 'docker.io/library/memcached',
    megabytes: 31.2,
    smaller: { alpine: 4.6 },
    layers: 6,
    entrypoint: ['docker-entrypoint.sh'],
    cmd: ['memcached'],
    ports: ['11211/tcp'],
    versions: ['1.4', '1.6'],
    variants: debianVariants,
  },
]
