import { expect, it } from 'vitest'
import { parseImageReference } from '../../apimachinery/image-reference.ts'
import { clusterImages } from './cluster-images.ts'
import { findPublicImage } from './public-images.ts'
import { hasTag, versionOf } from './tags.ts'

function exists(name: string): boolean {
  const { repository = '', tag = '' } = parseImageReference(name) ?? {}
  const image = clusterImages.find((one) => one.repository === repository) ?? findPublicImage(repository)
  return image !== undefined && hasTag(image, tag)
}

it.each(
  `a/b:nonroot a/b:no-cache a/b:notes a/b:not-ready
  nginx:1.25-alpine3.18-slim nginx:1.31 redis:8.10.1-alpine postgres:15-alpine python:3.12-slim-bullseye node:lts-alpine
  debian:bookworm-20240110 rabbitmq:3-management example/app:dev example/app:sha-4f2a9c1 quay.io/a/b:2024.1
  registry.k8s.io/metrics-server/metrics-server:v0.9.0`.split(/\s+/),
)('%s exists', (name) => expect(exists(name)).toBe(true))

it.each(
  `a/b:not-a-version a/b:notreal a/b:does_not_exist a/b:no-tag
  ngnix nginx:1.91 nginx:1.161 nginx:2.0 nginx:alpin nginx:sometag example/app:does-not-exist example/app:v999
  registry.k8s.io/kube-schedulr:v1.36.2 registry.k8s.io/kube-scheduler:v1.40.0 gcr.io/google-samples/kubernetes-bootcamp:v10`.split(
    /\s+/,
  ),
)('%s does not exist', (name) => expect(exists(name)).toBe(false))

it.each([
  ['nginx', 'latest', '1.29.3'],
  ['nginx', '1.16.1', '1.16.1'],
  ['nginx', 'stable-alpine', '1.28.0'],
  ['nginx', '1.24', '1.24.0'],
  ['mysql', '8', '8.4.7'],
  ['postgres', '16-alpine', '16.11'],
  ['ubuntu', 'jammy', '22.04'],
])('%s:%s has version %s', (name, tag, version) => {
  const image = findPublicImage(`docker.io/library/${name}`)
  expect(image && versionOf(image, tag)).toBe(version)
})
