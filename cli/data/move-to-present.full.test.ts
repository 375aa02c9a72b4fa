import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it, onTestFinished, vi } from 'vitest'
import { TestRun } from '../../workers/playground/saved/testing/test-run.ts'
import { BridgedCluster } from '../bridge/testing/bridged-cluster.ts'
import { temporaryDirectory } from '../testing/invoke.ts'

const pods = '/api/v1/namespaces/default/pods'
const [minuteMs, dayMs] = [60_000, 86_400_000]

it('dates objects by the wall clock, also after the server was off, and keeps its pods running', async () => {
  const now = vi.spyOn(Date, 'now').mockReturnValue(Date.UTC(2028, 5, 1))
  onTestFinished(() => now.mockRestore())
  const [directory, warn] = [temporaryDirectory(), vi.fn()]
  /** Returns how far the cluster's clock is ahead at the start. It then runs faster than the wall clock. */
  const serve = async (name: string, afterMs: number): Promise<number> => {
    now.mockReturnValue(Date.now() + afterMs)
    const cluster = await BridgedCluster.start(directory, warn)
    try {
      const pod = { metadata: { name }, spec: { containers: [{ name, image: 'nginx' }] } }
      const { metadata } = JSON.parse((await cluster.send('POST', pods, JSON.stringify(pod))).text)
      await cluster.served.world.pass(minuteMs)
      expect(cluster.failures).toEqual([])
      return Date.parse(metadata.creationTimestamp) - Date.now()
    } finally {
      await cluster.stop()
    }
  }
  for (const [name, afterMs] of [
    ['first', 0],
    ['later', 9 * minuteMs],
    ['last', 30 * dayMs],
  ] as const)
    expect(Math.abs(await serve(name, afterMs)), name).toBeLessThan(5 * minuteMs)
  expect(warn).not.toHaveBeenCalled()

  const page = await TestRun.open(JSON.parse(readFileSync(join(directory, 'recording.json'), 'utf8')))
  expect(await page.sh('sleep 400; kubectl get pods --no-headers')).toMatch(
    /^first +1\/1 +Running +0 +30d\nlast +1\/1 +Running +0 +\d+m\S*\nlater +1\/1 +Running +0 +30d$/,
  )
  expect(await page.sh('kubectl get nodes --no-headers')).toMatch(/^control-plane +Ready .* 30d .*\nworker-1 +Ready /)

  expect(await serve('behind', 200 * dayMs)).toBeLessThan(-199 * dayMs)
  expect(warn).toHaveBeenCalledWith(expect.stringContaining('200 days behind'))
})
