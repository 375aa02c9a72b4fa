import type { KnownImage } from '../known-image.ts'

export const metadata: readonly KnownImage[] = [
  {
    repository: 'docker.io/library/perl',
    megabytes: 380.2,
    smaller: { slim: 58.4 },
    layers: 7,
    cmd: ['perl', '-de0'],
    releases: ['5.42.0', '5.34.3'],
  },
]
