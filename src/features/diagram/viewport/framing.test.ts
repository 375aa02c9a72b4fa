import { expect, it } from 'vitest'
import type { Selectable } from '../layout/scene.ts'
import { including } from './framing.ts'

const at = (key: string, y: number) => ({ key, box: { x: 10, y, width: 80, height: 20 } }) as Selectable

it.each([
  ['component:control-plane/etcd', 'object:pod', -126],
  ['component:laptop/kubectl', 'object:pod', -126],
  ['component:laptop/kubectl', 'component:control-plane/kube-apiserver', 1],
])('if %s and %s do not both fit, the view moves by %d px', (upper, lower, y) => {
  const items = [at(upper, 5), at(lower, 500)]
  const view = including(items, [upper, lower], { x: 0, y: 0, zoom: 1 }, { width: 390, height: 400 })
  expect(view.y).toBe(y)
})
