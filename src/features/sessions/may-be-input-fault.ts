import { needsConversion } from '#common/recording/earlier-work.ts'
import type { Recording } from '#workers/contract/recording.ts'
import { missingWorker } from '../../state/cluster/connection.ts'
import { isLoadFailure } from '../../state/storage/page-problems.ts'

/** Whether the run may open without its last input. It needs the worker, and an earlier release's converter, whatever its inputs are. */
export function mayBeInputFault(run: Recording, failure: string): boolean {
  return failure !== missingWorker && !(isLoadFailure(failure) && needsConversion(run))
}
