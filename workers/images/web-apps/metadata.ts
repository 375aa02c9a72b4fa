import type { KnownImage } from '../known-image.ts'

export const metadata: readonly KnownImage[] = [
  // Source: github.com/traefik/whoami
  { repository: 'docker.io/traefik/whoami', megabytes: 2.9, layers: 3, entrypoint: ['/whoami'], ports: ['80/tcp'] },
  // Source: github.com/hashicorp/http-echo
  {
    repository: 'docker.io/hashicorp/http-echo',
    megabytes: 4.9,
    layers: 4,
    entrypoint: ['/http-echo'],
    ports: ['5678/tcp'],
    user: '65532:65532',
  },
  {
    repository: 'docker.io/kicbase/echo-server',
    megabytes: 2.4,
    layers: 1,
    entrypoint: ['/bin/echo-server'],
    ports: ['8080/tcp'],
  },
  {
    repository: 'registry.k8s.io/echoserver',
    megabytes: 45.9,
    layers: 6,
    cmd: ['/usr/local/bin/run.sh'],
    ports: ['8080/tcp'],
  },
  {
    repository: 'registry.k8s.io/hpa-example',
    megabytes: 180.3,
    layers: 11,
    cmd: ['apache2-foreground'],
    ports: ['80/tcp'],
  },
  {
    repository: 'gcr.io/google-samples/kubernetes-bootcamp',
    megabytes: 83.1,
    layers: 9,
    cmd: ['node', 'server.js'],
    versions: ['1', '1'],
  },
  {
    repository: 'docker.io/jocatalin/kubernetes-bootcamp',
    megabytes: 83.1,
    layers: 9,
    cmd: ['node', 'server.js'],
    versions: ['1', '2'],
  },
  {
    repository: 'gcr.io/google-samples/hello-go-gke',
    megabytes: 5.8,
    layers: 3,
    cmd: ['/usr/local/bin/hello'],
    ports: ['80/tcp'],
  },
  {
    repository: 'gcr.io/google-samples/hello-frontend',
    megabytes: 44.8,
    layers: 5,
    cmd: ['nginx', '-g', 'daemon off;'],
    ports: ['80/tcp'],
  },
  // Source: github.com/GoogleCloudPlatform/kubernetes-engine-samples, quickstarts/hello-app. Its newer builds run as nonroot.
  {
    repository: 'gcr.io/google-samples/hello-app',
    megabytes: 4.5,
    layers: 3,
    cmd: ['./hello-app'],
    ports: ['8080/tcp'],
  },
  // Source: github.com/GoogleCloudPlatform/kubernetes-engine-samples, quickstarts/hello-app. Its newer builds run as nonroot.
  {
    repository: 'us-docker.pkg.dev/google-samples/containers/gke/hello-app',
    megabytes: 4.5,
    layers: 3,
    cmd: ['./hello-app'],
    ports: ['8080/tcp'],
  },
]
