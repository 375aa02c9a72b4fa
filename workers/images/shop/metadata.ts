import type { KnownImage } from '../known-image.ts'

export const metadata: readonly KnownImage[] = [
  // Wheelhouse's own: see image.ts.
  { repository: 'docker.io/example/shop', megabytes: 12, layers: 3, cmd: ['shop'], ports: ['8080/tcp'] },
]
