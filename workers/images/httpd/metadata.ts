import type { KnownImage } from '../known-image.ts'

export const metadata: readonly KnownImage[] = [
  // Source: github.com/docker-library/httpd
  {
    repository: 'docker.io/library/httpd',
    versionVariable: 'HTTPD_VERSION',
    megabytes: 58.1,
    smaller: { alpine: 24.2 },
    layers: 6,
    workingDir: '/usr/local/apache2',
    cmd: ['httpd-foreground'],
    ports: ['80/tcp'],
  },
  // Source: github.com/kubernetes/kubernetes, test/images/httpd, which builds on httpd:2.4-alpine
  {
    repository: 'registry.k8s.io/e2e-test-images/httpd',
    megabytes: 41.9,
    layers: 3,
    cmd: ['httpd-foreground'],
    ports: ['80/tcp'],
    forVersion: () => ({ workingDir: '/usr/local/apache2' }),
  },
]
