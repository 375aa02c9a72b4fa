import type { KnownImage } from '../known-image.ts'

export const metadata: readonly KnownImage[] = [
  {
    repository: 'docker.io/library/mysql',
    volumes: ['/var/lib/mysql'],
    releases: '9.5.0 8.4.7 8.0.44 5.7.44 5.6.51'.split(' '),
    aliases: { lts: '8.4' },
    versionVariable: 'MYSQL_VERSION',
    megabytes: 243.8,
    layers: 8,
    entrypoint: ['docker-entrypoint.sh'],
    cmd: ['mysqld'],
    ports: ['3306/tcp', '33060/tcp'],
    tags: ['lts', 'innovation', 'oracle'],
    versions: ['5.5', '9.5'],
    variants: ['oracle', 'oraclelinux9', 'debian'],
  },
]
