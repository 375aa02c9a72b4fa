import { expect, it } from 'vitest'
import type { Selectable } from '../layout/scene.ts'
import { including } from './framing.ts'

const at = (key: string, y: number) => ({ key, box: { x: 10, y, width: 80, height: 20 } }) as Selectable

it.each([
  ['component:control-plane/etcd', -126],
  ['component:laptop/kubectl', 1],
])('if %s and a pod do not both fit, the view moves by %d px', (component, y) => {
  const items = [at(component, 5), at('object:pod', 500)]
  const view = including(items, [component, 'object:pod'], { x: 0, y: 0, zoom: 1 }, { width: 390, height: 400 })
  expect(view.y).toBe(y)
})
