// The API server's internal form of a pod spec and a pod template. Like pkg/apis/core/types.go.
import { internalObject, sorted } from '../../internal-json.ts'
import type { PodSpec, PodTemplateSpec } from '../types.ts'

type Plain = Readonly<Record<string, unknown>>

export function internalPodSpec(spec: PodSpec): Plain {
  return internalObject('core.v1.PodSpec', spec)
}

export function internalPodTemplate(template: PodTemplateSpec): Plain {
  const metadata = Object.entries(template.metadata ?? {}).map(([name, value]) => [name, sorted(value)])
  return { ...(Object.fromEntries(metadata) as Plain), Spec: internalPodSpec(template.spec) }
}
