import type { KnownImage } from '../known-image.ts'

export const metadata: readonly KnownImage[] = [
  // Source: github.com/pozgo/docker-stress
  {
    repository: 'docker.io/polinux/stress',
    megabytes: 4.3,
    layers: 3,
    cmd: ['/bin/sh'],
    forVersion: () => ({ cmd: ['/usr/local/bin/stress'] }),
  },
  // Source: github.com/vishh/stress
  { repository: 'docker.io/vish/stress', megabytes: 1.6, layers: 2, entrypoint: ['/stress', '-logtostderr'] },
]
