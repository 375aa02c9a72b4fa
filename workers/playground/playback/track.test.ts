import { expect, it } from 'vitest'
import type { RecordedInput } from '../../contract/recording.ts'
import { SeriesStore } from '../series/series-store.ts'
import { changesIn, requestsIn } from './track.ts'

const range = { fromMs: 1000, toMs: 4000 }

it("marks the user's changes in the range, and no read or script", () => {
  const inputs: RecordedInput[] = [
    { atMs: 500, type: 'exec', line: 'kubectl delete pod a' },
    { atMs: 2000, type: 'exec', line: 'kubectl get pods' },
    { atMs: 2000, type: 'apply', file: 'a.yaml', text: 'kind: Pod', dryRun: false },
    { atMs: 3000, type: 'script', machine: 'laptop', name: 'setup.sh', text: '', isTraced: false, timeoutMs: 1 },
  ]
  expect(changesIn(range, inputs, [0, 2, 3], (text) => text)).toEqual([{ ...inputs[2], text: '' }])
})

it('counts the requests of every target in the second in which they ended', () => {
  const store = new SeriesStore()
  for (const target of ['a', 'b']) {
    for (const atMs of [905, 1005, 1500]) store.requestsTo(target).add(atMs, 5, undefined)
    store.requestsTo(target).add(3900, 2000, 'timeout')
  }
  expect(requestsIn(range, store, 3)).toEqual([
    { succeeded: 4, failed: 0 },
    { succeeded: 0, failed: 0 },
    { succeeded: 0, failed: 2 },
  ])
})
