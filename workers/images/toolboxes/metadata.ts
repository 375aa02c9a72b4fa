import type { KnownImage } from '../known-image.ts'

export const metadata: readonly KnownImage[] = [
  { repository: 'docker.io/nicolaka/netshoot', megabytes: 207, layers: 9, cmd: ['zsh'] },
  ...['docker.io/curlimages/curl', 'quay.io/curl/curl', 'docker.io/alpine/curl'].map((repository) => ({
    repository,
    megabytes: 10.5,
    layers: 3,
    entrypoint: ['/entrypoint.sh'],
    cmd: ['curl'],
  })),
]
