import type { ReleasedValues, StagedPresent } from '#workers/contract/sharing.ts'
import { type TestRun, testPlatform } from '../../saved/testing/test-run.ts'
import { stagePresent } from '../stage-present.ts'

/** Stages a run's present as the page does. The data passes between two workers there. */
export async function share(
  run: TestRun,
  files: readonly string[] = [],
  released: ReleasedValues = [],
): Promise<StagedPresent> {
  return stagePresent(testPlatform, JSON.parse(JSON.stringify(await run.api.present(files))), { released })
}
