// The images of Kubernetes' conformance tests, besides agnhost.
import type { KnownImage } from './known-image.ts'

const image = (name: string, megabytes: number, config: Partial<KnownImage>): KnownImage => ({
  repository: `registry.k8s.io/e2e-test-images/${name}`,
  megabytes,
  layers: 3,
  ...config,
})

export const testImages: readonly KnownImage[] = [
  image('httpd', 41.9, { cmd: ['httpd-foreground'], ports: ['80/tcp'] }),
  image('nginx', 7, { cmd: ['nginx', '-g', 'daemon off;'], ports: ['80/tcp'] }),
  image('nonewprivs', 3.3, { cmd: ['/usr/local/bin/nnp'] }),
  image('jessie-dnsutils', 112, { entrypoint: ['/agnhost'], cmd: ['pause'] }),
  ...['nautilus', 'kitten'].map((name) => image(name, 49.6, { entrypoint: ['/agnhost'], cmd: ['test-webserver'] })),
]
