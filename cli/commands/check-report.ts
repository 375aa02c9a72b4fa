// The text that `wheelhouse check` prints. A problem starts with `file:line:`, which editors and CI systems turn into a link.
import type { Problem, Rehearsal } from '../../workers/sdk/api.ts'

type CheckResult = {
  readonly problems: readonly Problem[]
  readonly rehearsals: readonly Rehearsal[]
  readonly errors: readonly string[]
}

export function checkReport({ problems, rehearsals, errors }: CheckResult): string {
  const count = problems.length + errors.length
  const standIns = [...new Set(rehearsals.flatMap((one) => one.standIns))]
  const blocks = [
    ...errors,
    ...problems.map(problemText),
    count === 0 ? 'No problems found.' : `${count} ${count === 1 ? 'problem' : 'problems'} found.`,
    ...rehearsals.map(rehearsalText),
    standIns.length > 0 &&
      `These images have no description, so they are assumed to start at once, pass their probes and stop at once on SIGTERM:\n${indent(standIns)}`,
    rehearsals.length > 0 && 'This is a simulation. Times and counts will differ on a real cluster.',
  ]
  return `${blocks.filter(Boolean).join('\n\n')}\n`
}

function problemText({ object, source, title, effects, advice, evidence, command }: Problem): string {
  const place = source ? `${source.file}:${source.line}: ` : ''
  const quoted = evidence.split('\n').map((line) => line && `> ${line}`)
  const details = [advice, ...quoted, ...effects.map(({ message }) => `- ${message}`), command && `$ ${command}`]
  return `${place}${object}\n${indent([title, ...details.flatMap((line) => line || [])])}`
}

function rehearsalText({ scenario, completed, unavailableSeconds, failedRequests, message }: Rehearsal): string {
  const caveat = unavailableSeconds > 0 ? ' with an outage' : failedRequests > 0 ? ' with failed requests' : ''
  return `Rehearsal ${scenario}: ${completed ? `completed${caveat}` : 'DID NOT COMPLETE'}\n${indent(message.split(/(?<=\.) (?=[A-Z`\d])/))}`
}

function indent(lines: readonly string[]): string {
  return lines.map((line) => `  ${line}`).join('\n')
}
