import { beforeAll, describe, expect, it } from 'vitest'
import type { Recording } from '#workers/contract/recording.ts'
import { TestRun } from '../../saved/testing/test-run.ts'
import { causes } from './table.ts'
import { type Found, findingsAfter, findingsIn, reproduce } from './testing/reproduce.ts'
import { addOns, reproductions } from './testing/reproductions.ts'

const withIngressNginx = ['path-not-rewritten', 'ingress-path', 'tls-host']

function expectOnly(found: readonly Found[], cause: string): void {
  expect(
    found.map((one) => one.cause),
    found.map(({ evidence }) => evidence).join('\n'),
  ).toEqual(withIngressNginx.includes(cause) ? [cause, 'retired-software'] : [cause])
  expect(found[0]?.title.ko).toMatch(/[가-힣]/)
  expect(JSON.stringify(found)).not.toMatch(/undefined|\[object|\([가를는와과으]\)/)
}

describe('in a namespace', () => {
  const shared = Object.entries(reproductions).filter(([, { aloneSeconds }]) => aloneSeconds === undefined)
  let found: Found[]
  beforeAll(async () => {
    const run = await TestRun.start(2)
    await run.sh(addOns)
    for (const [cause, reproduction] of shared) await reproduce(run, cause, reproduction)
    found = await findingsAfter(run, 150)
  }, 300_000)

  it.each(shared)('finds %s, and nothing else', (cause) => expectOnly(findingsIn(found, cause), cause))
})

describe('in a cluster of its own', () => {
  let empty: Recording
  beforeAll(async () => {
    const run = await TestRun.start(2)
    await run.sh('sleep 1')
    empty = await run.api.recording()
  }, 120_000)

  it.each(Object.entries(reproductions).filter(([, { aloneSeconds }]) => aloneSeconds))(
    'finds %s, and nothing else',
    async (cause, reproduction) => {
      const { topology, aloneSeconds = 0 } = reproduction
      const run = await (topology ? TestRun.start(1, topology) : TestRun.restore(empty))
      await reproduce(run, cause, reproduction)
      expectOnly(await findingsAfter(run, aloneSeconds), cause)
    },
  )
})

it('is listed in the manual', async () => {
  const rows = Object.entries(causes).map(
    ([name, { basis, isWarning, isNote, summary }]) =>
      `| \`${name}\` | ${isNote ? 'note' : isWarning === true ? 'warning' : typeof basis === 'string' ? basis : 'varies'} | ${summary} |`,
  )
  await expect(`# Causes of problems

<!-- Generated from workers/playground/problems/causes by: npx vitest run causes/table.full.test.ts -t manual -u -->

Look up the \`cause\` of a [problem](applications.md#problems) here. The SDK, \`wheelhouse check --json\` and a lesson's
[\`expect\`](authoring.md#when-waiting-cannot-help) use these names, and a released name does not change.

The basis says whether the manifest is wrong, or this cluster or the simulation lacks something. Where it varies, the evidence decides:
a script that fails on a stand-in's response has the basis \`simulation\`. A warning is a likely mistake that fails no check.
A [note](applications.md#notes) is about something that works here, but not on a real cluster.

| Cause | Basis | Meaning |
|---|---|---|
${rows.join('\n')}
`).toMatchFileSnapshot('../../../../docs/causes.md')
})
