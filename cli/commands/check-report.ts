// The text that `wheelhouse check` prints. A problem starts with `file:line:`, which editors and CI systems turn into a link.
import type { StandInWarning } from '../../workers/contract/problems.ts'
import type { Problem, Rehearsal } from '../../workers/sdk/api.ts'

type CheckResult = {
  readonly problems: readonly Problem[]
  readonly rehearsals: readonly Rehearsal[]
  readonly errors: readonly string[]
  readonly warnings: readonly StandInWarning[]
  /** The problems that `--stand-ins` acted on. */
  readonly standIns: readonly Problem[]
}

export function checkReport(
  { problems, rehearsals, errors, warnings, standIns }: CheckResult,
  addsStandIns: boolean,
): string {
  const count = problems.length + errors.length
  const images = [...new Set(rehearsals.flatMap((one) => one.standIns))]
  const blocks = [
    standIns.length > 0 &&
      `Stand-ins were added for these. Make sure that your cluster has them:\n${indent(standIns.map(({ title }) => title))}`,
    ...warnings.map(({ image, message }) => `Warning: ${image}\n${indent([message])}`),
    ...errors,
    ...problems.map(problemText),
    count === 0 ? 'No problems found.' : `${count} ${count === 1 ? 'problem' : 'problems'} found.`,
    !addsStandIns &&
      problems.some(({ standIn }) => standIn) &&
      'If your own cluster has what is missing here, add --stand-ins.',
    ...rehearsals.map(rehearsalText),
    images.length > 0 &&
      `These images have no description, so they are assumed to start at once, pass their probes and stop at once on SIGTERM:\n${indent(images)}`,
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
