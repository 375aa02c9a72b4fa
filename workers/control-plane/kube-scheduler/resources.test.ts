import { describe, expect, it } from 'vitest'
import type { Pod } from '../../apis/core/types.ts'
import { takenByPod, wasResized } from './resources.ts'

/** A container whose CPU request is being resized. */
function pod(wanted: string, given: string, reason?: string): Pod {
  const container = (cpu: string) => ({ name: 'c', resources: { requests: { cpu } } })
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'web', generation: 2 },
    spec: { containers: [container(wanted)] },
    status: {
      conditions: reason ? [{ type: 'PodResizePending', status: 'True', reason }] : [],
      containerStatuses: [{ ...container(given), allocatedResources: { cpu: given } }],
    },
  } as object as Pod
}

const milliCpu = (one: Pod) => takenByPod(one).requests.milliCpu

describe('what a pod takes of its node while it is resized', () => {
  it('is the more of what it has and is to have', () => {
    expect(milliCpu(pod('1', '2'))).toBe(2000)
    expect(milliCpu(pod('3', '2', 'Deferred'))).toBe(3000)
  })

  it('is what it has, if its node can never give it what it wants', () => {
    expect(milliCpu(pod('300', '2', 'Infeasible'))).toBe(2000)
  })

  it('changes as the kubelet says what it did', () => {
    expect(wasResized(pod('1', '2'), pod('1', '1'))).toBe(true)
    expect(wasResized(pod('1', '1'), pod('1', '1'))).toBe(false)
  })
})
