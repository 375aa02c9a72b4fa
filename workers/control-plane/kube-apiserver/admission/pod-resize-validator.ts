// Rejects a resize that the pod's node could never satisfy. Like plugin/pkg/admission/podresize.
import { formatQuantity, integerValue, milliValue } from '#workers/apimachinery/quantity.ts'
import { forbiddenStatus } from '#workers/apimachinery/status-error.ts'
import { usageOf } from '#workers/apis/core/resource-quota/usage.ts'
import type { Node, Pod } from '#workers/apis/core/types.ts'
import { reject } from '../status-error.ts'
import type { AdmissionPlugin } from './admission.ts'

const resizable = [
  ['cpu', milliValue],
  ['memory', integerValue],
] as const

export const plugin: Omit<AdmissionPlugin, 'name'> = {
  validate: ({ kind, name, object }, lookup) => {
    const pod = object as Pod
    const node = lookup.get('nodes', '', '', pod.spec.nodeName ?? '') as Node | undefined
    const allocatable = node?.status?.allocatable
    if (!allocatable) return
    const usage = usageOf(kind, pod, lookup.host.clock.unixMs())
    const shortages = resizable.flatMap(([resource, amountOf]) => {
      const request = usage.get(`requests.${resource}`)
      const [requested, available] = [amountOf(request && formatQuantity(request)), amountOf(allocatable[resource])]
      return requested > available ? [`${resource}, requested: ${requested}, allocatable: ${available}`] : []
    })
    if (shortages.length > 0)
      reject(forbiddenStatus(kind, name, `node didn't have enough allocatable resources: ${shortages.join('; ')}`))
  },
}
