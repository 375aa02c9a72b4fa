// Limits how fast Events are written, with one token bucket for each key. Like plugin/pkg/admission/eventratelimit.
import { at, listAt, stringAt } from '#workers/apimachinery/json-value.ts'
import { plainErrorStatus } from '#workers/apimachinery/status-error.ts'
import { failConfig } from '#workers/component-base/run.ts'
import { checkType } from '../../options/config-file.ts'
import { reject } from '../../status-error.ts'
import type { Attributes } from '../admission.ts'
import { type OptionalPlugin, writes } from './optional-plugin.ts'

const keys: Readonly<Record<string, (attributes: Attributes) => string>> = {
  Server: () => '',
  Namespace: ({ namespace }) => namespace,
  User: ({ context }) => context.user.name,
  SourceAndObject: ({ object }) => JSON.stringify([at(object, 'source'), at(object, 'involvedObject')]),
}

export const eventRateLimit: OptionalPlugin = (config, { clock }) => {
  if (config) checkType(config, 'Configuration', /^eventratelimit\.admission\.k8s\.io\/v1alpha1$/, ['limits'])
  if (listAt(config, 'limits').length === 0) failConfig('limits: Invalid value: null: must not be empty')
  const limits = listAt(config, 'limits').map((limit, i) => {
    const type = stringAt(limit, 'type')
    const positive = (field: string, otherwise = 0): number => {
      const value = Number(at(limit, field) || otherwise)
      return value > 0 ? value : failConfig(`limits[${i}].${field}: Invalid value: ${value}: must be positive`)
    }
    const keyOf =
      (Object.hasOwn(keys, type) && keys[type]) || failConfig(`limits[${i}].type: Unsupported value: "${type}"`)
    const buckets = new Map<string, { readonly tokens: number; readonly atMs: number }>()
    return {
      type,
      keyOf,
      buckets,
      qps: positive('qps'),
      burst: positive('burst'),
      cacheSize: positive('cacheSize', 4096),
    }
  })
  return {
    validate(attributes) {
      if (!writes(attributes, 'events') || attributes.dryRun) return
      const atMs = clock.nowMs()
      const exceeded = limits.flatMap(({ type, keyOf, buckets, qps, burst, cacheSize }) => {
        const key = keyOf(attributes)
        const last = buckets.get(key) ?? { tokens: burst, atMs }
        const tokens = Math.min(burst, last.tokens + ((atMs - last.atMs) * qps) / 1000)
        // The map's order is that of use, so its first key is the least recently used.
        buckets.delete(key)
        buckets.set(key, { tokens: tokens < 1 ? tokens : tokens - 1, atMs })
        if (buckets.size > cacheSize) buckets.delete(buckets.keys().next().value ?? '')
        return tokens < 1 ? [`limit reached on type ${type} for key ${key}`] : []
      })
      if (exceeded.length > 0)
        reject({ ...plainErrorStatus(exceeded.join(', ')), reason: 'TooManyRequests', code: 429 })
    },
  }
}
