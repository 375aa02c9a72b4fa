// Whether `wheelhouse check` passes, and the sentence that says so. "No problems found" stands alone only if everything ran,
// and nothing has a note.
import type { Rehearsal, Report } from '../../workers/sdk/api.ts'

/** The values of `--fail-on` that need no rehearsal. */
export const reportConditions = ['not-ready', 'not-checked', 'warning', 'note'] as const
export type ReportCondition = (typeof reportConditions)[number]

export type Verdict = {
  readonly passes: boolean
  readonly text: string
  /** The conditions of `--fail-on` that hold. */
  readonly failedOn: readonly ReportCondition[]
  readonly failedRehearsals: readonly Pick<Rehearsal, 'scenario' | 'outcome' | 'message'>[]
}

const outcomeText = {
  survived: 'survived',
  degraded: 'was degraded',
  outage: 'had an outage',
  stuck: 'is stuck',
  'not-rehearsed': 'had nothing to try',
}

const counted = (count: number, noun: string): string => `${count} ${noun}${count === 1 ? '' : 's'}`

export function checkVerdict(
  { problems, errors, notChecked, warnings, notes, coverage }: Report,
  failedRehearsals: Verdict['failedRehearsals'],
  failOn: readonly ReportCondition[],
): Verdict {
  const { ready, notReady, idle } = coverage.workloads
  const found = { 'not-ready': notReady, 'not-checked': notChecked, warning: warnings, note: notes }
  const failedOn = failOn.filter((condition) => found[condition].length > 0)
  const count = problems.length + errors.length
  const reservations = [
    notReady.length > 0 &&
      `${notReady.length} of ${counted(ready.length + notReady.length + idle.length, 'workload')} did not become ready`,
    notChecked.length > 0 && `${counted(notChecked.length, 'finding')} could not be checked`,
    failedOn.includes('warning') && `the report has ${counted(warnings.length, 'warning')}`,
    notes.length > 0 && `a real cluster may behave differently (${counted(notes.length, 'note')})`,
    ...failedRehearsals.map(({ scenario, outcome }) => `the ${scenario} rehearsal ${outcomeText[outcome]}`),
  ].flatMap((one) => one || [])
  const but = reservations.length > 0 ? `, but ${new Intl.ListFormat('en').format(reservations)}` : ''
  const summary = count > 0 ? `${counted(count, 'problem')} found.` : `No problems found${but}.`
  return {
    passes: count + failedOn.length + failedRehearsals.length === 0,
    text: failedOn.length > 0 ? `${summary} The check fails with --fail-on ${failedOn.join()}.` : summary,
    failedOn,
    failedRehearsals,
  }
}
