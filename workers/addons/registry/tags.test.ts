import { expect, it } from 'vitest'
import { parseImageReference } from '../../apimachinery/image-reference.ts'
import { clusterImages } from './cluster-images.ts'
import { findPublicImage } from './public-images.ts'
import { hasTag } from './tags.ts'

function exists(name: string): boolean {
  const { repository = '', tag = '' } = parseImageReference(name) ?? {}
  const image = clusterImages.find((one) => one.repository === repository) ?? findPublicImage(repository)
  return image !== undefined && hasTag(image, tag)
}

it.each(
  `nginx:1.25-alpine3.18-slim nginx:1.31 redis:8.10.1-alpine postgres:15-alpine python:3.12-slim-bullseye node:lts-alpine
  debian:bookworm-20240110 rabbitmq:3-management example/app:dev example/app:sha-4f2a9c1 quay.io/a/b:2024.1
  registry.k8s.io/metrics-server/metrics-server:v0.9.0`.split(/\s+/),
)('%s exists', (name) => expect(exists(name)).toBe(true))

it.each(
  `ngnix nginx:1.91 nginx:1.161 nginx:2.0 nginx:alpin nginx:sometag example/app:does-not-exist example/app:v999
  registry.k8s.io/kube-schedulr:v1.36.2 registry.k8s.io/kube-scheduler:v1.40.0 gcr.io/google-samples/kubernetes-bootcamp:v10`.split(
    /\s+/,
  ),
)('%s does not exist', (name) => expect(exists(name)).toBe(false))
