import type { KnownImage } from '../known-image.ts'

export const metadata: readonly KnownImage[] = [
  // Source: github.com/nodejs/docker-node
  {
    repository: 'docker.io/library/node',
    versionVariable: 'NODE_VERSION',
    megabytes: 401.6,
    smaller: { alpine: 55.6, slim: 79.3 },
    layers: 8,
    entrypoint: ['docker-entrypoint.sh'],
    cmd: ['node'],
  },
  // Source: github.com/docker-library/python
  {
    repository: 'docker.io/library/python',
    versionVariable: 'PYTHON_VERSION',
    megabytes: 391.8,
    smaller: { alpine: 17.4, slim: 45.1 },
    layers: 7,
    cmd: ['python3'],
  },
  // Source: github.com/docker-library/hello-world
  { repository: 'docker.io/library/hello-world', megabytes: 0.01, layers: 1, cmd: ['/hello'] },
]
