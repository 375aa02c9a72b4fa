// What the owner of a long run finds at the next visit, which opens it from its checkpoint.
import { expect, it } from 'vitest'
import { eventually, openPage, type Page } from './open-page.ts'
import { openTerminal } from './open-terminal.ts'
import { runNotice } from './page-state.ts'

const shown = async () => (await import('../../src/state/cluster/cluster-store.ts')).currentCluster()
const seekTo = async (atMs: number) => (await import('../../src/bridge/seeker.ts')).seekTo(atMs)
const names = async (kind: string) =>
  [...(await shown()).objects.values()].flatMap((one) => (one.kind === kind ? one.name : [])).sort()

/** Runs the lines, leaves `running` unfinished, and returns after a quarter of an hour. */
async function returnAfter(lines: readonly string[], running?: string): Promise<Page> {
  const page = await openPage('?seed=1')
  for (const line of lines) await page.exec(line)
  if (running) void page.exec(running).catch(() => undefined)
  await eventually(() => expect(page.snapshot().inputs.at(-1)).toMatchObject({ line: running ?? lines.at(-1) }))
  await page.seek((await shown()).headMs + 900_000)
  await (await import('../../src/features/sessions/current-session.ts')).keepCurrent()
  const next = await page.reopen()
  expect(await runNotice()).toMatchObject({ replayed: 'restored', gap: 'long' })
  return next
}

it("has the terminal's text and history, in that cluster only", async () => {
  const page = await returnAfter(['kubectl create configmap early-work'], 'kubectl get nodes -w')
  const terminal = await openTerminal()
  await terminal.shows(/\$ kubectl create configmap early-work\nconfigmap\/early-work created\n.*worker-3/s)
  await terminal.run('history')
  await terminal.shows(/1 {2}kubectl create configmap early-work\n +2 {2}kubectl get nodes -w\n +3 {2}history\n/)

  const { openFresh } = await import('../../src/features/sessions/open-run.ts')
  await openFresh({ version: 2, seed: 2, topology: page.snapshot().topology, inputs: [], untilMs: 0 })
  await terminal.run('history')
  expect(terminal.text()).not.toContain('early-work')
  expect(JSON.stringify(await page.recording())).not.toContain('early-work')
})

it('rebuilds the past on first use, with the same pods, and keeps the present on Cancel', async () => {
  const page = await returnAfter(['sleep 20', 'kubectl create deployment web --image=nginx'], 'ssh worker-1')
  const terminal = await openTerminal()
  await terminal.run('kubectl scale deployment web --replicas=3 && kubectl rollout status deployment/web')
  await eventually(async () => expect((await names('Pod')).filter((name) => name.startsWith('web-'))).toHaveLength(3))
  const pods = await names('Pod')
  const beforeMs = (page.snapshot().inputs.find((one) => 'line' in one && /create/.test(one.line))?.atMs ?? 0) - 1000

  await seekTo(beforeMs)
  await eventually(() => expect(page.isOpening()).toBe(true))
  expect(await names('Pod')).toEqual(pods)
  page.stopWorker('canceled')
  expect(await page.exec('kubectl get deployment web')).toBe(0)
  expect((await shown()).recordedFromMs).toBeGreaterThan(900_000)

  await seekTo(beforeMs)
  await eventually(async () => expect(await shown()).toMatchObject({ nowMs: beforeMs, recordedFromMs: 0 }))
  expect(await names('Deployment')).not.toContain('web')
  await page.seek((await shown()).headMs)
  await eventually(async () => expect(await names('Pod')).toEqual(pods))
  expect(terminal.text().match(/deployment.apps\/web (created|scaled)/g)).toHaveLength(2)
})

it('keeps the present, and its text once, if a replay gives other results', async () => {
  const page = await returnAfter(['kubectl create configmap early-work'])
  const terminal = await openTerminal()
  const altered = JSON.parse(JSON.stringify(await page.recording()).replace('configmap early-work', 'configmap other'))
  await page.startOver({ ...altered, base: undefined, maxReplayCost: 1e9 })
  await terminal.shows('configmap/early-work created')
  expect(terminal.text()).not.toContain('configmap/other')

  await seekTo(0)
  const { usePageProblems } = await import('../../src/state/storage/page-problems.ts')
  await eventually(() => expect(usePageProblems.getState().warning).toMatch(/replay gave other results/))
  expect(await page.exec('kubectl get configmap early-work && ! kubectl get configmap other')).toBe(0)
  expect((await import('../../src/bridge/seeker.ts')).hasEarlierPast()).toBe(false)
})
