import { expect, it } from 'vitest'
import { retirementOf } from './retired-software.ts'

it.each([
  ['bitnami/redis:7.2.4', 'Bitnami'],
  ['registry-1.docker.io/bitnami/kubectl:1.30', 'Bitnami'],
  ['https://charts.bitnami.com/bitnami/nginx-21.0.0.tgz', 'Bitnami'],
  ['registry.k8s.io/ingress-nginx/controller:v1.15.1', 'ingress-nginx'],
  ['bitnami/redis', undefined],
  ['docker.io/bitnami/redis:latest', undefined],
  ['bitnamilegacy/redis:7.2.4', undefined],
  ['mirror.example.com/bitnami/redis:7.2.4', undefined],
  ['bitnami/sealed-secrets-controller:0.32.2', undefined],
  ['nginx/nginx-ingress:5.2.0', undefined],
])('%s is part of the retired %s', (reference, name) => {
  expect(retirementOf(reference)?.name).toBe(name)
})
