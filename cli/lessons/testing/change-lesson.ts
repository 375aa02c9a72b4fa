// Changes a lesson as a later release might. Its scripts run only in the simulation.
import { strFromU8, strToU8 } from 'fflate'
import type { LessonFiles } from '#common/lesson/lesson-files.ts'

export function withTexts(files: LessonFiles, texts: Readonly<Record<string, string>>): LessonFiles {
  return new Map([...files, ...Object.entries(texts).map(([path, text]) => [path, strToU8(text)] as const)])
}

/** Inserts a first step, and puts the others in `order`, which may leave some out. */
export function withNewSteps(files: LessonFiles, order: readonly number[]): LessonFiles {
  const index = JSON.parse(strFromU8(files.get('index.json') ?? new Uint8Array()))
  const step = { title: 'Warm up', text: 'new.md', verify: 'new.sh' }
  index.details.steps = [step, ...order.map((at) => index.details.steps[at])]
  index.wheelhouse.steps = [
    { solution: 'kubectl create configmap warm' },
    ...order.map((at) => index.wheelhouse.steps[at]),
  ]
  return withTexts(files, {
    'index.json': JSON.stringify(index),
    'new.md': 'Create the ConfigMap `warm`.',
    'new.sh': "kubectl get configmap warm\ncheck 'warm exists'",
  })
}
