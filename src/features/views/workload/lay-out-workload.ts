// A tree. In a low pane, the owner moves beside its ReplicaSets, and in a narrow one, the Service moves below the pods.
//
//   autoscaler → owner      budget
//            ↙         ↘       │
//        ReplicaSet  ReplicaSet│
//   Service   ↓   ↓      ↓     │
//      ↓     pod pod    pod  ←─┘
//   ─→ ◇ ─────┴───┴──────┘
import { bottomOf, type Layout, type Size } from '#common/drawing/scene/layout.ts'
import { workloadText } from '#src/i18n/explain/views/workload.ts'
import type { SceneContext } from '../kit/scene-picture.ts'
import { layOutEntry } from './lay-out-entry.ts'
import { layOutOwners, type OwnerRows, ownersHeight } from './lay-out-owners.ts'
import { layOutPods } from './lay-out-pods.ts'
import { claimsHeight } from './place-column.ts'
import { podColumns } from './pod-columns.ts'
import type { WorkloadScene } from './workload-scene.ts'

const margin = 6
/** Heights, from the largest picture to the smallest. Pods also take what is left over. */
const densities = [
  { owner: 62, child: 62, gap: 34, pod: 80, hull: 42, entry: 44 },
  { owner: 62, child: 40, gap: 30, pod: 74, hull: 42, entry: 40 },
  { owner: 40, child: 40, gap: 24, pod: 62, hull: 42, entry: 38 },
  { owner: 40, child: 24, gap: 20, pod: 58, hull: 26, entry: 34 },
  { owner: 24, child: 24, gap: 18, pod: 58, hull: 26, entry: 32 },
  { owner: 24, child: 24, gap: 18, pod: 42, hull: 24, entry: 30 },
  { owner: 22, child: 22, gap: 16, pod: 24, hull: 24, entry: 28 },
] as const

export function layOutWorkload(scene: WorkloadScene, context: SceneContext, pane: Size): Layout {
  const { service, people, autoscaler, budget, quota, children } = scene
  const { verbs } = context.text(workloadText)
  const width = Math.floor(Math.min(pane.width, 1000))
  const isWide = width >= (pane.height >= 340 ? 740 : 600)
  const hasEntry = Boolean(service ?? people)
  const left = margin + (isWide && hasEntry ? 176 : 0) + (budget ? 4 : 0)
  const across = { x: left, width: width - margin - left - (budget ? 18 : 0) }
  const pods = podColumns(scene, across.width)
  const isGrouped = pods.columns.some(({ members }) => members.length > 1)
  const hasClaims = pods.columns.some(({ claims }) => claims.length > 0)
  const hasHullNotes = pods.hulls.some(({ facts, state }) => facts?.length || (state && !isWide))
  const objectCount = 1 + children.size + Number(Boolean(autoscaler)) + Number(Boolean(budget ?? quota))
  const mayFlatten =
    scene.configMaps.size === 0 && children.size > 0 && objectCount * (children.size > 1 ? 210 : 165) <= width
  const forms = densities.flatMap((density, at) =>
    (mayFlatten && at >= (isWide ? 2 : 4) ? [false, true] : [false]).map((isFlat) => {
      // An autoscaler, a budget, a quota and a cost are drawn for their numbers, and a narrow owner needs a second row for its own.
      const owner =
        autoscaler || budget || quota || scene.hasCost
          ? Math.max(40, density.owner)
          : density.owner + (at === 0 && !isWide && scene.owner.facts?.[1] ? 16 : 0)
      const isStacked = !isWide && !isFlat && Boolean(autoscaler) && (at < 2 || Boolean(budget ?? quota))
      const child = Math.max(density.child, scene.configMaps.size > 0 ? 40 : 0)
      const rows: OwnerRows = {
        ...density,
        child,
        gap: Math.max(density.gap, budget ? 24 : 0),
        owner,
        isFlat,
        isStacked,
      }
      const below = pods.hulls.length > 0 ? (hasHullNotes ? 42 : density.hull) : hasClaims ? claimsHeight : 0
      const entry = hasEntry ? density.entry - (below > 0 ? 8 : 0) + (isWide ? 0 : at < 4 ? 32 : 20) : 0
      const top = margin + ownersHeight(scene, rows)
      const least = isGrouped ? Math.max(46, density.pod * (scene.members.length > 100 ? 2 : 1.4)) : density.pod
      return { rows, below, entry, top, least, spare: pane.height - top - least - below - entry - margin }
    }),
  )
  const { rows, below, entry, top, least, spare } = forms.reduce((best, form) =>
    best.spare < 0 && form.spare > best.spare ? form : best,
  )
  const row = layOutPods(pods, { ...across, y: top, height: Math.floor(least + Math.max(0, spare)) }, below, context)
  const whole = { x: margin, y: margin, width: width - 2 * margin, height: top - margin }
  const owners = layOutOwners(scene, row.columns, whole, across.x + across.width / 2, rows, verbs)
  const strip = { ...whole, y: top + row.height + below, height: entry }
  const beside = isWide ? { x: Math.min(width / 2, ...row.elements.map(({ box }) => box.x)), y: top } : undefined
  const traffic = layOutEntry(scene, row.columns, strip, beside, verbs)
  return {
    width,
    height: bottomOf(strip) + margin,
    elements: [...owners.elements, ...row.elements, ...traffic.elements],
    lines: [...owners.lines, ...traffic.lines],
  }
}
