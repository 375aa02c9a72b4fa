import { openFresh } from '../../features/sessions/open-run.ts'
import { defaultRecording } from './default-recording.ts'

/** Replaces the current run, which stays in the list of sessions. */
export function openEmptyCluster(): Promise<void> {
  return openFresh(defaultRecording(''))
}
