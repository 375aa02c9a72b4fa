import type { KnownImage } from '../known-image.ts'

export const metadata: readonly KnownImage[] = [
  // Source: github.com/nginx/docker-nginx
  {
    repository: 'docker.io/library/nginx',
    megabytes: 71.9,
    smaller: { alpine: 20.4 },
    layers: 7,
    entrypoint: ['/docker-entrypoint.sh'],
    cmd: ['nginx', '-g', 'daemon off;'],
    versionVariable: 'NGINX_VERSION',
    ports: ['80/tcp'],
  },
  // Source: github.com/nginx/docker-nginx-unprivileged
  {
    repository: 'docker.io/nginxinc/nginx-unprivileged',
    megabytes: 72.3,
    smaller: { alpine: 21.2 },
    layers: 8,
    entrypoint: ['/docker-entrypoint.sh'],
    cmd: ['nginx', '-g', 'daemon off;'],
    versionVariable: 'NGINX_VERSION',
    ports: ['8080/tcp'],
    user: '101',
    tagsOf: 'nginx',
  },
  // Source: github.com/kubernetes/examples, _archived/https-nginx
  {
    // Unlike the real image, there is no wrapper script that reloads nginx's configuration.
    repository: 'docker.io/bprashanth/nginxhttps',
    megabytes: 71.2,
    layers: 6,
    cmd: ['nginx', '-g', 'daemon off;'],
    ports: ['80/tcp', '443/tcp'],
  },
  // Source: github.com/kubernetes/kubernetes, test/images/nginx, which builds on nginx:1.14-alpine
  {
    repository: 'registry.k8s.io/e2e-test-images/nginx',
    megabytes: 7,
    layers: 3,
    cmd: ['nginx', '-g', 'daemon off;'],
    ports: ['80/tcp'],
  },
]
