import type { KnownImage } from '../known-image.ts'

export const metadata: readonly KnownImage[] = [
  // Source: github.com/docker-library/mysql
  {
    repository: 'docker.io/library/mysql',
    volumes: ['/var/lib/mysql'],
    versionVariable: 'MYSQL_VERSION',
    megabytes: 243.8,
    layers: 8,
    entrypoint: ['docker-entrypoint.sh'],
    cmd: ['mysqld'],
    ports: ['3306/tcp', '33060/tcp'],
  },
]
