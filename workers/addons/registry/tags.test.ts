import { expect, it } from 'vitest'
import { parseImageReference } from '../../apimachinery/image-reference.ts'
import type { ImageConfig } from '../../protocols/containerd.ts'
import { knownVersionLabel, versionLabel } from '../../protocols/registry.ts'
import { describeTag, type RegistryImage } from './catalogue.ts'
import { clusterImages } from './cluster-images.ts'
import { findTaggedImage } from './public-images.ts'

function configOf(name: string): ImageConfig | undefined {
  const {
    repository = '',
    tag = '',
    digest = '',
  } = parseImageReference(name.replace('@', `@sha256:${'a'.repeat(64)}`)) ?? {}
  const image =
    clusterImages.find((one) => one.repository === repository) ?? findTaggedImage(repository, digest || tag, tag)
  const found = image && describeTag(image, digest || tag)
  return typeof found === 'object' ? found.config : undefined
}

const exists = (name: string): boolean => configOf(name) !== undefined

it.each(
  `a/b:nonroot a/b:no-cache a/b:notes a/b:not-ready
  mongo:3.6.5-jessie ubuntu:bionic ubuntu:resolute python:slim-buster mysql:26 postgres:19beta3 redis:32bit clickhouse
  nginx:1.27.5 mysql:5.7.44 postgres:17.14 postgres:20-forky redis:9.2-alpine3.30 nginxinc/nginx-unprivileged:1.27-alpine3.20 nginx:anything@
  nginx:1.25-alpine3.18-slim nginx:1.31 redis:8.10.1-alpine postgres:15-alpine python:3.12-slim-bullseye node:lts-alpine
  debian:bookworm-20240110 rabbitmq:3-management example/app:dev example/app:sha-4f2a9c1 quay.io/a/b:2024.1
  registry.k8s.io/metrics-server/metrics-server:v0.9.0`.split(/\s+/),
)('%s exists', (name) => expect(exists(name)).toBe(true))

it.each(
  `a/b:not-a-version a/b:notreal a/b:does_not_exist a/b:no-tag
  ubuntu:bionik ubuntu:bookworm postgres:16-slim postgres:61 mysql:7 python:3.12-silm nginx:128 nginx:1.27- redis:constructor
  nginx:1.27.77 nginx:1.14.3-alpine mysql:5.8 mysql:5.7.45 redis:5.1 postgres:11.30 python:2.7.19
  ngnix nginx:1.91 nginx:1.161 nginx:2.0 nginx:alpin nginx:sometag example/app:does-not-exist example/app:v999
  registry.k8s.io/kube-schedulr:v1.36.2 registry.k8s.io/kube-scheduler:v1.40.0 gcr.io/google-samples/kubernetes-bootcamp:v10`.split(
    /\s+/,
  ),
)('%s does not exist', (name) => expect(exists(name)).toBe(false))

// The versions are those of docker-library/official-images. A final @ stands for a digest.
it.each([
  ['nginx:1.16.1', '1.16.1', '1.16.1'],
  ['nginx:1.24', '1.24.0', '1.24.0'],
  ['ubuntu:bionic', '18.04', '18.04'],
  ['postgres', '18.6', '18.6'],
  ['postgres:bullseye', '17.5', '17.5'],
  ['redis:7-alpine', '7.4.11', '7.4.11'],
  ['postgres:20', '20.0', '20.0'],
  ['postgres:18.6@', '18.6', '18.6'],
  ['redis:7@', '7.4.11', '7'],
  ['postgres:latest@', '18.6', ''],
  ['postgres@', '18.6', ''],
  ['postgres:forky', '18.6', ''],
])('%s reports version %s, of which "%s" is known', (name, version, known) =>
  expect(configOf(name)?.Labels).toEqual({ [versionLabel]: version, [knownVersionLabel]: known }),
)

it.each([
  ['curlimages/curl', { User: 'curl_user' }],
  ['memcached:alpine', { User: 'memcache' }],
  ['hashicorp/http-echo', { Env: expect.arrayContaining(['ECHO_TEXT=hello-world']) }],
  ['polinux/stress', { Cmd: ['/usr/local/bin/stress'] }],
  ['registry.k8s.io/build-image/debian-base', { Cmd: ['/bin/sh'] }],
  ['registry.k8s.io/e2e-test-images/httpd', { WorkingDir: '/usr/local/apache2' }],
  ['registry.k8s.io/e2e-test-images/jessie-dnsutils', { Entrypoint: [], Cmd: ['bash'] }],
  ['registry:2', { Cmd: ['/etc/docker/registry/config.yml'] }],
  ['registry:3', { Cmd: ['/etc/distribution/config.yml'] }],
])('%s has the configuration of its Dockerfile', (name, config) => expect(configOf(name)).toMatchObject(config))

it('gives a later release of Kubernetes its own digests, and the layer sizes of 1.36', () => {
  const image = { repository: 'registry.k8s.io/kube-proxy', megabytes: 36.9, layers: 5 }
  const [old, later] = ['v1.36.2', 'v1.38.2'].map((tag) => (describeTag(image, tag) as RegistryImage).layers)
  expect(later?.map(({ size }) => size)).toEqual(old?.map(({ size }) => size))
  expect(later?.[0]?.digest).not.toBe(old?.[0]?.digest)
})
