import type { KnownImage } from '../known-image.ts'

export const metadata: readonly KnownImage[] = [
  // Source: github.com/Perl/docker-perl. Its newer images start in /usr/src/app.
  {
    repository: 'docker.io/library/perl',
    megabytes: 380.2,
    smaller: { slim: 58.4 },
    layers: 7,
    cmd: ['perl', '-de0'],
  },
]
