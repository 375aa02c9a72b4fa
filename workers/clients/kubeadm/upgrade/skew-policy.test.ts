import { expect, it } from 'vitest'
import { skewErrors } from './skew-policy.ts'

const allowed = { target: 'v1.36.2', cluster: 'v1.35.2', kubeadm: 'v1.36.2', kubelets: ['v1.33.0', 'v1.35.2'] }

it('allows the next minor release with kubelets three releases behind', () => {
  expect(skewErrors(allowed)).toEqual({ mandatory: [], skippable: [] })
})

it.each([
  [{ cluster: 'v1.34.6' }, 'mandatory', 'too high; kubeadm can upgrade only 1 minor version at a time'],
  [{ kubeadm: 'v1.35.5' }, 'mandatory', 'higher than the kubeadm minor release (36 > 35)'],
  [{ kubeadm: 'v1.36.1' }, 'skippable', 'is higher than the kubeadm version "v1.36.1"'],
  [{ target: 'v1.35.5' }, 'skippable', 'can only be used to upgrade to Kubernetes version 1.36'],
  [{ kubelets: ['v1.32.1'] }, 'skippable', 'too old that have these versions [v1.32.1]'],
] as const)('rejects %o', (change, level, message) => {
  expect(skewErrors({ ...allowed, ...change })).toEqual({
    mandatory: [],
    skippable: [],
    [level]: [expect.stringContaining(message)],
  })
})
