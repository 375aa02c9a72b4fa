import { expect, it } from 'vitest'
import { readManifests } from '../../clients/kubectl/resource/manifest-reader.ts'
import { skipReason } from './classify-file.ts'

it.each([
  ['later.yaml', '# later\n---\n', 'no objects'],
  ['list.json', '{"apiVersion": "v1", "kind": "List", "items": []}', 'no objects'],
  ['values.yaml', 'kind: DaemonSet\nimage: nginx\nreplicas: 2', 'not a Kubernetes manifest'],
  ['docker-compose.yml', 'services: {web: {image: nginx}}', 'not a Kubernetes manifest'],
  ['.gitlab-ci.yml', 'test:\n  script: !reference [.setup, script]', 'not a Kubernetes manifest'],
  ['skaffold.yaml', 'apiVersion: skaffold/v4beta6\nkind: Config', 'not a Kubernetes manifest'],
  ['kind.yaml', 'apiVersion: kind.x-k8s.io/v1alpha4\nkind: Cluster', 'not a Kubernetes manifest'],
  ['playbook.yaml', '- hosts: all', 'not a Kubernetes manifest'],
])('skips %s', (file, text, reason) => {
  expect(skipReason(file, text, readManifests(text))).toBe(reason)
})

it.each([
  'apiVersion: apps/v1',
  'metadata: {name: a}\ndata: {}',
  'apiversion: v1\nKind: Pod\nname: a',
  'apiVersion: v1\nkind: Pod\n\tmetadata: {',
  '- apiVersion: v1\n  kind: Pod',
  'services: {}\n---\napiVersion: v1\nkind: Pod',
  'apiVersion: v1\nkind: List\nitem: []',
])('applies the broken manifest %j, whatever its name', (text) => {
  expect(skipReason('values.yaml', text, readManifests(text))).toBeUndefined()
})
