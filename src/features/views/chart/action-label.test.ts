import { expect, it } from 'vitest'
import { actionLabel } from './action-label.ts'

it.each([
  ['kubectl rollout restart deployment/shop', 'rollout restart'],
  ['k -n shop apply -f shop.yaml', 'apply'],
  ['ssh worker-1 poweroff', 'ssh worker-1'],
  ['kubectl delete $(kubectl get pods -o name | head -1)', 'delete'],
  ['kubectl delete "$(kubectl get pods -o name | head -1)"', 'delete'],
  ['IP=$(kubectl get pod shop -o jsonpath={..podIP})', 'IP'],
])('labels `%s` as "%s"', (command, label) => {
  expect(actionLabel(command)).toBe(label)
})
