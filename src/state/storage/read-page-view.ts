import { type Exercise, maxTaskLength } from '../exercise.ts'
import { isPanelName } from '../panel-names.ts'
import { isGrouping } from '../workspace.ts'
import type { CameraView, PageView } from './page-view.ts'

const longest = { name: 120, text: 1_000_000, key: 300, path: 4096 }
const maxTabs = 200

/** Parses an untrusted value, and keeps only valid view fields. */
export function readPageView(value: unknown): PageView {
  if (typeof value !== 'object' || value === null) return {}
  const { camera, grouping, tabs, file, right, bottom, marker, atMs, view } = value as Readonly<Record<string, unknown>>
  const place = readCamera(camera)
  const { exercise: task, missing } = value as Readonly<Record<string, unknown>>
  const exercise = readExercise(task)
  const { name, text } = (typeof file === 'object' && file !== null ? file : {}) as Readonly<Record<string, unknown>>
  const { names, active } = (tabs ?? {}) as Readonly<Record<string, unknown>>
  return {
    ...(Array.isArray(names) &&
      isText(active, longest.path) && {
        tabs: { names: names.filter((one) => isText(one, longest.path)).slice(0, maxTabs), active },
      }),
    ...(place && { camera: place }),
    ...(exercise && { exercise }),
    ...(Array.isArray(missing) && { missing: missing.filter((one) => isText(one, longest.key)) }),
    ...(isGrouping(grouping) && { grouping }),
    ...(isText(name, longest.name) && isText(text, longest.text) && { file: { name, text } }),
    ...(isText(view, 600) && { view }),
    ...(isPanelName(right) && { right }),
    ...(isPanelName(bottom) && { bottom }),
    ...(isText(marker, longest.key) && { marker }),
    ...(typeof atMs === 'number' && atMs >= 0 && Number.isFinite(atMs) && { atMs }),
  }
}

function readExercise(value: unknown): Exercise | undefined {
  const { task, hidesProblems } = (value ?? {}) as Readonly<Record<string, unknown>>
  if (typeof task !== 'string') return undefined
  return { task: task.slice(0, maxTaskLength), hidesProblems: hidesProblems === true }
}

function readCamera(value: unknown): CameraView | undefined {
  const { x, y, zoom } = (typeof value === 'object' && value !== null ? value : {}) as Readonly<Record<string, unknown>>
  const isPlace = (one: unknown): one is number => typeof one === 'number' && Math.abs(one) < 1e7
  return isPlace(x) && isPlace(y) && typeof zoom === 'number' && zoom >= 0.01 && zoom <= 10 ? { x, y, zoom } : undefined
}

function isText(value: unknown, most: number): value is string {
  return typeof value === 'string' && value.length <= most
}
