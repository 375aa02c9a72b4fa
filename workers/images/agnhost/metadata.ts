import type { KnownImage } from '../known-image.ts'

export const metadata: readonly KnownImage[] = [
  // Source: github.com/kubernetes/kubernetes, test/images/agnhost
  {
    repository: 'registry.k8s.io/e2e-test-images/agnhost',
    megabytes: 54.1,
    layers: 9,
    entrypoint: ['/agnhost'],
    cmd: ['pause'],
  },
  // Source: github.com/kubernetes/kubernetes, test/images/liveness at cb192922, for the program. That build has no default command.
  { repository: 'registry.k8s.io/liveness', megabytes: 2.4, layers: 1, cmd: ['/server'] },
  // Source: github.com/kubernetes/kubernetes, test/images/serve_hostname at 353b99c0, for the entrypoint
  { repository: 'registry.k8s.io/serve_hostname', megabytes: 2.5, layers: 2, entrypoint: ['/serve_hostname'] },
  // Source: github.com/kubernetes/kubernetes, test/images/nonewprivs
  { repository: 'registry.k8s.io/e2e-test-images/nonewprivs', megabytes: 3.3, layers: 3, cmd: ['/usr/local/bin/nnp'] },
  // Source: github.com/kubernetes/kubernetes, test/images/jessie-dnsutils, which keeps Debian's command
  {
    repository: 'registry.k8s.io/e2e-test-images/jessie-dnsutils',
    megabytes: 112,
    layers: 3,
    entrypoint: ['/agnhost'],
    cmd: ['pause'],
    forVersion: () => ({ entrypoint: [], cmd: ['bash'] }),
  },
  // Source: github.com/kubernetes/kubernetes, test/images/nautilus, which builds on agnhost
  {
    repository: 'registry.k8s.io/e2e-test-images/nautilus',
    megabytes: 49.6,
    layers: 3,
    entrypoint: ['/agnhost'],
    cmd: ['test-webserver'],
    forVersion: () => ({ ports: ['80/tcp'] }),
  },
  // Source: github.com/kubernetes/kubernetes, test/images/kitten
  {
    repository: 'registry.k8s.io/e2e-test-images/kitten',
    megabytes: 49.6,
    layers: 3,
    entrypoint: ['/agnhost'],
    cmd: ['test-webserver'],
    forVersion: () => ({ ports: ['80/tcp'] }),
  },
]
