import type { KnownImage } from '../known-image.ts'

export const metadata: readonly KnownImage[] = [
  // Source: github.com/traefik/whoami
  { repository: 'docker.io/traefik/whoami', megabytes: 2.9, layers: 3, entrypoint: ['/whoami'], ports: ['80/tcp'] },
  // Source: github.com/hashicorp/http-echo at v1.0.0
  {
    repository: 'docker.io/hashicorp/http-echo',
    megabytes: 4.9,
    layers: 4,
    entrypoint: ['/http-echo'],
    ports: ['5678/tcp'],
    user: '65532:65532',
    forVersion: () => ({ env: ['ECHO_TEXT=hello-world'] }),
  },
  // No known source. minikube's guides need it. The entrypoint and port are those of github.com/jmalloc/echo-server.
  {
    repository: 'docker.io/kicbase/echo-server',
    megabytes: 2.4,
    layers: 1,
    entrypoint: ['/bin/echo-server'],
    ports: ['8080/tcp'],
  },
  // Source: github.com/kubernetes/kubernetes, test/images/echoserver at ab6399db, for the script. That later build makes it the entrypoint.
  {
    repository: 'registry.k8s.io/echoserver',
    megabytes: 45.9,
    layers: 6,
    cmd: ['/usr/local/bin/run.sh'],
    ports: ['8080/tcp'],
  },
  // Source: github.com/kubernetes/kubernetes, docs/user-guide/horizontal-pod-autoscaling/image at 1f6eb705, which builds on php:5-apache
  {
    repository: 'registry.k8s.io/hpa-example',
    megabytes: 180.3,
    layers: 11,
    cmd: ['apache2-foreground'],
    ports: ['80/tcp'],
  },
  // No known source. The command is that of github.com/spowelljr/kubernetes-bootcamp. Kubernetes Basics needs `v10` to be absent.
  {
    repository: 'gcr.io/google-samples/kubernetes-bootcamp',
    megabytes: 83.1,
    layers: 9,
    cmd: ['node', 'server.js'],
    versions: ['1', '1'],
  },
  // No known source. Kubernetes Basics takes `v2` from here.
  {
    repository: 'docker.io/jocatalin/kubernetes-bootcamp',
    megabytes: 83.1,
    layers: 9,
    cmd: ['node', 'server.js'],
    versions: ['1', '2'],
  },
  // No known source. It is the backend of hello-frontend.
  {
    repository: 'gcr.io/google-samples/hello-go-gke',
    megabytes: 5.8,
    layers: 3,
    cmd: ['/usr/local/bin/hello'],
    ports: ['80/tcp'],
  },
  // Source: github.com/kubernetes/website, content/en/examples/service/access, which builds on nginx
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
