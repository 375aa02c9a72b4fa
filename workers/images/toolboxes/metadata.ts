import type { KnownImage } from '../known-image.ts'

const curl = { megabytes: 10.5, layers: 3, entrypoint: ['/entrypoint.sh'], cmd: ['curl'] }

export const metadata: readonly KnownImage[] = [
  // Source: github.com/nicolaka/netshoot
  {
    repository: 'docker.io/nicolaka/netshoot',
    megabytes: 207,
    layers: 9,
    cmd: ['zsh'],
    forVersion: () => ({ workingDir: '/root' }),
  },
  // Source: github.com/curl/curl-container, create_base_image.sh and create_appliance_image.sh
  ...['docker.io/curlimages/curl', 'quay.io/curl/curl'].map((repository) => ({
    repository,
    ...curl,
    forVersion: () => ({ user: 'curl_user', workingDir: '/home/curl_user' }),
  })),
  // Source: github.com/alpine-docker/multi-arch-docker-images, curl
  { repository: 'docker.io/alpine/curl', ...curl },
]
