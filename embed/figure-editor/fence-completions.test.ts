import { expect, it } from 'vitest'
import { fenceCompletions } from './fence-completions.ts'

const source = `# workers: 1
kubectl create deploy web --image=nginx
kubectl expose deployment/web --port=80 --name=front

kind: PersistentVolumeClaim
metadata: { labels: { app.kubernetes.io/name: other }, name: data }`

it.each([
  ['# vi', ['view: ', 'title: ', 'play:']],
  ['# view: ', ['sequence', 'architecture', 'app', 'workload:web', 'service:front', 'storage:data', 'node:worker-1']],
  ['# focus: worker-1 ', ['Deployment/web', 'worker-1']],
  ['# traffic: ', ['service/front']],
  ['# load: s', ['spike ']],
  ['# load: spike 60 ', ['service/front']],
  ['# aspect: c', ['cpu', 'labels']],
])('completes "%s"', (typed, some) => expect(fenceCompletions(source, typed)).toEqual(expect.arrayContaining(some)))

it.each(['# A caption ', '# title: ', '# try: ', '# workers: ', '  name: '])('offers nothing after "%s"', (typed) =>
  expect(fenceCompletions(source, typed)).toEqual([]),
)
