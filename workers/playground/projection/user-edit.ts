// What the user last did to an object. Most fields have no place in the picture, so the latest edit is spelled out beside it.
import { deepEqual } from '../../apimachinery/deep-equal.ts'
import { at, listAt } from '../../apimachinery/json-value.ts'
import type { KubeObject } from '../../apimachinery/object.ts'
import type { ObjectView } from '../../contract/views.ts'
import type { KnownObject } from '../known-object.ts'
import { brief } from './brief.ts'
import { factOf } from './fact-of.ts'
import { type Difference, differences, fieldName } from './field-differences.ts'

/** These are drawn anyway, or the API server sets them along with another field. */
const unnoted =
  /^(status|deletion|(replicas|image|paused|suspend|type|externalTrafficPolicy|allocateLoadBalancerNodePorts|ports\.nodePort|nodeName|rules\.http\.paths)$)/
const maxLines = 3

/** Leaves out a change that something else has overwritten since. */
export function viewEdit({ edit, object }: KnownObject): Pick<ObjectView, 'edit'> {
  // Helm's record of a release changes with every operation, and is not the user's edit.
  if (!edit || at(object, 'type') === 'helm.sh/release.v1') return {}
  const { atMs, before, after, deletedPods = [] } = edit
  const linesOf = (now: KubeObject): string[] =>
    [...differences(before ?? now, now, [])]
      .filter(({ path }) => !unnoted.test(fieldName(path)))
      .map((one) => lineOf(one, object.kind === 'Secret' && one.path[1] !== 'labels'))
  const current = new Set(linesOf(object))
  const lines = [...new Set(linesOf(after))].filter((line) => current.has(line))
  lines.push(...deletedPods.map((name) => `pod "${name}" deleted`))
  const kept = lines.length > maxLines ? [...lines.slice(0, maxLines - 1), lines.slice(maxLines - 1).join(', ')] : lines
  const changesFact = before && [after, object].every((now) => factOf(now, {}) !== factOf(before, {}))
  // The only value of a ConfigMap is also its fact, which is highlighted instead.
  const repeatsFact = changesFact && lines.join() === `~ ${factOf(object, {}).replace('=', ': ')}`
  return {
    edit: { atMs, lines: repeatsFact ? [] : kept.map((line) => brief(line)), ...(changesFact && { changesFact }) },
  }
}

function lineOf({ path, value, old }: Difference, isSecret: boolean): string {
  const name = fieldName(path.map((key) => key.replace(/.*\//, ''))).replace(
    /^(resources|data|strategy(?=\.rol))\.|^annotations\.(?=restartedAt)/,
    '',
  )
  const without = (all: unknown, others: unknown): unknown[] =>
    listAt(all).filter((item) => !listAt(others).some((other) => deepEqual(item, other)))
  const [added, removed] = [without(value, old), without(old, value)]
  if (added.length > 0) return `${removed.length > 0 ? '~' : '+'} ${name}: ${brief(added)}`
  if (removed.length > 0) return `− ${name}: ${brief(removed)}`
  if (value === undefined) return `− ${name}`
  const isValueShown = !isSecret && !(typeof value === 'string' && value.includes('\n'))
  // The time of day tells restarts apart, and fits on one line.
  const shown = name === 'restartedAt' ? brief(value).replace(/^[\d-]+T/, '') : brief(value)
  return `${old === undefined ? '+' : '~'} ${name}${isValueShown ? `: ${shown}` : ''}`
}
