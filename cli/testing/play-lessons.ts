import { availableParallelism } from 'node:os'
import { beforeAll, describe, expect, it } from 'vitest'
import { bundleCli, lessonsTimeoutMs, testWithBundle } from './bundled-lessons.ts'

/** The built-in lessons that `npm test` plays. */
export const sampleLessons = ['first-pod', 'services', 'service-without-endpoints', 'rbac', 'helm', 'cka-split-traffic']

/** Declares a test for each lesson, and plays them in one process per core. */
export function playLessons(
  lessons: readonly { readonly id: string; readonly directory: string }[],
  flags: readonly ('--quick' | '--skip-derived' | '--skip-dead-ends')[] = ['--skip-dead-ends'],
): void {
  describe('playing', () => {
    let reports: ReadonlyMap<string, unknown>

    beforeAll(async () => {
      await bundleCli()
      const count = Math.ceil(Math.min(availableParallelism(), lessons.length / 10))
      const shares = Array.from({ length: count }, (_, share) =>
        lessons.filter((_, index) => index % count === share).map(({ directory }) => directory),
      )
      const results = await Promise.all(shares.map((directories) => testWithBundle(directories, 1, flags)))
      reports = new Map(results.flatMap((result) => [...result]))
    }, lessonsTimeoutMs)

    it.each(lessons)(
      `$id fails its checks before the solution${flags.includes('--quick') ? '' : ' and after a wrong one'}, and passes after it`,
      ({ id }) => {
        expect(reports.get(id)).toEqual({ id, problems: [], setupOk: true, failsBefore: true, passesAfter: true })
      },
    )
  })
}
