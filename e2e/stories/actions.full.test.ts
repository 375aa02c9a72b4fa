import { readFileSync } from 'node:fs'
import { beforeAll, expect, it } from 'vitest'
import { falseClaims } from './claims.ts'
import { type NarratedRun, narratedRun, sentencesOf } from './narrated-run.ts'

const actions = readFileSync('e2e/stories/actions.txt', 'utf8')
  .split(/^\$ /m)
  .slice(1)
  .map((block) => block.trim().split('\n  '))

let run: NarratedRun
beforeAll(async () => {
  run = await narratedRun(1)
}, 120_000)

it.each(actions)('explains %s', async (line, ...phrases) => {
  const { book } = run.narrator
  const seen = book.cues.at(-1)?.number ?? 0
  await run.act({ type: 'exec', line }, 1000 * Number(/# (\d+) s$/.exec(line)?.[1] ?? 25))
  const steps = book.cues.filter(({ number }) => number > seen).flatMap(({ story, index }) => story.steps[index] ?? [])
  const inOrder = phrases.map((phrase) => phrase.replaceAll('.', '\\.')).join('[^]*')
  expect(steps.map((step) => sentencesOf(step).en).join('\n')).toMatch(new RegExp(`${inOrder}.*$`))
  expect(steps.at(-1)?.isResult).toBe(true)
  expect(steps.flatMap((step) => falseClaims(step, run.projector, step.atMs))).toEqual([])
})

it('does not credit kubectl with what the API server writes by itself', async () => {
  const { narrator, act } = await narratedRun(1)
  await act(
    { type: 'exec', line: 'kubectl create service clusterip a --tcp=80; kubectl delete service kubernetes' },
    20_000,
  )
  const created = narrator.book.stories.flatMap(({ steps }) => steps).filter(({ key }) => key === 'create')
  expect(created.map(({ values }) => values['name'])).toEqual(['a'])
})

it('does not present a stand-in’s guess as a warning of the kubelet', async () => {
  const { narrator, act } = await narratedRun(1)
  await act(
    { type: 'exec', line: 'kubectl create deployment own --image=acme/own:1; kubectl expose deployment own --port=80' },
    20_000,
  )
  const keys = narrator.book.stories.flatMap(({ steps }) => steps.map(({ key }) => key))
  expect(keys).toContain('workload-ready')
  expect(keys).not.toContain('warning')
})

it('does not blame a corrected image for the error of the one before', async () => {
  const { narrator, act } = await narratedRun(1)
  await act({ type: 'exec', line: 'kubectl run web --image=nginx:2.3.5' }, 60_000)
  await act({ type: 'exec', line: 'kubectl set image pod web web=nginx' }, 20_000)
  expect(narrator.book.stories.at(-1)?.steps.map(({ key }) => key)).toEqual(['update', 'pull', 'start', 'ready'])
})

it('says that a ReplicaSet deletes the surplus pod that it has adopted', async () => {
  const { narrator, act } = await narratedRun(1)
  await act({ type: 'exec', line: 'kubectl create deployment web --image=nginx' }, 20_000)
  const hash = '$(kubectl get rs -o name | cut -d- -f2)'
  await act({ type: 'exec', line: `kubectl run extra --image=nginx -l app=web,pod-template-hash=${hash}` }, 20_000)
  expect(narrator.book.stories.at(-1)?.steps.find(({ key }) => key === 'delete-pod')?.values).toMatchObject({
    name: 'extra',
    why: 'surplus',
  })
})
