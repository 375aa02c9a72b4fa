import { expect, it } from 'vitest'
import { folderCommand } from './folder-command.ts'

const of = (kind: string): string => `apiVersion: v1\nkind: ${kind}\n`

it.each([
  [{ 'a.yaml': of('Pod'), 'db/b.yml': of('Pod'), 'README.md': '' }, "kubectl apply -R -f ~/'my app'"],
  [{ 'a.yaml': of('Pod'), 'package.json': '{}' }, "kubectl apply -f ~/'my app/a.yaml'"],
  [{ 'a.yaml': of('Pod'), 'z.yaml': of('Namespace') }, "kubectl apply -f ~/'my app/z.yaml' -f ~/'my app/a.yaml'"],
  [{ 'a.yaml': of('Pod'), 'kustomization.yaml': '' }, "kubectl apply -k ~/'my app'"],
  [{ 'Chart.yaml': '', 'templates/a.yaml': of('Pod') }, "helm upgrade --install my-app ~/'my app'"],
  [{ 'chart/Chart.yaml': '', 'chart/templates/a.yaml': of('Pod') }, undefined],
  [{ 'a,b.yaml': of('Pod'), 'package.json': '{}' }, `kubectl apply -f \\"$HOME/'my app/a,b.yaml"'`],
  [{ 'compose.yaml': 'services: {}' }, undefined],
])('a folder with %j is installed by %s', async (files, line) => {
  expect(
    await folderCommand(
      'my app',
      Object.entries(files).map(([path, text]) => [path, new Blob([text])]),
    ),
  ).toBe(line)
})
