import type { KnownImage } from '../known-image.ts'
import { isKnownBefore } from '../version.ts'

export const metadata: readonly KnownImage[] = [
  // Source: github.com/docker-library/postgres
  {
    repository: 'docker.io/library/postgres',
    volumes: ['/var/lib/postgresql/data'],
    versionVariable: 'PG_VERSION',
    megabytes: 156.3,
    smaller: { alpine: 107.2 },
    layers: 9,
    entrypoint: ['docker-entrypoint.sh'],
    cmd: ['postgres'],
    env: ['PGDATA=/var/lib/postgresql/data'],
    ports: ['5432/tcp'],
    // An unknown version gets the new volume and the old directory, so that a mount at either path keeps its data.
    forVersion: (known) =>
      isKnownBefore(known, '18')
        ? {}
        : {
            volumes: ['/var/lib/postgresql'],
            ...(known && { env: [`PGDATA=/var/lib/postgresql/${Number.parseInt(known, 10)}/docker`] }),
          },
  },
]
