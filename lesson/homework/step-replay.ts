import type { AttemptRun } from '../../workers/contract/homework.ts'
import type { Recording } from '../../workers/contract/recording.ts'

/** How long a replay goes on after the student's last input. */
const tailMs = 5000

/** The run up to the end of a page, and the time of the student's first action there. Undefined if no run has the page. */
export function stepReplay(
  runs: readonly AttemptRun[],
  page: number,
): { readonly recording: Recording; readonly atMs: number } | undefined {
  const run = runs.find((one) => one.page === page) ?? runs[0]
  const setUp = run?.setUps[page]
  if (!run || !setUp) return undefined
  const { hash: _, ...recording } = run.recording
  const end = run.setUps[page + 1]?.from ?? recording.inputs.length
  const inputs = recording.inputs.slice(0, end)
  const lastMs = Math.max(setUp.readyAtMs, inputs.at(-1)?.atMs ?? 0)
  const untilMs = Math.min(lastMs + tailMs, Math.max(lastMs, recording.inputs[end]?.atMs ?? recording.untilMs))
  const first = inputs.slice(setUp.to).find(({ type }) => type !== 'script')
  return { recording: { ...recording, inputs, untilMs }, atMs: first?.atMs ?? setUp.readyAtMs }
}
