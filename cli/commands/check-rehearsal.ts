// The rehearsals of `wheelhouse check`: their flags, which outcomes fail the check, and their text.

import { existsSync } from 'node:fs'
import type { Rehearsal, RehearsalOutcome, RehearseOptions } from '../../workers/sdk/api.ts'
import { rehearsalScenarios } from '../../workers/sdk/arguments.ts'
import { type FlagDefaults, type Flags, UsageError } from '../flags.ts'
import { type ReportCondition, reportConditions } from './check-verdict.ts'

export type RehearsalPlan = {
  /** Undefined without `--rehearse`. */
  readonly options: RehearseOptions | undefined
  readonly fails: (rehearsal: Pick<Rehearsal, 'outcome'>) => boolean
  /** The other values of `--fail-on`. */
  readonly conditions: readonly ReportCondition[]
}

export const rehearsalFlags: FlagDefaults = { rehearse: false, 'fail-on': 'stuck' }

export const rehearsalUsage = `  --rehearse[=LIST]     Also rehearse these scenarios (default rollout,drain,node-failure)
  --fail-on LIST        Also fail on not-ready (a workload), not-checked (a finding), warning or note.
                        With --rehearse, also on degraded or outage (that outcome or a worse one), or not-rehearsed`

const failingOutcomes = new Map<string, readonly RehearsalOutcome[]>([
  ['degraded', ['degraded', 'outage']],
  ['outage', ['outage']],
  ['stuck', []],
  ['not-rehearsed', ['not-rehearsed']],
])

export function readRehearsalPlan(flags: Flags): RehearsalPlan {
  const conditions = reportConditions.filter((one) => flags.list('fail-on').includes(one))
  const outcomes = flags.list('fail-on').filter((name) => !conditions.some((one) => one === name))
  const stray = flags.operands.find((word) => rehearsalScenarios.some((one) => one === word.split(',')[0]))
  if (stray && flags.has('rehearse') && !existsSync(stray))
    throw new UsageError(`to choose scenarios, write --rehearse=${stray}`)
  const named = flags
    .list('rehearse')
    .filter((name) => name !== '' && name !== 'true')
    .map(
      (name) =>
        rehearsalScenarios.find((one) => one === name) ??
        flags.reject('rehearse', `a list of ${rehearsalScenarios.join(', ')}`),
    )
  const failing = outcomes.flatMap(
    (name) =>
      failingOutcomes.get(name) ??
      flags.reject('fail-on', `one of ${[...failingOutcomes.keys(), ...reportConditions].join(', ')}`),
  )
  if (outcomes[0] && !flags.has('rehearse')) throw new UsageError(`--fail-on ${outcomes[0]} needs --rehearse`)
  const scenarios = named.length > 0 ? [...new Set(named)] : rehearsalScenarios
  return {
    options: flags.has('rehearse') ? { scenarios, includeApplied: true } : undefined,
    conditions,
    fails: ({ outcome }) => outcome === 'stuck' || failing.includes(outcome),
  }
}

/** Paragraphs for the report. */
export function rehearsalReport(rehearsals: readonly Rehearsal[], { fails }: RehearsalPlan): readonly string[] {
  if (rehearsals.length === 0) return []
  const images = [...new Set(rehearsals.flatMap(({ standIns }) => standIns))]
  const assumption =
    'These images have no description, so they are assumed to start at once, pass their probes and stop at once on SIGTERM:'
  return [
    ...rehearsals.map((one) => [
      `Rehearsal ${one.scenario}: ${one.outcome.replace('-', ' ')}${fails(one) ? ' (FAILED)' : ''}`,
      ...one.message.split(/(?<=\.) (?=[A-Z`\d])/),
    ]),
    ...(images.length > 0 ? [[assumption, ...images]] : []),
    ['This is a simulation. Times and counts will differ on a real cluster.'],
  ].map((lines) => lines.join('\n  '))
}
