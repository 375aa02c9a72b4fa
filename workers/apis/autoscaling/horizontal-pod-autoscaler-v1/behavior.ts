// The scaling behavior, which earlier API versions store in an annotation with Go's internal field names.
import { isObject } from '#workers/apimachinery/json-value.ts'
import type { HorizontalPodAutoscalerBehavior, HPAScalingRules } from '../v2-types.ts'

export function behaviorText({ scaleUp, scaleDown }: HorizontalPodAutoscalerBehavior): string {
  return JSON.stringify({ ScaleUp: goRules(scaleUp), ScaleDown: goRules(scaleDown) })
}

function goRules(rules: HPAScalingRules | undefined) {
  if (rules === undefined) return null
  const { stabilizationWindowSeconds, selectPolicy, policies, tolerance } = rules
  return {
    StabilizationWindowSeconds: stabilizationWindowSeconds ?? null,
    SelectPolicy: selectPolicy ?? null,
    Policies:
      policies?.map(({ type, value, periodSeconds }) => ({ Type: type, Value: value, PeriodSeconds: periodSeconds })) ??
      null,
    Tolerance: tolerance ?? null,
  }
}

/** Undefined if the annotation is absent or invalid. */
export function behaviorFrom(text: string | undefined): HorizontalPodAutoscalerBehavior | undefined {
  if (text === undefined) return undefined
  try {
    // Null fields count as absent, and Go matches field names case-insensitively.
    const value: unknown = JSON.parse(text, (_, part: unknown) => (isObject(part) ? withSmallNames(part) : part))
    return isObject(value) && Object.keys(value).length > 0 ? value : undefined
  } catch {
    return undefined
  }
}

function withSmallNames(part: Readonly<Record<string, unknown>>): Readonly<Record<string, unknown>> {
  const present = Object.entries(part).filter(([, value]) => value !== null)
  return Object.fromEntries(present.map(([name, value]) => [name.charAt(0).toLowerCase() + name.slice(1), value]))
}
